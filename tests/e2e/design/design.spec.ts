/** An engineer enters a configuration, watches it go wrong and fixes it. */
import type { Page } from '@playwright/test';
import { measureSiteBytes } from '#tools/bench/site-bytes.ts';
import { stepThroughFinding } from '#tools/screenshots/design-scenes.ts';
import { clickButton } from '#tools/screenshots/scene.ts';
import { expect, waitForInstall, open, waitForAppStart, test } from '../support/app-test.ts';
import { thisVersion } from '../support/builds.ts';
import { expectAnnounced, expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { readSection } from '../support/learner.ts';
import { holdRequests } from '../support/hold-requests.ts';

const doneTwiceRisk = (page: Page) => page.locator('#risk-doneTwice');
const DONE_TWICE_VERDICT = 'One lost message can cause the work to be done twice.';
const verdict = (page: Page) => page.getByRole('heading', { level: 2 }).first();
const noIdempotencyKeyPath = 'design/retry/#work=own&retries=3&key=none&v=1';
const isDesignCode = (path: string): boolean => /design-(engine|search|patterns|databases)|designs-/.test(path);

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('offline, an engineer goes from Practise to a run, tries the suggested change and undoes it', async ({
  page,
  context,
}) => {
  await open(page, 'practise/');
  await waitForInstall(page);
  const designFiles = measureSiteBytes(thisVersion.outDir).optional.filter(({ file }) => isDesignCode(file));
  expect(designFiles.length).toBeGreaterThan(2);
  for (const { file } of designFiles) {
    await expect.poll(() => page.evaluate(async (path) => (await caches.match(`/${path}`))?.ok, file)).toBe(true);
  }
  await context.setOffline(true);
  await open(page, 'practise/');
  await page.getByRole('link', { name: 'Test your design' }).click();
  const workerPromise = page.waitForEvent('worker');
  await page.getByRole('link', { name: 'A retried call' }).click();
  expect((await workerPromise).url()).toContain('design-search');
  await clickButton(page, 'Show the answers');
  await expect(verdict(page)).toHaveText(DONE_TWICE_VERDICT);
  await expect(verdict(page)).toBeFocused();
  await doneTwiceRisk(page).click();
  await clickButton(page, 'Next');
  await expectAnnounced(page, /^Step 1 of \d+: Customer pays/);
  await stepThroughFinding(page);
  await expectAnnounced(page, /has paid twice.*The main button is now “Compare”/);

  await clickButton(page, 'Compare');
  const alternative = page.getByRole('dialog').getByRole('group', { name: /^An idempotency key/ });
  await expect(alternative).toBeVisible();
  // A result that's ready when the dialog opens gets the focus, so it mustn't be announced as well.
  await page.keyboard.press('Escape');
  await clickButton(page, 'Compare');
  await expectFocusOn(page, 'In the model, 1 other configuration does better');
  await expect(page.getByRole('dialog').getByRole('status')).not.toContainText('better');
  await clickButton(page, 'Test this configuration');
  await expectAnnounced(page, /^With the change.*no single fault.*only as long as.*not every kind of fault/);
  await expect(doneTwiceRisk(page)).toContainText('Not found');
  await expect(page).toHaveURL(/key=same/);
  await clickButton(page, 'Undo the change');
  await expectFocusOn(page, DONE_TWICE_VERDICT);
  await expect(page).toHaveURL(new RegExp(`${noIdempotencyKeyPath}$`));
});

test('changing the configuration cancels the old search, and shows no answer until the new search finishes', async ({
  page,
}) => {
  // Queue every message to a worker until the test releases it.
  await page.addInitScript(() => {
    const waiting: (() => void)[] = [];
    Object.assign(globalThis, { waiting });
    globalThis.Worker = class extends Worker {
      override postMessage(request: unknown): void {
        waiting.push(() => super.postMessage(request));
      }
    };
  });
  /** Waits until `count` requests have been queued in total, then sends them all. */
  const releaseRequests = async (count: number): Promise<void> => {
    await page.waitForFunction((expectedCount) => Reflect.get(globalThis, 'waiting').length === expectedCount, count);
    await page.evaluate(() => (Reflect.get(globalThis, 'waiting') as (() => void)[]).forEach((send) => send()));
  };
  await open(page, noIdempotencyKeyPath);
  await releaseRequests(1);
  await expect(doneTwiceRisk(page)).toContainText('1 fault');
  await expect.poll(() => page.workers().length).toBe(0);

  await clickButton(page, 'Change settings');
  await page.getByLabel('Retries', { exact: true }).selectOption('2');
  await expect(page.locator('[data-verdict]')).toHaveText('Searching…');
  await expect.poll(() => page.workers().length).toBe(1);
  const workerClosePromise = page.workers()[0]?.waitForEvent('close');
  await page.getByLabel('Retries', { exact: true }).selectOption('0');
  await workerClosePromise;
  await releaseRequests(3);
  await expectAnnounced(page, /^The search found no single fault.*Outside the model, one fault/);
  await clickButton(page, 'Show the answers');
  await expectFocusOn(page, 'The search found no single fault');
  await expectAnnounced(page, /^That holds only as long as/);
  await expect(doneTwiceRisk(page)).toContainText('Not found');
});

test('a run links to the runs with other faults, which start from their first step', async ({ page }) => {
  await open(page, 'design/redis/run/?question=lostWrite');
  await stepThroughFinding(page);
  await clickButton(page, 'Other faults');
  await expect(page.getByRole('link', { name: 'With a lost disk' })).toBeVisible();
  await expect(page.getByRole('link', { name: 'With a crash' })).toHaveCount(0);
  await page.getByRole('link', { name: 'With a lost zone' }).click();
  await expectAnnounced(page, /lost zone.*The shortest run has/);
  await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
  await stepThroughFinding(page);
  await expectAnnounced(page, /Zone 1 is lost/);
  await page.goBack();
  await clickButton(page, 'Other faults');
  await expect(page.getByRole('link', { name: 'With a lost zone' })).toBeVisible();
});

test('going back restores the step of the run and the scroll position in the answers', async ({ page }) => {
  await open(page, 'design/lock/');
  await clickButton(page, 'Show the answers');
  const watchLink = doneTwiceRisk(page).getByRole('link');
  await watchLink.scrollIntoViewIfNeeded();
  const top = (await watchLink.boundingBox())?.y;
  for (const goBack of [() => page.goBack(), () => page.getByRole('link', { name: 'Back to the verdict' }).click()]) {
    await watchLink.click();
    await clickButton(page, 'Next');
    await clickButton(page, 'Next');
    await page.getByRole('link', { name: /^See the section:/ }).click();
    await expect(page).toHaveTitle(/^Locks that expire/);
    await page.goBack();
    await expect(page.locator('main').getByText(/^Step 2 of/)).toBeVisible();
    await goBack();
    await expect(page).toHaveTitle(/^A lock/);
    await expect(watchLink).toBeFocused();
    await expect.poll(async () => (await watchLink.boundingBox())?.y).toBe(top);
  }
});

test.describe('without the service worker', () => {
  test.use({ serviceWorkers: 'block' });

  test('a setting chosen before the app has started is kept', async ({ page }) => {
    const releaseScripts = await holdRequests(page, '**/assets/*.js');
    await page.goto('design/retry/', { waitUntil: 'domcontentloaded' });
    await page.getByLabel('Idempotency key').selectOption('same');
    releaseScripts();
    await waitForAppStart(page);
    await expect(page.getByLabel('Keys are kept for')).toBeVisible();
  });

  test('a lesson links to its model, and no page loads the models before that link is followed', async ({ page }) => {
    const requestedUrls: string[] = [];
    page.on('request', (request) => requestedUrls.push(request.url()));
    for (const path of ['', 'practise/', 'lab/', 'questions/', 'questions/review/']) await open(page, path);
    await readSection(page, 'learn/5.2/locks-that-expire/');
    await page.locator('[data-summary] summary', { hasText: 'Go deeper' }).click();
    const link = page.getByRole('link', { name: /^Try it: A lock / });
    await expect(link).toBeVisible();
    expect(requestedUrls.filter(isDesignCode)).toEqual([]);
    await link.click();
    await expect(page.getByLabel('The lock is kept in')).toBeVisible();
    expect(requestedUrls.filter((url) => url.includes('design-databases'))).toEqual([]);
  });
});

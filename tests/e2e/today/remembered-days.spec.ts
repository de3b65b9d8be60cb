/** A returning learner finds Today in the first paint, as the last visit has drawn it, and only while that is true. */
import type { Page } from '@playwright/test';
import { encodeSyncCode, generateSyncKey } from '#device/services/sync/sync-code.ts';
import { waitForRememberedDays } from '#tests/support/browser.ts';
import { startFakeGitHub } from '#tests/support/sync/fake-github.ts';
import { expect, waitForInstall, open, started, test } from '../support/app-test.ts';
import { gradeCard, currentReviewCard, openReview, reviewAll } from '../support/learner.ts';
import { captureElementStyles } from '#tests/e2e/support/element-styles.ts';
import { restoreStudiedWeeks, seedStudiedWeeks, studiedMorning } from '../support/studied-weeks.ts';
import { joinSync, syncNow } from '../support/syncing.ts';

const reviewButton = (page: Page) => page.locator('main section div > a[href*="review/"]').first();
const remembered = (page: Page) => page.locator('[data-remembered] > *');
const keptDays = (page: Page) => page.evaluate(() => localStorage.getItem('quorum.days'));
const logRead = (page: Page) => page.locator('[data-visitor=returning]').waitFor();
const daysLater = (page: Page, days: number) => page.clock.setFixedTime(studiedMorning.getTime() + days * 86_400_000);

/** Opens Today without the files that match, and returns a function that lets them through. */
async function openWithout(page: Page, files = /\/assets\//): Promise<() => Promise<void>> {
  await page.goto('about:blank');
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(files, (route) => released.then(() => route.continue()));
  await page.goto('', { waitUntil: 'domcontentloaded' });
  await expect(page.locator('html')).toHaveAttribute('data-keeps-taps');
  return async () => {
    release();
    await page.unrouteAll({ behavior: 'wait' });
  };
}

const STACK = '[data-visitor] > :last-child .stack';
const RING = '[viewBox^="-120"]';
/** The course's drawings and the path through the course come later, into room that is kept for them. */
const STEPS = `header :not(div), ${STACK} :is(section, p, h2, a, b, ${RING}, ${RING} *)`;
const WORDS = `header, ${STACK} :is(p, h2, section div > a, .quiet, b, .kicker, ${RING} text)`;

/** Returns the text of the button, having checked that the app shows just what the first paint has shown. */
async function expectSameAfterStart(page: Page): Promise<string> {
  const startApp = await openWithout(page);
  await expect(remembered(page)).toHaveCount(2);
  const first = await captureElementStyles(page, STEPS);
  const words = await page.locator(WORDS).allTextContents();
  // A day that is done may have no button.
  const [label = ''] = await page.locator(`${STACK} section div > a`).allInnerTexts();
  await startApp();
  await logRead(page);
  expect(await captureElementStyles(page, STEPS)).toEqual(first);
  expect(await page.locator(WORDS).allTextContents()).toEqual(words);
  return label;
}

async function expectNothingBeforeStart(page: Page): Promise<void> {
  const startApp = await openWithout(page);
  await expect(page.locator('main')).toHaveText(/^Today/);
  await expect(remembered(page)).toHaveCount(0);
  await startApp();
  await logRead(page);
}

for (const [device, viewport] of Object.entries({
  phone: { width: 360, height: 740 },
  laptop: { width: 1280, height: 800 },
})) {
  test(`on a ${device}, nothing moves or changes when the app takes over after a restore`, async ({ page, site }) => {
    await restoreStudiedWeeks(page, site.url);
    await waitForRememberedDays(page);
    await page.setViewportSize(viewport);
    expect(await expectSameAfterStart(page)).toMatch(/^Review \d+ cards/);
  });
}

test.describe('after three weeks of study', () => {
  test.beforeEach(async ({ page, site }) => {
    await seedStudiedWeeks(page, site.url);
    await open(page, 'you/settings/');
    await waitForRememberedDays(page);
  });

  test('the installed app has the button and its ring as soon as its page is parsed', async ({ page, context }) => {
    await waitForInstall(page);
    await context.setOffline(true);
    await page.addInitScript(() =>
      document.addEventListener('DOMContentLoaded', () => {
        const count = document.querySelector('[data-remembered] svg text')?.textContent;
        const label = document.querySelector('[data-remembered] div > a')?.textContent;
        sessionStorage.setItem('parsed', `${count}: ${label}`);
      }),
    );
    await open(page, '');
    expect(await page.evaluate(() => sessionStorage.getItem('parsed'))).toMatch(/^\d+: Review \d+ cards/);
  });

  test('after a review, the first paint shows a finished day, and tomorrow’s cards tomorrow', async ({ page }) => {
    await open(page, '');
    await openReview(page);
    await reviewAll(page, 'Good');
    await waitForRememberedDays(page);
    expect(await expectSameAfterStart(page)).not.toMatch(/^Review/);
    await daysLater(page, 1);
    expect(await expectSameAfterStart(page)).toMatch(/^Review \d+ cards/);
  });

  test('the remembered day ends at four in the morning', async ({ page }) => {
    const midnight = new Date(studiedMorning.toLocaleDateString('sv', { timeZone: 'Europe/Berlin' }));
    const offsetMinutes = await page.evaluate(() => new Date().getTimezoneOffset());
    const labels: string[] = [];
    for (const minutes of [28 * 60 - 1, 28 * 60]) {
      await page.clock.setFixedTime(midnight.getTime() + (minutes + offsetMinutes) * 60_000);
      await expectSameAfterStart(page);
      labels.push((await page.locator(WORDS).allTextContents()).join());
    }
    expect(labels[0]).not.toBe(labels[1]);
  });

  test('a grade forgets the count, and leaving the app in the middle of the review remembers the new one', async ({
    page,
  }) => {
    await open(page, '');
    const before = await reviewButton(page).innerText();
    await openReview(page);
    await gradeCard(page, 'Good');
    await expect.poll(() => keptDays(page)).toBeNull();
    await page.evaluate(() => {
      Object.defineProperty(document, 'hidden', { value: true });
      document.dispatchEvent(new Event('visibilitychange'));
    });
    await waitForRememberedDays(page);
    await expectSameAfterStart(page);
    expect(await page.locator('main').innerText()).not.toContain(before);
  });

  test('a sync that brings answers forgets the old count, and the new one is remembered', async ({
    page,
    browser,
    site,
  }) => {
    const github = await startFakeGitHub();
    const code = encodeSyncCode({ access: (await github.newStorage()).access, key: generateSyncKey() });
    await joinSync(page, code);
    const laptop = await browser.newPage({ baseURL: site.url, serviceWorkers: 'block' });
    await laptop.clock.setFixedTime(studiedMorning);
    await joinSync(laptop, code);
    await open(laptop, '');
    await openReview(laptop);
    await reviewAll(laptop, 'Good');
    await open(laptop, 'you/sync/');
    await syncNow(laptop);

    await waitForRememberedDays(page);
    const before = await keptDays(page);
    await syncNow(page);
    expect(await keptDays(page)).not.toBe(before);
    await waitForRememberedDays(page);
    const startApp = await openWithout(page);
    await expect(page.locator('[data-remembered=steps]')).toContainText(/done|enough/i);
    await expect(reviewButton(page)).toHaveCount(0);
    await startApp();
    await laptop.close();
    await github.stop();
  });

  test('nothing is shown that the last visit could not know', async ({ page }) => {
    const change = (fields: object) =>
      page.evaluate((given) => {
        const kept = JSON.parse(localStorage.getItem('quorum.days') ?? '');
        localStorage.setItem('quorum.days', JSON.stringify({ ...kept, ...given }));
      }, fields);
    const causes: Record<string, () => Promise<unknown>> = {
      'another version': () => change({ app: 'assets/shell-older.js' }),
      'another time zone': () => change({ offset: -300 }),
      'a damaged text': () => page.evaluate(() => localStorage.setItem('quorum.days', '{"days":')),
      'a long absence': () => daysLater(page, 8),
      'an answer in the journal': () => page.evaluate(() => localStorage.setItem('quorum.journal.abc', '{}')),
    };
    for (const [cause, bringAbout] of Object.entries(causes)) {
      await test.step(cause, async () => {
        await bringAbout();
        const before = await keptDays(page);
        await expectNothingBeforeStart(page);
        if (!cause.includes('journal')) await expect.poll(() => keptDays(page)).not.toBe(before);
      });
    }
  });

  for (const [moment, files] of Object.entries({
    'before the app has come': /\/assets\//,
    'while the app opens Today': /\/content\/track-/,
    'while the app reads the log': /\/content\/cards-/,
  })) {
    test(`a tap ${moment} leads straight to the first card, and Back to Today`, async ({ page }) => {
      const startApp = await openWithout(page, files);
      const openedAt = await page.evaluate(() => performance.getEntriesByType('navigation')[0]?.name);
      await reviewButton(page).tap();
      await reviewButton(page).tap();
      await startApp();
      await expect(currentReviewCard(page).locator(':focus')).toBeVisible();
      expect(await page.evaluate(() => performance.getEntriesByType('navigation')[0]?.name)).toBe(openedAt);
      await started(page);
      await gradeCard(page, 'Good');
      await page.goBack();
      await logRead(page);
    });
  }

  test('the focus stays on the button when the app takes over', async ({ page }) => {
    const startApp = await openWithout(page);
    await reviewButton(page).focus();
    await startApp();
    await logRead(page);
    await expect(reviewButton(page)).toBeFocused();
  });

  for (const pointer of ['mouse', 'finger']) {
    test(`a press of the ${pointer} that lasts while the app takes over opens the review`, async ({
      page,
      context,
    }) => {
      const devTools = await context.newCDPSession(page);
      const startApp = await openWithout(page);
      const { x = 0, y = 0 } = (await reviewButton(page).boundingBox()) ?? {};
      const point = { x: x + 20, y: y + 20 };
      // The touch ends with the time at which it began, because a long one would open the link's menu.
      const touch = { timestamp: Date.now() / 1000 + 60, touchPoints: [point] };
      await page.mouse.move(point.x, point.y);
      if (pointer === 'mouse') await page.mouse.down();
      else await devTools.send('Input.dispatchTouchEvent', { ...touch, type: 'touchStart' });
      await startApp();
      await logRead(page);
      if (pointer === 'mouse') await page.mouse.up();
      else await devTools.send('Input.dispatchTouchEvent', { ...touch, type: 'touchEnd', touchPoints: [] });
      await expect(currentReviewCard(page)).toBeVisible();
    });
  }

  test('a learner whose device does not know them as returning is known again after one start', async ({ page }) => {
    await page.evaluate(() => localStorage.setItem('quorum.first', '{}'));
    await open(page, 'practise/');
    await expect(page.locator('html')).toHaveAttribute('data-returning');
    await waitForRememberedDays(page);
  });
});

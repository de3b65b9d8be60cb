/** The app deployed in a subfolder of a host that it shares with other projects, as on GitHub Pages. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { serve, type ServedSite } from '#build/hosting/serve.mjs';
import { expect, waitForInstall, open, waitForAppStart, test } from '../support/app-test.ts';
import { thisVersionInSubfolder } from '../support/builds.ts';
import { answerOpeningQuestion, chooseMinutes, gradeCard, currentReviewCard, readSection } from '../support/learner.ts';
import { listCachedFiles } from '../support/replaceable-site.ts';
import { collectPageErrors } from '#tests/e2e/support/page-errors.ts';

const { base } = thisVersionInSubfolder;

/** The tests in this file open paths relative to the folder. */
test.use({
  site: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of what a fixture needs from here
    async ({}, use) => {
      const site: ServedSite = await serve({ root: thisVersionInSubfolder.outDir, base, noStore: true });
      await use(site);
      await site.close();
    },
    { scope: 'worker' },
  ],
});

test('a learner gets from the first question to a review, within the folder and the security policy', async ({
  page,
  site,
}) => {
  const errors = await collectPageErrors(page, site.url);
  await open(page, '');
  await answerOpeningQuestion(page, false);
  await page.getByRole('link', { name: 'Start the first section' }).click();
  await expect(page).toHaveURL(`${site.url}learn/5.1/two-machines-is-enough/`);
  await readSection(page);
  await page.getByRole('link', { name: 'Next: Plan your days' }).click();
  await expect(page).toHaveURL(`${site.url}minutes/`);
  await chooseMinutes(page, 10);
  await expect(page).toHaveURL(site.url);
  await page.getByRole('link', { name: 'Study more' }).click();
  await expect(page).toHaveURL(`${site.url}review/`);
  await expect(currentReviewCard(page)).toBeVisible();
  await gradeCard(page, 'Good');
  await waitForInstall(page);
  expect(await page.evaluate(async () => (await navigator.serviceWorker.ready).scope)).toBe(site.url);
  expect(errors).toEqual([]);
});

test('every link and every file of a page is inside the folder', async ({ page, site }) => {
  for (const path of [
    '',
    'learn/',
    'learn/5.1/',
    'concepts/',
    'questions/',
    'practise/',
    'you/',
    'you/settings/',
    'search/?q=clock',
  ]) {
    await open(page, path);
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    const urls = await page
      .locator('[href], [src]')
      .evaluateAll((elements) =>
        elements.map(
          (element) =>
            new URL(element.getAttribute('href') ?? element.getAttribute('src') ?? '', document.baseURI).href,
        ),
      );
    const sameOriginUrls = urls.filter((url) => url.startsWith(new URL(site.url).origin));
    expect(sameOriginUrls.length).toBeGreaterThan(5);
    expect(sameOriginUrls.filter((url) => !url.startsWith(site.url))).toEqual([]);
  }
});

test('the manifest is limited to the folder', async ({ page, site, request }) => {
  await open(page, '');
  const manifestUrl = await page.locator('link[rel=manifest]').evaluate((link: HTMLLinkElement) => link.href);
  expect(manifestUrl.startsWith(site.url)).toBe(true);
  const manifest = await (await request.get(manifestUrl)).json();
  for (const url of [
    manifest.start_url,
    manifest.scope,
    manifest.id,
    ...manifest.icons.map(({ src }: { src: string }) => src),
  ]) {
    expect(new URL(url, manifestUrl).href.startsWith(site.url)).toBe(true);
  }
});

test('a URL that doesn’t exist shows an error page, both online and offline', async ({ page, site, request }) => {
  expect((await request.get(`${site.url}no-such-page/`)).status()).toBe(404);
  expect(await (await request.get(`${site.url}no-such-page/`)).text()).toBe(
    readFileSync(join(thisVersionInSubfolder.outDir, '404.html'), 'utf8'),
  );
  expect((await request.get(new URL('/', site.url).href)).status()).toBe(404);
  await open(page, 'no-such-page/');
  await expect(page.getByRole('heading', { name: 'Page not found' })).toBeVisible();
  await waitForInstall(page);
  await page.context().setOffline(true);
  await page.reload();
  await waitForAppStart(page);
  await expect(page.getByRole('heading', { name: 'Page not found' })).toBeVisible();
  await page.getByRole('link', { name: 'Go to Today' }).click();
  await expect(page).toHaveURL(site.url);
  for (const path of ['concepts/uncertainty', 'learn/5.1/two-machines-is-enough/?from=mail']) {
    await open(page, path);
    await expect(page.locator('main h1')).toBeVisible();
    await expect(page.getByText('Page not found')).toBeHidden();
  }
});

test('the simulator’s search worker runs from the folder, and offline', async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '');
  await waitForInstall(page);
  // The figure is in a deeper section, which a device downloads last. The link below is its old one, and must still
  // find it.
  await expect.poll(async () => (await listCachedFiles(page)).join(), { timeout: 30_000 }).toContain('deeper-5.1');
  await page.context().setOffline(true);
  await open(page, 'learn/5.1/kubernetes-as-an-example/#controller-with-an-old-cache');
  const figure = page.locator('#controller-with-an-old-cache');
  for (const name of ['Show answer', 'Replay']) await figure.getByRole('button', { name }).click();
  const workerPromise = page.waitForEvent('worker');
  await figure.getByRole('button', { name: 'Can there be one pod too many?' }).tap();
  const workerUrl = (await workerPromise).url();
  expect(workerUrl.startsWith(site.url)).toBe(true);
  await expect(figure).toContainText('Yes, and the shortest sequence takes');
});

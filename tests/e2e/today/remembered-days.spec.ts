/**
 * For a returning learner, the first paint shows Today as the last visit rendered it, but only if that's still
 * accurate.
 */
import type { Page } from '@playwright/test';
import { encodeSyncCode, generateSyncKey } from '#optional/sync/services/sync-code.ts';
import { waitForRememberedDays } from '#tests/support/browser.ts';
import { startFakeGitHub } from '#tests/optional/sync/support/fake-github.ts';
import { expect, waitForInstall, open, waitForAppStart, test } from '../support/app-test.ts';
import { gradeCard, currentReviewCard, openReview, reviewAll } from '../support/learner.ts';
import { captureElementStyles } from '#tests/e2e/support/element-styles.ts';
import { restoreStudiedWeeks, seedStudiedWeeks, studiedMorning } from '../support/studied-weeks.ts';
import { joinSync, syncNow } from '../support/syncing.ts';
import { holdRequests } from '../support/hold-requests.ts';
import { tagWalkCases } from '../support/walk.ts';

const reviewButton = (page: Page) => page.locator('main section div > a[href*="review/"]').first();
const rememberedContent = (page: Page) => page.locator('[data-remembered] > *');
const readRememberedDays = (page: Page) => page.evaluate(() => localStorage.getItem('quorum.days'));
const waitForLogRead = (page: Page) => page.locator('[data-visitor=returning]').waitFor();
const setClockDaysLater = (page: Page, days: number) =>
  page.clock.setFixedTime(studiedMorning.getTime() + days * 86_400_000);

/** Opens Today while holding back the requests that match `files`, and returns a function that lets them through. */
async function openWithFilesHeld(page: Page, files = /\/assets\//): Promise<() => void> {
  await page.goto('about:blank');
  const release = await holdRequests(page, files);
  await page.goto('', { waitUntil: 'domcontentloaded' });
  await expect(page.locator('html')).toHaveAttribute('data-keeps-taps');
  return release;
}

const STACK_SELECTOR = '[data-visitor] > :last-child .stack';
const RING_SELECTOR = '[viewBox^="-120"]';
/**
 * The elements whose layout mustn't change. It leaves out the course's drawings and the course path, which load later
 * into reserved space.
 */
const LAYOUT_SELECTOR = `header :not(div), ${STACK_SELECTOR} :is(section, p, h2, a, b, ${RING_SELECTOR}, ${RING_SELECTOR} *)`;
const TEXT_SELECTOR = `header, ${STACK_SELECTOR} :is(p, h2, section div > a, .quiet, b, .kicker, ${RING_SELECTOR} text)`;

/** Checks that the running app shows exactly what the first paint showed, and returns the button's text. */
async function expectSameAfterStart(page: Page): Promise<string> {
  const startApp = await openWithFilesHeld(page);
  await expect(rememberedContent(page)).toHaveCount(2);
  const firstPaintStyles = await captureElementStyles(page, LAYOUT_SELECTOR);
  const firstPaintText = await page.locator(TEXT_SELECTOR).allTextContents();
  // A finished day may have no button.
  const [label = ''] = await page.locator(`${STACK_SELECTOR} section div > a`).allInnerTexts();
  startApp();
  await waitForLogRead(page);
  expect(await captureElementStyles(page, LAYOUT_SELECTOR)).toEqual(firstPaintStyles);
  expect(await page.locator(TEXT_SELECTOR).allTextContents()).toEqual(firstPaintText);
  return label;
}

async function expectNothingBeforeStart(page: Page): Promise<void> {
  const startApp = await openWithFilesHeld(page);
  await expect(page.locator('main')).toHaveText(/^Today/);
  await expect(rememberedContent(page)).toHaveCount(0);
  startApp();
  await waitForLogRead(page);
}

const viewports = Object.entries({ laptop: { width: 1280, height: 800 }, phone: { width: 360, height: 740 } });

// The tests below make the same comparison on a larger phone, so the sample only needs the laptop.
for (const [[device, viewport], details] of tagWalkCases(viewports, () => ['restore'])) {
  test(
    `on a ${device}, nothing moves or changes when the app takes over after a restore`,
    details,
    async ({ page, site }) => {
      await restoreStudiedWeeks(page, site.url);
      await waitForRememberedDays(page);
      await page.setViewportSize(viewport);
      expect(await expectSameAfterStart(page)).toMatch(/^Review \d+ cards/);
    },
  );
}

test.describe('after three weeks of study', () => {
  test.beforeEach(async ({ page, site }) => {
    await seedStudiedWeeks(page, site.url);
    await open(page, 'you/settings/');
    await waitForRememberedDays(page);
  });

  test('the installed app shows the button and its ring as soon as the page is parsed', async ({ page, context }) => {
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

  test('after a review, the first paint shows a finished day, and on the next day it shows that day’s cards', async ({
    page,
  }) => {
    await open(page, '');
    await openReview(page);
    await reviewAll(page, 'Good');
    await waitForRememberedDays(page);
    expect(await expectSameAfterStart(page)).not.toMatch(/^Review/);
    await setClockDaysLater(page, 1);
    expect(await expectSameAfterStart(page)).toMatch(/^Review \d+ card/);
  });

  test('the remembered day ends at 04:00', async ({ page }) => {
    // The Swedish locale formats dates as YYYY-MM-DD, which `Date` parses as midnight UTC.
    const midnightUtc = new Date(studiedMorning.toLocaleDateString('sv', { timeZone: 'Europe/Berlin' }));
    const offsetMinutes = await page.evaluate(() => new Date().getTimezoneOffset());
    const screenTexts: string[] = [];
    // 03:59 and 04:00 on the next morning.
    for (const minutes of [28 * 60 - 1, 28 * 60]) {
      await page.clock.setFixedTime(midnightUtc.getTime() + (minutes + offsetMinutes) * 60_000);
      await expectSameAfterStart(page);
      screenTexts.push((await page.locator(TEXT_SELECTOR).allTextContents()).join());
    }
    expect(screenTexts[0]).not.toBe(screenTexts[1]);
  });

  test('a grade clears the remembered count, and leaving the app mid-review saves the new count', async ({ page }) => {
    await open(page, '');
    const previousLabel = await reviewButton(page).innerText();
    await openReview(page);
    await gradeCard(page, 'Good');
    await expect.poll(() => readRememberedDays(page)).toBeNull();
    await page.evaluate(() => {
      Object.defineProperty(document, 'hidden', { value: true });
      document.dispatchEvent(new Event('visibilitychange'));
    });
    await waitForRememberedDays(page);
    await expectSameAfterStart(page);
    expect(await page.locator('main').innerText()).not.toContain(previousLabel);
  });

  test('a sync that receives answers replaces the remembered count', async ({ page, browser, site }) => {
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
    const previousDays = await readRememberedDays(page);
    await syncNow(page);
    expect(await readRememberedDays(page)).not.toBe(previousDays);
    await waitForRememberedDays(page);
    const startApp = await openWithFilesHeld(page);
    await expect(page.locator('[data-remembered=steps]')).toContainText(/done|enough/i);
    await expect(reviewButton(page)).toHaveCount(0);
    startApp();
    await laptop.close();
    await github.stop();
  });

  test('the first paint shows nothing remembered if it could be out of date or is corrupt', async ({ page }) => {
    const patchRememberedDays = (fields: object) =>
      page.evaluate((patch) => {
        const savedDays = JSON.parse(localStorage.getItem('quorum.days') ?? '');
        localStorage.setItem('quorum.days', JSON.stringify({ ...savedDays, ...patch }));
      }, fields);
    const causes: Record<string, () => Promise<unknown>> = {
      'another version': () => patchRememberedDays({ app: 'assets/shell-older.js' }),
      'another time zone': () => patchRememberedDays({ offset: -300 }),
      'a damaged text': () => page.evaluate(() => localStorage.setItem('quorum.days', '{"days":')),
      'a long absence': () => setClockDaysLater(page, 8),
      'an answer in the journal': () => page.evaluate(() => localStorage.setItem('quorum.journal.abc', '{}')),
    };
    for (const [cause, applyCause] of Object.entries(causes)) {
      await test.step(cause, async () => {
        await applyCause();
        const previousDays = await readRememberedDays(page);
        await expectNothingBeforeStart(page);
        if (!cause.includes('journal')) await expect.poll(() => readRememberedDays(page)).not.toBe(previousDays);
      });
    }
  });

  for (const [moment, files] of Object.entries({
    'before the app has come': /\/assets\//,
    'while the app opens Today': /\/content\/track-/,
    'while the app reads the log': /\/content\/cards-/,
  })) {
    test(`a tap ${moment} leads straight to the first card, and Back returns to Today`, async ({ page }) => {
      const startApp = await openWithFilesHeld(page, files);
      const navigationUrl = await page.evaluate(() => performance.getEntriesByType('navigation')[0]?.name);
      await reviewButton(page).tap();
      await reviewButton(page).tap();
      startApp();
      await expect(currentReviewCard(page).locator(':focus')).toBeVisible();
      expect(await page.evaluate(() => performance.getEntriesByType('navigation')[0]?.name)).toBe(navigationUrl);
      await waitForAppStart(page);
      await gradeCard(page, 'Good');
      await page.goBack();
      await waitForLogRead(page);
    });
  }

  test('focus stays on the button when the app takes over', async ({ page }) => {
    const startApp = await openWithFilesHeld(page);
    await reviewButton(page).focus();
    startApp();
    await waitForLogRead(page);
    await expect(reviewButton(page)).toBeFocused();
  });

  for (const pointer of ['mouse', 'finger']) {
    test(`a ${pointer} press that’s held while the app takes over opens the review`, async ({ page, context }) => {
      const devTools = await context.newCDPSession(page);
      const startApp = await openWithFilesHeld(page);
      const { x = 0, y = 0 } = (await reviewButton(page).boundingBox()) ?? {};
      const point = { x: x + 20, y: y + 20 };
      // Use the same timestamp for the start and end of the touch, because a long press would open the link's context
      // menu.
      const touch = { timestamp: Date.now() / 1000 + 60, touchPoints: [point] };
      await page.mouse.move(point.x, point.y);
      if (pointer === 'mouse') await page.mouse.down();
      else await devTools.send('Input.dispatchTouchEvent', { ...touch, type: 'touchStart' });
      startApp();
      await waitForLogRead(page);
      if (pointer === 'mouse') await page.mouse.up();
      else await devTools.send('Input.dispatchTouchEvent', { ...touch, type: 'touchEnd', touchPoints: [] });
      await expect(currentReviewCard(page)).toBeVisible();
    });
  }
});

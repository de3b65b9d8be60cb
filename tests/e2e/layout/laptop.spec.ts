/** Studying on a small laptop, where the keyboard is enough and the primary button stays in one place. */
import type { Locator, Page } from '@playwright/test';
import { buildItemResponse } from '#tests/support/responses.ts';
import { listAskOptions } from '#tests/support/step-options.ts';
import { hasAdditions } from '#tests/support/pinned-course.ts';
import { expect, open, test } from '../support/app-test.ts';
import { readCurrentItem } from '../support/check-taker.ts';
import { fixCheckSeed } from '#tests/e2e/support/fixed-seed.ts';
import { findWideLayoutIssues, LAPTOP_VIEWPORT, TABLET_VIEWPORT } from '#tests/e2e/support/wide-layout.ts';
import { pressWithKeyboard } from '../support/keyboard.ts';
import { waitForStep, reviewCounter, gradeButton, currentReviewCard, waitForReadingTime } from '../support/learner.ts';
import { openStep, readStepSections } from '../support/open-step.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';
import { waitForStepReady } from '../support/steps.ts';
import { keepAppFromStarting } from '../support/without-app.ts';

test.use({
  viewport: LAPTOP_VIEWPORT,
  isMobile: false,
  hasTouch: false,
  deviceScaleFactor: 1,
  serviceWorkers: 'block',
});

const primaryButton = (page: Page) => page.locator('[data-foot] [data-primary]');
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

/**
 * Returns `pressEnter`, which checks the primary button's name and presses Enter, and `positions`, which collects the
 * distinct positions that the button had.
 */
function trackPrimaryButton(page: Page) {
  const positions = new Set<string>();
  const pressEnter = async (name: string | RegExp): Promise<void> => {
    await expect(primaryButton(page)).toHaveAccessibleName(name);
    await expect(primaryButton(page)).toBeEnabled();
    expect(await findWideLayoutIssues(page)).toEqual([]);
    const { x, y, width, height } = (await primaryButton(page).boundingBox())!;
    positions.add([x, width, y + height].map(Math.round).join());
    await page.keyboard.press('Enter');
  };
  return { pressEnter, positions };
}

test('a section can be completed with the keyboard alone, and its primary button never moves', async ({ page }) => {
  const { pressEnter, positions } = trackPrimaryButton(page);
  const section = readStepSections().find(({ id }) => id === 'slow-or-dead')!;
  await open(page, `learn/${section.module}/${section.id}/`);
  for (const [index, step] of section.steps.slice(0, section.mainSteps).entries()) {
    await waitForStep(page, index + 1);
    await waitForStepReady(page, step);
    const correctIndex =
      step.ask?.kind === 'choose' ? listAskOptions(step.ask).findIndex(({ isRight }) => isRight) : -1;
    if (correctIndex >= 0) await page.keyboard.press(String(correctIndex + 1));
    else if (step.ask) await pressWithKeyboard(page, button(page, 'Show answer'));
    await pressEnter('Next');
  }
  for (const [index] of section.recall.entries()) {
    await expect(page.getByText(`Flashcard ${index + 1} of`)).toBeVisible();
    await pressEnter('Show answer');
    await waitForReadingTime(page);
    await pressEnter('Got it');
  }
  await pressEnter('Next: Plan your days');
  await expect(page).not.toHaveURL(/slow-or-dead/);
  expect(positions.size).toBe(1);
});

test('a long page uses the whole height of a large laptop', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  for (const path of ['learn/5.1/slow-or-dead/#one-page', 'learn/5.2/operating-etcd/', 'design/retry/']) {
    await open(page, path);
    await expect.poll(async () => (await page.locator('[data-bar]').boundingBox())?.height, path).toBeLessThan(70);
  }
});

const getEdges = (locator: Locator) =>
  locator.evaluate((element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return { left, right, top, bottom, middle: (left + right) / 2 };
  });

test('a check’s first page fits above its footer, whose hint is centred under Start', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await open(page, 'check/5.2/');
  const lastRowEdges = await getEdges(page.locator('summary', { hasText: 'unread section' }));
  expect.soft(lastRowEdges.bottom).toBeLessThan((await getEdges(page.locator('[data-foot]'))).top);
  expect((await getEdges(page.locator('[data-hint] p'))).middle).toBeCloseTo(
    (await getEdges(primaryButton(page))).middle,
    0,
  );
});

test('Show answer and the progress bar line up with the card, in a review and when cramming', async ({
  page,
  site,
}) => {
  await seedStudiedWeeks(page, site.url);
  for (const path of ['review/', 'cards/cram/']) {
    await open(page, path);
    const buttonEdges = await getEdges(button(page, 'Show answer'));
    const columnEdges = await getEdges(page.locator('[data-frame]'));
    expect.soft(buttonEdges.left, path).toBeCloseTo(columnEdges.left, 0);
    const progressEdges = await getEdges(page.locator('[data-progress]'));
    expect.soft(progressEdges.left, path).toBeCloseTo(columnEdges.left, 0);
    expect.soft(progressEdges.right, path).toBeCloseTo(columnEdges.right, 0);
  }
});

test('the primary button only shows its Enter hint while shortcuts are on', async ({ page }) => {
  const readKeyHint = () => primaryButton(page).evaluate((element) => getComputedStyle(element, '::after').content);
  await open(page, 'check/5.1/');
  await expect.poll(readKeyHint).toContain('Enter');
  await open(page, 'you/settings/');
  await page.locator('summary', { hasText: 'Keyboard' }).click();
  await page.getByRole('switch', { name: 'Single-key shortcuts' }).uncheck();
  await expect(page.locator('html')).toHaveAttribute('data-shortcuts', 'false');
  await open(page, 'check/5.1/');
  await expect.poll(readKeyHint).toBe('none');
});

test('Enter goes from Today through the whole review, and undo is only offered once there’s something to undo', async ({
  page,
  site,
}) => {
  await seedStudiedWeeks(page, site.url);
  await open(page, '');
  await expect(page.locator('main a[data-primary]:not([data-remembered] a)')).toHaveText(/^Review \d+ cards$/);
  await page.keyboard.press('Enter');
  await expect(reviewCounter(page)).toHaveText(/^1 of /);
  await expect(page.getByText('Z: undo')).toHaveCount(0);
  const cardCount = Number(/of (\d+)/.exec((await reviewCounter(page).textContent()) ?? '')?.[1]);
  for (let cardNumber = 1; cardNumber <= cardCount; cardNumber++) {
    await expect(reviewCounter(page)).toHaveText(new RegExp(`^${cardNumber} of `));
    await expect(currentReviewCard(page).or(button(page, 'Show the card instead'))).toBeVisible();
    if (!(await currentReviewCard(page).isVisible())) {
      await pressWithKeyboard(page, button(page, 'Show the card instead'));
    }
    await expect(page.locator('[data-diagram]')).toHaveCount(0);
    await page.keyboard.press('Enter');
    await expect(gradeButton(page, 'Good')).toBeEnabled();
    expect(await findWideLayoutIssues(page)).toEqual([]);
    if (cardNumber > 1) await expect(page.getByText('Z: undo')).toBeVisible();
    await waitForReadingTime(page);
    await page.keyboard.press('Enter');
  }
  await expect(page.getByRole('heading', { name: /^You remembered all/ })).toBeFocused();
});

test('a check can be completed with the keyboard alone, and its confidence buttons are right below the answer', async ({
  page,
  context,
}) => {
  const { pressEnter, positions } = trackPrimaryButton(page);
  await fixCheckSeed(context);
  await open(page, 'check/5.1/');
  await pressEnter('Start');
  const confidenceButtons = page.getByRole('group', { name: /how sure/i });
  for (let questionNumber = 1; questionNumber <= 10; questionNumber++) {
    await expect(
      page.getByRole('img', { name: `Question ${questionNumber} of 10, ${questionNumber - 1} answered` }),
    ).toBeVisible();
    await expect(page.locator('main h1')).toBeFocused();
    const questionBox = await page.locator('[data-answered]').boundingBox();
    const buttonsBox = await confidenceButtons.boundingBox();
    expect(buttonsBox!.y - questionBox!.y - questionBox!.height).toBeLessThan(40);
    await expect(confidenceButtons.locator('kbd').first()).toBeHidden();
    await page.keyboard.press('Enter');
    await expect.poll(() => readCurrentItem(page, '5.1').then(Boolean, () => false)).toBe(true);
    const answer = buildItemResponse(await readCurrentItem(page, '5.1'), true);
    for (const [index] of ('chosen' in answer ? [answer.chosen].flat() : []).entries()) {
      await page.keyboard.press(String(index + 1));
    }
    if ('order' in answer) await pressWithKeyboard(page, page.getByRole('button', { name: /^Move down/ }).first());
    if ('value' in answer) {
      await page.keyboard.type(String(answer.value));
      await expect(page.getByRole('textbox')).toHaveValue(String(answer.value));
      await expect(confidenceButtons.locator('kbd').first()).toBeHidden();
      await page.keyboard.press('Enter');
    }
    await expect(confidenceButtons.locator('kbd').first()).toBeVisible();
    await page.keyboard.press('s');
    await pressEnter(questionNumber < 10 ? 'Next' : 'See results');
  }
  await expect(page.getByRole('heading', { name: /of 10$/ })).toBeFocused();
  expect(positions.size).toBe(1);
});

for (const [name, size] of Object.entries({ laptop: LAPTOP_VIEWPORT, tablet: TABLET_VIEWPORT })) {
  test(`Learn shows every section and check at once on a ${name}`, async ({ page }) => {
    test.skip(hasAdditions(), 'This budget is for the course without added content.');
    await page.setViewportSize(size);
    await open(page, 'learn/');
    const links = page.locator('main ol').getByRole('link').and(page.locator('[href*="/5."]'));
    await expect(links).toHaveCount(27);
    for (const link of await links.all()) await expect(link).toBeInViewport({ ratio: 0.99 });
  });
}

test('a module’s card on the first screen opens the module', async ({ page }) => {
  await open(page, '');
  const card = page.getByRole('listitem').filter({ hasText: 'Module 5.2' });
  await card.click({ position: { x: 20, y: 20 } });
  await expect(page).toHaveURL(/learn\/5\.2\/$/);
});

test('after the welcome question, the way to the first lesson is in view beside the run', async ({ page }) => {
  await open(page, '');
  await page.locator('[data-option] button').first().click();
  await button(page, 'Show answer').click();
  const startLink = page.getByRole('link', { name: 'Start the first section' });
  const run = page.getByRole('figure', { name: 'What happened' });
  for (const element of [run, startLink]) await expect(element).toBeInViewport({ ratio: 1 });
  expect((await getEdges(startLink)).right).toBeLessThan((await getEdges(run)).left);
  expect(await page.evaluate(() => scrollY)).toBe(0);
});

test('Show answer and Ask me again share one place in every kind of step, at the diagram’s edge', async ({ page }) => {
  const places = new Set<string>();
  for (const kind of ['choose', 'move'] as const) {
    await openStep(page, kind);
    for (const name of ['Show answer', 'Ask me again']) {
      const { right, bottom } = await getEdges(button(page, name));
      places.add([right, bottom].map(Math.round).join());
      await button(page, name).press('Enter');
    }
  }
  expect(places.size).toBe(1);
  expect((await getEdges(button(page, 'Show answer'))).right).toBeCloseTo(
    (await getEdges(page.locator('[data-diagram]'))).right,
    0,
  );
});

test('a puzzle’s goal is already in its final position before the app has loaded', async ({ page, context, site }) => {
  const getGoalBox = (tab: Page) => tab.getByRole('region', { name: 'Goal' }).boundingBox();
  const tabWithoutScripts = await context.newPage();
  await keepAppFromStarting(tabWithoutScripts);
  await tabWithoutScripts.goto(`${site.url}puzzles/charged-twice/`);
  await open(page, 'puzzles/charged-twice/');
  await expect(page.locator('[data-board]')).toBeVisible();
  const prerenderedBox = await getGoalBox(tabWithoutScripts);
  const finalBox = await getGoalBox(page);
  expect([prerenderedBox?.x, prerenderedBox?.y, prerenderedBox?.width]).toEqual([
    finalBox?.x,
    finalBox?.y,
    finalBox?.width,
  ]);
});

test('the offer to install doesn’t cover a button in a short window', async ({ page, site }) => {
  await seedStudiedWeeks(page, site.url);
  await open(page, '');
  const installBanner = page.locator('[data-install-line]');
  const reviewLink = page.locator('main a[data-primary]');
  await expect(installBanner).toBeAttached();
  const isOverlapping = async () => {
    const bannerBox = (await installBanner.boundingBox())!;
    const linkBox = (await reviewLink.boundingBox())!;
    return bannerBox.y < linkBox.y + linkBox.height && linkBox.y < bannerBox.y + bannerBox.height;
  };
  for (const size of [
    { width: 740, height: 360 },
    { width: 360, height: 560 },
  ]) {
    await page.setViewportSize(size);
    await expect.poll(isOverlapping).toBe(false);
  }
});

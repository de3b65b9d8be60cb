/** Answers questions with real touch events, which the browser may also interpret as scrolling. */
import type { Locator, Page } from '@playwright/test';
import type { Item } from '#content/questions/item.ts';
import { expect, test } from '#tests/e2e/support/app-test.ts';
import { findAxeViolations } from '#tests/e2e/support/axe.ts';
import { readCheckBank, readDeeperBank } from '#tests/e2e/support/course.ts';
import { startSingleItemCheck } from '#tests/e2e/support/one-question.ts';

test.use({ viewport: { width: 360, height: 740 }, serviceWorkers: 'block' });

/** Starts a check with a single item of this kind, after applying `overrides` to the item. */
async function ask(page: Page, kind: Item['kind'], overrides: object = {}): Promise<void> {
  // Only the deeper sections have ordering and hot-spot items.
  const bank = kind === 'ordering' || kind === 'hot-spot' ? readDeeperBank('5.3') : readCheckBank('5.1');
  const item = bank.items.find((candidate) => candidate.kind === kind);
  if (!item) throw new Error(`the bank has no ${kind} item`);
  await startSingleItemCheck(page, bank, { ...item, ...overrides });
}

const getCentre = (target: Locator) =>
  target.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2 };
  });

/** Moves a finger straight up or down, from one element to the vertical position of another. */
async function swipe(from: Locator, to: Locator, endEventType: 'touchEnd' | 'touchCancel' = 'touchEnd'): Promise<void> {
  const devTools = await from.page().context().newCDPSession(from.page());
  const { x, y } = await getCentre(from);
  const destination = await getCentre(to);
  for (let step = 0; step <= 10; step++) {
    const touchPoints = [{ x, y: y + ((destination.y - y) * step) / 10 }];
    await devTools.send('Input.dispatchTouchEvent', { type: step === 0 ? 'touchStart' : 'touchMove', touchPoints });
  }
  await devTools.send('Input.dispatchTouchEvent', { type: endEventType, touchPoints: [] });
}

const stepLabels = (page: Page) => page.locator('[data-handle] + span');

test('a finger or a mouse can drag a step into position, and a cancelled touch changes nothing', async ({ page }) => {
  await ask(page, 'ordering');
  const steps = stepLabels(page);
  const [firstStep = '', ...otherSteps] = await steps.allTextContents();
  const initialBox = await page.getByRole('article').boundingBox();
  await swipe(steps.nth(0), steps.nth(1), 'touchCancel');
  await swipe(steps.nth(0), steps.nth(2));
  await expect(steps).toHaveText(otherSteps.toSpliced(2, 0, firstStep));
  await expect(page.getByRole('status')).toContainText('Now step 3 of');
  expect(await page.getByRole('article').boundingBox()).toEqual(initialBox);
  await steps.nth(2).dragTo(steps.nth(0));
  await expect(steps).toHaveText([firstStep, ...otherSteps]);
  expect(await findAxeViolations(page, {})).toEqual([]);
});

test('on a page that scrolls, swiping a step’s handle drags the step, and swiping its text scrolls the page', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 420 });
  await ask(page, 'ordering');
  const steps = stepLabels(page);
  const [firstStep = '', secondStep = '', ...otherSteps] = await steps.allTextContents();
  await swipe(page.locator('[data-handle]').nth(1), steps.nth(0));
  await expect(steps).toHaveText([secondStep, firstStep, ...otherSteps]);
  expect(await page.evaluate(() => scrollY)).toBe(0);
  await swipe(steps.nth(2), steps.nth(0));
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
  await expect(steps).toHaveText([secondStep, firstStep, ...otherSteps]);
});

test('taps and key presses match up pairs without shifting the layout', async ({ page }) => {
  await ask(page, 'matching');
  const leftButtons = page.locator('[name="left"]');
  const rightButtons = page.locator('[name="right"]');
  const initialBox = await rightButtons.last().boundingBox();
  await leftButtons.first().tap();
  await rightButtons.last().tap();
  await rightButtons.first().press('Enter');
  await leftButtons.last().press('Space');
  await expect(page.getByRole('status')).toContainText(/2 of \d matched/);
  expect(await rightButtons.last().boundingBox()).toEqual(initialBox);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  expect(await findAxeViolations(page, {})).toEqual([]);
});

test('tapping a hot spot in the picture selects it, and the choice is announced', async ({ page }) => {
  await ask(page, 'hot-spot');
  await page.locator('[data-spot]').nth(1).tap();
  await expect(page.getByRole('radio').nth(1)).toBeChecked();
  await expect(page.getByRole('status')).toContainText('Chosen:');
  expect(await findAxeViolations(page, {})).toEqual([]);
});

test('tapping a cell selects its row', async ({ page }) => {
  const names = ['A', 'B', 'C'];
  await ask(page, 'single', {
    picture: {
      kind: 'table',
      meaning: 'Terms',
      columns: [{ id: 'term', label: 'Term' }],
      rows: names.map((label) => ({ id: label, label, cells: ['7'] })),
    },
    options: names.map((text) => ({ id: text, text, why: '' })),
  });
  const { x, y } = await getCentre(page.getByRole('cell').last());
  await page.touchscreen.tap(x, y);
  await expect(page.getByRole('button', { name: 'C: Term 7.', pressed: true })).toBeVisible();
  expect(await findAxeViolations(page, {})).toEqual([]);
});

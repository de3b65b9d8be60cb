/** Answers questions with real touches, which the browser may also take for scrolling. */
import type { Locator, Page } from '@playwright/test';
import type { Item } from '#content/questions/item.ts';
import { expect, test } from '../e2e/support/app-test.ts';
import { findAxeViolations } from '../e2e/support/axe.ts';
import { readCheckBank, readDeeperBank } from '../e2e/support/course.ts';
import { startSingleItemCheck } from '../e2e/support/one-question.ts';

test.use({ viewport: { width: 360, height: 740 }, serviceWorkers: 'block' });

async function ask(page: Page, kind: Item['kind'], change: object = {}): Promise<void> {
  // Only the deeper sections ask for an order or a place.
  const bank = kind === 'ordering' || kind === 'hot-spot' ? readDeeperBank('5.3') : readCheckBank('5.1');
  const item = bank.items.find((each) => each.kind === kind);
  if (!item) throw new Error(`the bank has no ${kind} item`);
  await startSingleItemCheck(page, bank, { ...item, ...change });
}

const middleOf = (target: Locator) =>
  target.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2 };
  });

/** Moves a finger straight up or down, from one element to the height of another. */
async function swipe(from: Locator, to: Locator, end: 'touchEnd' | 'touchCancel' = 'touchEnd'): Promise<void> {
  const browser = await from.page().context().newCDPSession(from.page());
  const { x, y } = await middleOf(from);
  const goal = await middleOf(to);
  for (let step = 0; step <= 10; step++) {
    const touchPoints = [{ x, y: y + ((goal.y - y) * step) / 10 }];
    await browser.send('Input.dispatchTouchEvent', { type: step === 0 ? 'touchStart' : 'touchMove', touchPoints });
  }
  await browser.send('Input.dispatchTouchEvent', { type: end, touchPoints: [] });
}

const stepsOn = (page: Page) => page.locator('[data-handle] + span');

test('a finger or a mouse drags a step to its place, and a cancelled touch changes nothing', async ({ page }) => {
  await ask(page, 'ordering');
  const steps = stepsOn(page);
  const [first = '', ...others] = await steps.allTextContents();
  const box = await page.getByRole('article').boundingBox();
  await swipe(steps.nth(0), steps.nth(1), 'touchCancel');
  await swipe(steps.nth(0), steps.nth(2));
  await expect(steps).toHaveText(others.toSpliced(2, 0, first));
  await expect(page.getByRole('status')).toContainText('Now step 3 of');
  expect(await page.getByRole('article').boundingBox()).toEqual(box);
  await steps.nth(2).dragTo(steps.nth(0));
  await expect(steps).toHaveText([first, ...others]);
  expect(await findAxeViolations(page, {})).toEqual([]);
});

test('on a page that scrolls, the handle of a step drags it, and its text scrolls the page', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 420 });
  await ask(page, 'ordering');
  const steps = stepsOn(page);
  const [first = '', second = '', ...others] = await steps.allTextContents();
  await swipe(page.locator('[data-handle]').nth(1), steps.nth(0));
  await expect(steps).toHaveText([second, first, ...others]);
  expect(await page.evaluate(() => scrollY)).toBe(0);
  await swipe(steps.nth(2), steps.nth(0));
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
  await expect(steps).toHaveText([second, first, ...others]);
});

test('taps and keys make pairs, and nothing moves', async ({ page }) => {
  await ask(page, 'matching');
  const left = page.locator('[name="left"]');
  const right = page.locator('[name="right"]');
  const box = await right.last().boundingBox();
  await left.first().tap();
  await right.last().tap();
  await right.first().press('Enter');
  await left.last().press('Space');
  await expect(page.getByRole('status')).toContainText(/2 of \d matched/);
  expect(await right.last().boundingBox()).toEqual(box);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  expect(await findAxeViolations(page, {})).toEqual([]);
});

test('a tap on a place in the picture chooses it, and is announced', async ({ page }) => {
  await ask(page, 'hot-spot');
  await page.locator('[data-spot]').nth(1).tap();
  await expect(page.getByRole('radio').nth(1)).toBeChecked();
  await expect(page.getByRole('status')).toContainText('Chosen:');
  expect(await findAxeViolations(page, {})).toEqual([]);
});

test('a tap on a cell chooses its row', async ({ page }) => {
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
  const { x, y } = await middleOf(page.getByRole('cell').last());
  await page.touchscreen.tap(x, y);
  await expect(page.getByRole('button', { name: 'C: Term 7.', pressed: true })).toBeVisible();
  expect(await findAxeViolations(page, {})).toEqual([]);
});

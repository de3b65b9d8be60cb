/** Resizing or rotating keeps the learner's reading position, and anything that's open stays open. */
import { expect, open, test } from '../support/app-test.ts';
import { LAPTOP_VIEWPORT, TABLET_VIEWPORT } from '#tests/e2e/support/wide-layout.ts';
import { openStep } from '../support/open-step.ts';
import { stepVerdict } from '../support/steps.ts';
import { expectToStayInView, PORTRAIT_VIEWPORT, prepareForResizing } from '../support/resizing.ts';
import { tagWalkCases } from '../support/walk.ts';

const LANDSCAPE_VIEWPORT = { width: 740, height: 360 };

test.use({ viewport: PORTRAIT_VIEWPORT, serviceWorkers: 'block', reducedMotion: 'reduce' });

for (const [path, details] of tagWalkCases(['learn/5.1/slow-or-dead/#one-page', 'revise/5.1/'], () => ['long page'])) {
  test(`the text being read stays on screen in ${path}`, details, async ({ page }) => {
    await open(page, path);
    await prepareForResizing(page);
    const text = page.locator('main :is(p, li):visible').nth(20);
    await text.evaluate((element) => element.scrollIntoView());
    const getScrollY = () => page.evaluate(() => scrollY);
    const initialScrollY = await getScrollY();
    await expectToStayInView(text, [{ ...PORTRAIT_VIEWPORT, height: 500 }]);
    expect(await getScrollY()).toBe(initialScrollY);
    await expectToStayInView(text, [LANDSCAPE_VIEWPORT, LAPTOP_VIEWPORT, TABLET_VIEWPORT, PORTRAIT_VIEWPORT]);
    expect(await getScrollY()).toBeCloseTo(initialScrollY, -1);
  });
}

test('a step’s verdict stays on screen', async ({ page }) => {
  await openStep(page, 'dial');
  await prepareForResizing(page);
  await page.getByRole('button', { name: 'Show answer' }).click();
  await expectToStayInView(stepVerdict(page), [LANDSCAPE_VIEWPORT, LAPTOP_VIEWPORT, PORTRAIT_VIEWPORT]);
});

test('a puzzle’s dialog stays open when the story no longer fits beside the board', async ({ page }) => {
  await page.setViewportSize(LAPTOP_VIEWPORT);
  await open(page, 'puzzles/charged-twice/');
  await page.getByRole('button', { name: 'Hint' }).click();
  await expectToStayInView(page.getByRole('dialog'), [PORTRAIT_VIEWPORT]);
});

/** Footer layout: secondary buttons keep their position and style after an answer, labels fit, and Done is centred. */
import type { Page } from '@playwright/test';
import { expect, open } from '../support/app-test.ts';
import { test } from '../support/shared-tab-test.ts';
import { LAPTOP_VIEWPORT } from '#tests/e2e/support/wide-layout.ts';
import { openStep, listUsedActions } from '../support/open-step.ts';
import { playOutage } from '../support/outage.ts';
import { tagWalkCases } from '../support/walk.ts';

test.use({ reducedMotion: 'reduce' });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/**
 * Returns a string that describes the button's position in the footer and its style. Fails if any label in the footer
 * is clipped or would have to break inside a word. To measure that, it turns off word breaking in the footer, and
 * leaves it off.
 */
async function readButtonAppearance(page: Page, name: string): Promise<string> {
  const { appearance, clippedLabels } = await button(page, name).evaluate((element) => {
    const footer = element.closest<HTMLElement>('[data-foot]')!;
    // With word breaking off, a word that doesn't fit overflows, which can be measured.
    footer.style.overflowWrap = 'normal';
    const { x, bottom, width, height } = element.getBoundingClientRect();
    const { fontSize, fontWeight, color, backgroundColor } = getComputedStyle(element);
    const box = [x, footer.getBoundingClientRect().bottom - bottom, width, height].map(Math.round);
    const clippedControls = [...footer.querySelectorAll('a, button')].filter(
      (control) => control.scrollWidth > control.clientWidth || control.getBoundingClientRect().right > innerWidth,
    );
    return {
      appearance: [box, fontSize, fontWeight, color, backgroundColor].join(),
      clippedLabels: clippedControls.map((control) => control.textContent),
    };
  });
  expect(clippedLabels).toEqual([]);
  return appearance;
}

/** Presses "Show answer", and asserts that the named footer buttons keep their position and style. */
async function expectUnchangedAfterAnswer(page: Page, ...buttonNames: string[]): Promise<void> {
  const readAppearances = () => Promise.all(buttonNames.map((name) => readButtonAppearance(page, name)));
  const appearancesBefore = await readAppearances();
  await button(page, 'Show answer').click();
  await expect(button(page, 'Show answer')).toHaveCount(0);
  expect(await readAppearances(), page.url()).toEqual(appearancesBefore);
}

const sizes = [{ width: 320, height: 640 }, { width: 640, height: 360 }, LAPTOP_VIEWPORT];
for (const [size, details] of tagWalkCases(sizes, ({ width }) => [width < 900 ? 'phone' : 'laptop'])) {
  test(`footers stay the same after an answer at ${size.width} × ${size.height}`, details, async ({ page }) => {
    await page.setViewportSize(size);
    // Here, an action is a kind of question that a lesson step asks.
    for (const kind of listUsedActions().filter((action) => action !== 'own-words')) {
      await openStep(page, ({ ask }, index) => index > 0 && ask?.kind === kind);
      await expectUnchangedAfterAnswer(page, 'Back');
    }
    // Continue from the last step that the loop opened.
    await button(page, 'Read as one page').click();
    await button(page, 'Go to flashcards').click();
    await expectUnchangedAfterAnswer(page, 'Back');

    await open(page, 'outages/zalando-2019/');
    const appearances = new Set<string>();
    await playOutage(
      page,
      async (checkpoint) => void (checkpoint !== 'step 1' && appearances.add(await readButtonAppearance(page, 'Back'))),
    );
    expect([...appearances]).toHaveLength(1);
  });
}

test('on a phone, a step’s footer buttons are spaced apart, and each label fits on one line', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await openStep(page, ({ ask }, index) => index > 0 && ask?.kind === 'dial');
  const buttonMetrics = await page.locator('[data-foot] button').evaluateAll((buttons) =>
    buttons.map((element) => {
      const range = document.createRange();
      range.selectNodeContents(element);
      const { left, right } = element.getBoundingClientRect();
      return { left, right, lines: range.getClientRects().length };
    }),
  );
  expect(buttonMetrics.map(({ lines }) => lines)).toEqual([1, 1, 1]);
  for (const [i, { left }] of buttonMetrics.slice(1).entries()) {
    expect(left - buttonMetrics[i]!.right).toBeGreaterThanOrEqual(12);
  }
});

test('the Done button is centred at the end of a review', async ({ page }) => {
  await page.setViewportSize(LAPTOP_VIEWPORT);
  await open(page, 'review/?concept=latency');
  const { x, width } = (await page.getByRole('link', { name: 'Done' }).boundingBox())!;
  expect(x + width / 2).toBeCloseTo(LAPTOP_VIEWPORT.width / 2, 0);
});

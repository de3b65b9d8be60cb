/**
 * The test browsers have no on-screen keyboard, so these tests imitate what Chrome and Safari do to the page when it
 * opens.
 */
import type { Locator, Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { readCheckBank } from '../support/course.ts';
import { startSingleItemCheck } from '../support/one-question.ts';
import { fillNewCard, buttonNamed } from '../support/own-cards.ts';
import { tagWalkCases } from '../support/walk.ts';

test.use({ serviceWorkers: 'block', viewport: { width: 360, height: 740 } });

const bank = readCheckBank('5.1');
const longestNumericItem = bank.items
  .filter(({ kind }) => kind === 'numeric')
  .toSorted((a, b) => b.prompt.length - a.prompt.length)[0]!;
/** The height that's left above the keyboard. */
const VISIBLE_HEIGHT_PX = 420;

/** Functions that imitate opening the keyboard: first as in Chrome, then as in Safari. */
const keyboards = {
  'shrinks the page': async (page: Page) => {
    await expect(page.locator('meta[name=viewport]')).toHaveAttribute('content', /interactive-widget=resizes-content/);
    await page.setViewportSize({ width: 360, height: VISIBLE_HEIGHT_PX });
  },
  'covers the page': (page: Page) =>
    expect(async () => {
      await page.evaluate((height) => {
        Object.defineProperty(visualViewport, 'height', { value: height, configurable: true });
        visualViewport?.dispatchEvent(new Event('resize'));
      }, VISIBLE_HEIGHT_PX);
      expect(await page.locator('html').getAttribute('style')).toContain('--keyboard');
    }).toPass(),
};

async function expectAboveKeyboard(control: Locator): Promise<void> {
  const isUncovered = (element: Element, visiblePx: number) => {
    const { x, y, width, bottom } = element.getBoundingClientRect();
    return y >= 0 && bottom <= visiblePx && element.contains(document.elementFromPoint(x + width / 2, bottom - 3));
  };
  await expect.poll(() => control.evaluate(isUncovered, VISIBLE_HEIGHT_PX)).toBe(true);
}

/** What must stay in view, by the end of the test's title. */
const checks: Record<string, (page: Page, openKeyboard: () => Promise<void>) => Promise<void>> = {
  'hides neither a number field nor the buttons that submit it': async (page, openKeyboard) => {
    await startSingleItemCheck(page, bank, longestNumericItem);
    await page.getByRole('textbox').fill('7');
    await openKeyboard();
    await expectAboveKeyboard(buttonNamed(page, 'Think so'));
    await expectAboveKeyboard(page.getByRole('textbox'));
  },
  'leaves the line that’s being typed above the footer': async (page, openKeyboard) => {
    await open(page, 'concepts/latency/explain/');
    const field = page.getByRole('textbox');
    await field.tap();
    await openKeyboard();
    for (const lineCount of [1, 6, 20]) {
      await page.keyboard.type('\nA'.repeat(lineCount));
      await expectAboveKeyboard(field);
    }
  },
  'doesn’t hide a card’s Save button': async (page, openKeyboard) => {
    await fillNewCard(page, 'When is a hint handed off?', 'When the replica is back.');
    await openKeyboard();
    await expectAboveKeyboard(buttonNamed(page, 'Save'));
  },
};

const cases = Object.entries(keyboards).flatMap(([keyboard, openKeyboard]) =>
  Object.entries(checks).map(([outcome, check]) => ({ keyboard, openKeyboard, outcome, check })),
);

// The sample has every check and both keyboards. Reversing favours Safari's, which needs more from the app.
for (const [{ keyboard, openKeyboard, outcome, check }, details] of tagWalkCases(cases.toReversed(), (testCase) => [
  testCase.keyboard,
  testCase.outcome,
])) {
  test(`a keyboard that ${keyboard} ${outcome}`, details, ({ page }) => check(page, () => openKeyboard(page)));
}

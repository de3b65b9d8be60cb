/**
 * The test browsers have no on-screen keyboard, so these tests imitate what Chrome and Safari do to the page when it
 * opens.
 */
import type { Locator, Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { readCheckBank } from '../support/course.ts';
import { expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { startSingleItemCheck } from '../support/one-question.ts';
import { fillNewCard, buttonNamed } from '../support/own-cards.ts';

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

for (const [name, openKeyboard] of Object.entries(keyboards)) {
  test(`a keyboard that ${name} hides neither a number field nor the buttons that submit it`, async ({ page }) => {
    await startSingleItemCheck(page, bank, longestNumericItem);
    await page.getByRole('textbox').fill('7');
    await openKeyboard(page);
    await expectAboveKeyboard(buttonNamed(page, 'Think so'));
    await expectAboveKeyboard(page.getByRole('textbox'));
  });

  test(`a keyboard that ${name} leaves the line that’s being typed above the footer`, async ({ page }) => {
    await open(page, 'concepts/latency/explain/');
    const field = page.getByRole('textbox');
    await field.tap();
    await openKeyboard(page);
    for (const lineCount of [1, 6, 20]) {
      await page.keyboard.type('\nA'.repeat(lineCount));
      await expectAboveKeyboard(field);
    }
  });

  test(`a keyboard that ${name} doesn’t hide a card’s Save button`, async ({ page }) => {
    await fillNewCard(page, 'When is a hint handed off?', 'When the replica is back.');
    await openKeyboard(page);
    await expectAboveKeyboard(buttonNamed(page, 'Save'));
  });
}

test('Enter in a number field moves to the confidence buttons in a check, and submits the answer outside a check', async ({
  page,
}) => {
  await startSingleItemCheck(page, bank, longestNumericItem);
  await page.getByRole('textbox').press('Enter');
  await expect(page.getByRole('textbox')).toBeFocused();
  await page.getByRole('textbox').fill('-7');
  await page.keyboard.press('Enter');
  await expectFocusOn(page, /^How sure are you\?/);
  await buttonNamed(page, 'Guess').click();
  await buttonNamed(page, 'See results').click();
  await page.getByRole('link', { name: 'Retry this one' }).click();
  await page.getByRole('textbox').fill('-7');
  await page.keyboard.press('Enter');
  await expectFocusOn(page, /^Not quite\./);
});

test('Enter in a design review’s system name moves to the first question', async ({ page }) => {
  await open(page, 'questions/review/');
  await page.getByLabel('Which system?').fill('Checkout');
  await page.keyboard.press('Enter');
  await expect(page.locator('textarea').first()).toBeFocused();
});

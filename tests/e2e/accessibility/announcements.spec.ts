/** Checks what a screen reader receives, in places where it could repeat itself, run words together or say nothing. */
import type { Page } from '@playwright/test';
import { expect, open } from '../support/app-test.ts';
import { expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { firstQuestionOption } from '../support/first-question.ts';
import { openStep } from '../support/open-step.ts';
import { answerStep } from '../support/steps.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';

/** Returns the text and names in the browser's real accessibility tree, with the exact whitespace that it exposes. */
async function readAccessibleNames(page: Page): Promise<readonly string[]> {
  const session = await page.context().newCDPSession(page);
  const { nodes } = await session.send('Accessibility.getFullAXTree');
  return nodes.flatMap(({ ignored, name }) => (ignored ? [] : [String(name?.value ?? '')]));
}

test('a disclosure moves the focus to its first text when opened by keyboard, but not when tapped', async ({
  page,
}) => {
  await open(page, 'lab/#protocol=raft&seed=1');
  await page.getByRole('button', { name: 'Compare' }).tap();
  const disclosure = page.locator('summary', { hasText: 'Break a rule' });
  await disclosure.press('Enter');
  await expectFocusOn(page, 'A server that restarts has forgotten');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: /^A server that restarts/ })).toBeHidden();
  await disclosure.tap();
  await expect(page.getByRole('button', { name: /^A server that restarts/ })).toBeVisible();
  await expect(disclosure).toBeFocused();
});

test('a screen reader gets the verdict on a guess separately from the option’s text', async ({ page }) => {
  await open(page, '');
  await firstQuestionOption(page, false).tap();
  await expect.poll(() => readAccessibleNames(page)).toContain('Wrong: ');
  await firstQuestionOption(page, true).click();
  await expect.poll(() => readAccessibleNames(page)).toContain('Correct: ');
  await answerStep(page, await openStep(page, 'choose'), true);
  await expect.poll(() => readAccessibleNames(page)).toContain('Correct: ');
});

test('opening a section from its module page focuses the text of its first step', async ({ page }) => {
  await open(page, 'learn/5.1/');
  await page.locator('main a[href$="/slow-or-dead/"]').first().press('Enter');
  await expect(page.locator('[data-opens-step]')).toBeFocused();
});

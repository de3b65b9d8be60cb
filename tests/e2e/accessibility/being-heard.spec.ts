/** What a screen reader is given, in places where it once repeated itself, ran words together or fell silent. */
import type { Page } from '@playwright/test';
import { expect, open } from '../support/app-test.ts';
import { expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { firstQuestionOption } from '../support/first-question.ts';
import { openStep } from '../support/open-step.ts';
import { answerStep } from '../support/steps.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';

/** The texts and names in the browser's own accessibility tree, with the spaces that it really passes on. */
async function namesHeard(page: Page): Promise<readonly string[]> {
  const session = await page.context().newCDPSession(page);
  const { nodes } = await session.send('Accessibility.getFullAXTree');
  return nodes.flatMap(({ ignored, name }) => (ignored ? [] : [String(name?.value ?? '')]));
}

test('a fold that is opened with the keyboard gives the focus to its first words, and one that is tapped does not', async ({
  page,
}) => {
  await open(page, 'lab/#protocol=raft&seed=1');
  await page.getByRole('button', { name: 'Compare' }).tap();
  const fold = page.locator('summary', { hasText: 'Break a rule' });
  await fold.press('Enter');
  await expectFocusOn(page, 'A server that restarts has forgotten');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: /^A server that restarts/ })).toBeHidden();
  await fold.tap();
  await expect(page.getByRole('button', { name: /^A server that restarts/ })).toBeVisible();
  await expect(fold).toBeFocused();
});

test('a guess does not repeat its question, and its verdict stays apart from the option', async ({ page }) => {
  await open(page, '');
  await firstQuestionOption(page, false).tap();
  await expect.poll(() => namesHeard(page)).toContain('Wrong: ');
  await firstQuestionOption(page, true).click();
  await expect.poll(() => namesHeard(page)).toContain('Correct: ');
  await answerStep(page, await openStep(page, 'choose'), true);
  await expect.poll(() => namesHeard(page)).toContain('Correct: ');
});

test('whoever opens a section from its module has the focus on the story of its first step', async ({ page }) => {
  await open(page, 'learn/5.1/');
  await page.locator('main a[href$="/slow-or-dead/"]').first().press('Enter');
  await expect(page.locator('[data-opens-step]')).toBeFocused();
});

test('the guesses of a design and of an outage do not repeat their questions either', async ({ page }) => {
  await open(page, 'design/retry/');
  await expect(page.getByRole('group', { name: 'Your answer' })).toBeVisible();
  await expect(page.getByRole('group', { name: /How many faults/ })).toHaveCount(0);
  await open(page, 'outages/zalando-2019/');
  await page.getByRole('button', { name: 'Look around' }).tap();
  await expect(page.getByRole('group', { name: 'Your answer' })).toBeVisible();
  await expect(page.getByRole('group', { name: 'Why do all the calls fail?' })).toHaveCount(0);
});

test('the table of logs has no columns for entries that nobody holds', async ({ page }) => {
  await open(page, 'lab/#protocol=raft&size=3&seed=1&rounds=2&loss=0&copies=0&time=1500');
  const logs = page.getByRole('table', { name: 'Logs' });
  await expect(logs.getByRole('columnheader')).toHaveText(['log', '1', '2']);
  await expect(logs.getByRole('cell')).toHaveCount(6);
});

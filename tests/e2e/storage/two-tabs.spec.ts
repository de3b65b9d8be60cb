/** The same learner has the app open in two tabs. */
import { expect, open, test } from '../support/app-test.ts';
import { reviewCounter, gradeCard, openReview } from '../support/learner.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';
import { firstQuestionOption } from '../support/first-question.ts';
import { fillNewCard } from '../support/own-cards.ts';
import { deleteEverything } from '../support/switch-course.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';

test('grading a card in one tab immediately updates the count in the other tab', async ({ page, context, site }) => {
  await seedStudiedWeeks(page, site.url);
  const todayTab = await context.newPage();
  await open(todayTab, '');
  const reviewLink = todayTab.getByRole('link', { name: /^Review \d+ cards/ });
  const dueCount = Number(/\d+/.exec((await reviewLink.textContent()) ?? '')?.[0]);
  expect(dueCount).toBeGreaterThan(2);
  await openReview(page);
  await gradeCard(page, 'Good');
  await expect(reviewLink).toHaveText(new RegExp(`\\b${dueCount - 1} card`));
  // The U key undoes the grade.
  await page.keyboard.press('u');
  await expect(reviewCounter(page)).toHaveText(/^1 of /);
  await expect(reviewLink).toHaveText(new RegExp(`\\b${dueCount} cards`));
});

test('deleting everything restarts the other tabs, which write nothing back and keep working', async ({
  page,
  context,
  site,
}) => {
  await seedStudiedWeeks(page, site.url);
  const [reviewTab, editorTab, settingsTab] = [await context.newPage(), await context.newPage(), page];
  await openReview(reviewTab);
  await fillNewCard(editorTab, 'A private question', 'A private answer');
  await open(settingsTab, 'you/settings/');
  // This field is only saved when it loses the focus or its page is left.
  await settingsTab.getByLabel('New cards per day').fill('77');
  const deletingTab = await context.newPage();
  await deleteEverything(deletingTab);

  for (const tab of [reviewTab, editorTab, settingsTab]) {
    await expect(tab.locator('[data-visitor=first]')).toBeVisible();
  }
  expect((await dumpDatabase(deletingTab)).events).toEqual([]);
  const storedKeys = await deletingTab.evaluate(() => Object.keys(localStorage));
  expect(storedKeys.filter((key) => /^quorum\.(journal|draft|visit|days)/.test(key))).toEqual([]);

  await firstQuestionOption(reviewTab, true).click();
  await expect.poll(async () => (await dumpDatabase(deletingTab)).events.length).toBe(1);
});

/**
 * Two learners leave the guided path: one skips what they already know, and the other fails a check and works through
 * the mistakes.
 */
import type { Page } from '@playwright/test';
import type { Item } from '#content/questions/item.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { findStepById } from '#content/lessons/step-answers.ts';
import { expect, firstMorning, waitForInstall, morningAfter, open, test } from '../support/app-test.ts';
import { answerItem, canBeMissed, readRemainingItems, enterResponse } from '../support/check-taker.ts';
import { readConceptPages, readCourseModules, readModuleContent, readTrackFront } from '../support/course.ts';
import { fixCheckSeed } from '#tests/e2e/support/fixed-seed.ts';
import { expectAnnounced, expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { currentReviewCard, waitForSection } from '../support/learner.ts';
import { drawWrittenCheck } from '#tests/support/attempts.ts';
import { restoreBackup } from '#tests/support/browser.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { createScriptedLearner } from '#tests/support/scripted-learner.ts';
import { readSceneCourse } from '#tools/screenshots/studied-weeks.ts';

test.use({ viewport: { width: 360, height: 740 } });

test.beforeEach(async ({ context, page }) => {
  await fixCheckSeed(context);
  await open(page, '');
});

const tap = (page: Page, name: string | RegExp) =>
  page
    .getByRole('link', { name, exact: true })
    .or(page.getByRole('button', { name, exact: true }))
    .tap();
const heading = (page: Page, name: string | RegExp) => page.getByRole('heading', { name });
const missedQuestionLinks = (page: Page) => page.getByRole('list', { name: 'What to remember' }).getByRole('link');

/**
 * Takes a check from its first page to its results, and returns the questions that it got wrong on purpose. Set
 * `isLastCheck` if passing this check finishes the course.
 */
async function takeCheck(
  page: Page,
  moduleId: string,
  mistakeCount = 0,
  isLastCheck = false,
): Promise<readonly Item[]> {
  // The clock is frozen, so advance it by a minute to keep the checks in order.
  await page.context().clock.setFixedTime((await page.evaluate(() => Date.now())) + 60_000);
  await tap(page, /^(Start|New attempt)$/);
  await expect.poll(async () => (await readRemainingItems(page, moduleId)).length).toBe(10);
  const items = await readRemainingItems(page, moduleId);
  // Prefer to miss questions that have a twin.
  const missedItems = items
    .filter(canBeMissed)
    .toSorted((a, b) => Number(!a.twin) - Number(!b.twin))
    .slice(0, mistakeCount);
  for (const item of items) {
    await answerItem(page, item, !missedItems.includes(item), 'Think so');
    const changedFact = page.getByText('With one fact changed').locator('..');
    if (item.twin && missedItems.includes(item)) {
      await expect(changedFact).toContainText(markupToPlainText(item.twin.answer));
      await expectFocusOn(page, /Your answer: .+ The correct answer is: /);
    } else await expect(changedFact).toBeHidden();
    await expect(page.getByRole('img', { name: `${items.indexOf(item) + 1} answered` })).toBeVisible();
    await tap(page, /^(Next|See results)$/);
  }
  if (isLastCheck) await expectAnnounced(page, 'You’ve finished the course');
  else await expect(heading(page, `: ${10 - mistakeCount} of 10`)).toBeFocused();
  return items.filter((item) => missedItems.includes(item));
}

const keepOnlyLetters = (text: string) => text.replaceAll(/\P{L}/gu, '');
/** Returns the first letters of a question, which are enough to recognise it on screen. */
const getQuestionPrefix = ({ prompt, text = prompt }: Item) => keepOnlyLetters(markupToPlainText(text)).slice(0, 20);

/** Answers correctly, then visits the lesson and returns, which mustn't lose the answer or ask the question again. */
async function answerCorrectly(page: Page, item: Item): Promise<void> {
  await enterResponse(page, item, true);
  await tap(page, 'Submit');
  await tap(page, 'See the section');
  await tap(page, /^Back to the (check|review)$/);
  await expect(page.getByText('Correct.', { exact: true })).toBeVisible();
  await tap(page, 'Next');
}

test('an expert tests out of two modules, skips a section, takes a note, finishes the course and puts their name on the record', async ({
  page,
}) => {
  await waitForInstall(page);
  await page.context().setOffline(true);
  await tap(page, 'Take the check first');
  await takeCheck(page, '5.1');
  await expect(page.getByText(/^Module 5.1 counts as done/)).toBeVisible();
  await tap(page, 'Take check 5.2');
  await expect(heading(page, 'Check 5.2')).toBeVisible();
  await takeCheck(page, '5.2');

  await open(page, 'learn/5.2/');
  await expect(page.getByText(/^You passed this module with 10 of 10/)).toBeVisible();
  await tap(page, 'See what’s next');
  await expect(page.getByRole('link', { name: 'Start section' })).toHaveAttribute('href', /learn\/5\.3\//);
  await tap(page, 'Study more');
  await expect(currentReviewCard(page)).toBeVisible();

  await open(page, '');
  await tap(page, 'Start section');
  await waitForSection(page);
  await tap(page, 'Skip section');
  await page.locator('[data-summary] summary', { hasText: 'Go deeper' }).tap();
  await page.getByRole('textbox', { name: /Your answer/ }).fill('Our price cache lives for a minute.');
  await tap(page, /^Next: /);
  await expect(page).toHaveURL(new RegExp(`/${readModuleContent('5.3').sections[1]!.id}/$`));
  await tap(page, /^Go to step 2/);
  await tap(page, 'Bookmark this step');
  await expect(page.getByRole('textbox', { name: 'Your note' })).toBeFocused();
  await page.keyboard.type('Ask Ingrid about this');
  await open(page, 'you/record/');
  await tap(page, /^Your notes and bookmarks/);
  await expect(page.getByText('2 notes')).toBeVisible();
  await open(page, 'search/?q=ingrid');
  await expect(page.getByText('Ask Ingrid about this')).toBeVisible();

  for (const { id, checkItemCount } of readCourseModules()) {
    if (checkItemCount === 0 || ['5.1', '5.2', '5.3'].includes(id)) continue;
    await open(page, `check/${id}/`);
    await takeCheck(page, id);
  }
  await open(page, 'check/5.3/');
  await takeCheck(page, '5.3', 1, true);
  await expect(page.getByRole('main').getByText(/passed every check.*sections are optional/)).toBeInViewport();
  await expect(page.getByRole('table', { name: 'Concepts' }).getByRole('link')).toHaveCount(
    readConceptPages().concepts.filter(({ isKey }) => isKey).length,
  );
  const { hook, quote, leadsTo } = readTrackFront().track;
  const suggestions = heading(page, 'New to you').locator('..');
  const addedCount = await suggestions.getByText('Added since you finished').count();
  await expect(suggestions.locator('a[href*="/learn/"]')).toHaveCount(Math.max(3, addedCount));
  await expect(suggestions.locator(`a[href*="/${hook!.startsAt}/"], a[href*="/${hook!.goesDeeperIn}/"]`)).toHaveCount(
    0,
  );
  for (const text of [quote!.text, ...leadsTo.map(({ name }) => name)]) {
    await expect(page.getByText(text)).toBeVisible();
  }
  await tap(page, '9 of 10 in check 5.3: see your answers');
  await expect(heading(page, 'Passed: 9 of 10')).toBeVisible();
  await open(page, '');
  await expect(heading(page, 'Done for today')).toBeVisible();
  await expect(page.getByRole('link', { name: /^Check 5.1 Passed · 10 of 10 · plus 2 checks/ })).toBeVisible();
  await expect(page.locator(`main a[href*="/${hook!.goesDeeperIn}/"]`)).toHaveCount(0);
  await tap(page, 'See where you stand');
  await page.getByLabel(/^Name on the record/).fill('Ada Example');
  await expect(page.getByText('Ada Example')).toBeVisible();
  await expect(page.getByText(/^This record is self-assessed/)).toBeVisible();
});

test('a learner fails a check, works through the mistakes, reviews them the next day and passes', async ({
  context,
  page,
}) => {
  await open(page, 'learn/5.1/');
  await expect(page.getByText(/^Know this already/)).toBeVisible();
  await tap(page, 'Take the check first');
  const missedItems = await takeCheck(page, '5.1', 3);
  await expect(page.getByRole('link', { name: /\d missed$/ }).first()).toBeVisible();
  await tap(page, 'Next section');
  await expect(page).toHaveURL(new RegExp(`/${readModuleContent('5.1').sections[0]!.id}/$`));
  await waitForSection(page);

  await open(page, 'you/');
  await tap(page, 'All attempts');
  await tap(page, /of 10, below the pass mark/);
  await missedQuestionLinks(page).first().tap();
  for (const nextLabel of ['Next mistake', 'Next mistake', 'Retry the missed questions']) {
    await expect(page.locator('main h1')).toBeFocused();
    await expect(page.getByText('Not quite.', { exact: true })).toBeVisible();
    await expect(page.getByRole('link', { name: 'See the section' })).toBeInViewport();
    const counterText = await page.getByText(/^Question \d+ of 10$/).innerText();
    await tap(page, nextLabel);
    await expect(page.getByText(counterText)).toBeHidden();
  }
  for (const item of missedItems) await answerCorrectly(page, item);
  await expect(heading(page, '3 of 3 right this time')).toBeFocused();
  await tap(page, 'Stop here');
  await expect(heading(page, 'Today').first()).toBeVisible();

  await context.clock.setFixedTime(morningAfter(1));
  await open(page, '');
  await tap(page, /^Review \d+ cards/);
  const remainingItems = new Map(missedItems.map((item) => [getQuestionPrefix(item), item]));
  while (remainingItems.size > 0) {
    await expect(page.getByText('A question you missed')).toBeVisible();
    const visibleLetters = keepOnlyLetters(await page.locator('main article').innerText());
    const [prefix, item] = [...remainingItems].find(([letters]) => visibleLetters.includes(letters)) ?? [];
    if (prefix === undefined || item === undefined) throw new Error(`This question was not missed: ${visibleLetters}`);
    remainingItems.delete(prefix);
    await answerCorrectly(page, item);
  }
  await open(page, 'check/5.1/');
  await takeCheck(page, '5.1');
  await open(page, '');
  await expect(page.getByRole('list', { name: 'Your day' }).locator('a[href*="/learn/5.2/"]')).toBeVisible();
  await expect(page.locator('main a[href*="/check/5.1/"]')).toHaveText(/Passed/);
});

test('the list of missed questions keeps its scroll position, names a twin’s idea, and links to the step that teaches it', async ({
  page,
  site,
}) => {
  const { content } = await readSceneCourse(repositoryRoot);
  const bank = (await content.check('5.2'))!;
  const items = drawWrittenCheck(bank, 1);
  const missedItems = items.filter(canBeMissed).slice(0, 8);
  const learner = createScriptedLearner(content, { at: firstMorning.getTime(), offset: 60 });
  const missed = missedItems.map((item) => items.indexOf(item));
  const attempt = await learner.takeCheck(bank, { items, answered: 10, missed });
  await restoreBackup(page, site.url, await learner.backup());
  await open(page, `check/5.2/#${attempt}`);
  const link = missedQuestionLinks(page).last();
  await expect(link).not.toBeInViewport();
  await link.tap();
  await tap(page, 'Back to results');
  await expect(link).toBeFocused();
  await expect(link).toBeInViewport();

  const { idea, teaches } = missedItems.find(({ twin }) => twin)!;
  await expect(page.getByText(`${idea}.`)).toBeVisible();
  await missedQuestionLinks(page)
    .filter({ hasText: `${idea}.` })
    .tap();
  await tap(page, 'See the section');
  const [sectionId, stepId] = teaches.split('#');
  const step = findStepById(
    readModuleContent('5.2').sections.find((section) => section.id === sectionId)?.steps,
    stepId!,
  );
  await expect(page.locator(`[data-step][data-state] #${step?.id}`)).toBeVisible();
  await tap(page, 'Back to the check');
  await expect(page.getByText('Not quite.')).toBeVisible();
  await page.goBack();
  await expect(heading(page, 'Not passed yet: 2 of 10')).toBeVisible();
});

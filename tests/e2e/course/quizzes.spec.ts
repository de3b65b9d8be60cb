/** A concept's quiz and the final exam, from the start page to the result. */
import type { Page } from '@playwright/test';
import type { TrackIndex } from '#content/compiled.ts';
import { failQuiz, sceneQuizPath, takeExamLastWeek, takeSecondExam } from '#tools/screenshots/quiz-scenes.ts';
import { expectFocusOn } from '../support/announcements.ts';
import { expect, open, test, waitForAppStart, waitForInstall } from '../support/app-test.ts';
import { findAxeViolations } from '../support/axe.ts';
import { expectDesign, pickCaseAnswer, submitCase } from '../support/case-taker.ts';
import { enterResponse } from '../support/check-taker.ts';
import { readShippedContent } from '../support/course.ts';
import { readStoredRows } from '../support/database.ts';
import { doubleTap } from '../support/double-tap.ts';
import { fixCheckSeed } from '../support/fixed-seed.ts';
import { keyboard, pressWithKeyboard } from '../support/keyboard.ts';
import { findHorizontalOverflow, resizeViewport } from '../support/overflow.ts';
import {
  expectQuestion,
  planExamCases,
  startQuiz,
  submitAnswer,
  submitButton,
  takeQuiz,
} from '../support/quiz-taker.ts';
import { restoreSceneStudy } from '../support/studied-weeks.ts';

const LANDSCAPE = { width: 740, height: 360 };
const NARROW = { width: 320, height: 568 };

test.use({ reducedMotion: 'reduce' });
test.beforeEach(({ context }) => fixCheckSeed(context));

const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true });

test('a quiz works offline from the keyboard, and announces each question, each verdict and the result', async ({
  page,
  context,
}) => {
  await open(page, '');
  await waitForInstall(page);
  await context.setOffline(true);
  await open(page, 'quiz/raft/');
  const answers = await takeQuiz(page, 1, keyboard);
  await expectFocusOn(page, 'Passed: 4 of 5');
  await expect(page.locator(':focus')).toHaveAccessibleDescription(/counts towards mastering/);
  expect(await findAxeViolations(page, { resultTypes: ['violations'] })).toEqual([]);

  const miss = answers.find(({ isCorrect }) => !isCorrect)!;
  const missLink = page.getByRole('link', { name: `Open question ${miss.number}` });
  await pressWithKeyboard(page, missLink);
  await expectQuestion(page, miss);
  await expect(page.locator(':focus')).toHaveAccessibleDescription(/Not quite\./);
  await pressWithKeyboard(page, link(page, 'Back to results'));
  await expect(missLink).toBeFocused();
});

test('an exam survives a reload, gives no feedback until the end, and compares each concept with the last attempt', async ({
  page,
  site,
}) => {
  await restoreSceneStudy(page, site.url, async (learner, course) => {
    await takeExamLastWeek(learner, course);
    // The exam would use up the default minutes, and leave no task to go on with.
    await learner.append({ kind: 'settingChanged', name: 'minutesPerDay', value: 30 });
  });
  await open(page, 'exam/');
  const answers = await startQuiz(page, 3);
  for (const answer of answers) {
    if (answer.number === answers.length / 2) {
      await page.reload();
      await waitForAppStart(page);
    }
    await expectQuestion(page, answer);
    await expect(page.locator('main :is([data-right], [data-answered=true], [data-missed])')).toHaveCount(0);
    await expect(page.getByRole('status').filter({ hasText: /Correct\.|Not quite\./ })).toHaveCount(0);
    await submitAnswer(page, answer);
  }
  for (const answer of await planExamCases(page, 0)) await submitCase(page, answer);
  await expectFocusOn(page, 'You got 17 of 20');
  await expect(page.locator(':focus')).toHaveAccessibleDescription(/^That’s 5 more than on 11 March\./);
  expect(await findAxeViolations(page, { resultTypes: ['violations'] })).toEqual([]);

  const [previous, latest] = (await readStoredRows(page, 'quiz')).toSorted((a, b) => a.startedAt - b.startedAt);
  for (const { id, name } of readShippedContent<TrackIndex>('track').keyConcepts.filter(({ hasQuiz }) => hasQuiz)) {
    const row = page.getByRole('row').filter({ has: page.getByRole('rowheader', { name, exact: true }) });
    const previousScore = previous!.answers.filter(({ keyConcept, isRight }) => keyConcept === id && isRight).length;
    await expect(row.getByRole('cell').first()).toHaveText(`${previousScore} of 2`);
    const conceptAnswers = answers.filter((_, index) => latest!.answers[index]?.keyConcept === id);
    await expect(row.getByRole('cell').nth(1)).toHaveAccessibleName(
      conceptAnswers.map(({ number, isCorrect }) => `Question ${number}: ${isCorrect ? 'correct' : 'wrong'}`).join(' '),
    );
  }

  const miss = answers.findLast(({ isCorrect }) => !isCorrect)!;
  const missLink = link(page, `Question ${miss.number}: wrong`);
  await missLink.tap();
  await expectQuestion(page, miss);
  await expect(page.locator(':focus')).toHaveAccessibleDescription(/Not quite\./);
  await page.goBack();
  await expect(missLink).toBeFocused();
  await expect(missLink).toBeInViewport();
  // The main button now goes on with the day, instead of back through the mistakes.
  await expect(page.locator('[data-primary]')).toHaveAttribute('href', /^\/review\//);
});

test('in the exam, a double tap on Submit never answers the next question, chooses in it or skips the result', async ({
  page,
}) => {
  await page.setViewportSize(LANDSCAPE);
  await open(page, 'exam/');
  // With a mistake to see, the result has its main link straight away, without waiting for the day's plan.
  const answers = await startQuiz(page, 1);
  const items = [...answers, ...(await planExamCases(page, 0))];
  const secondTapTargets = new Set<string | undefined>();
  for (const [index, answer] of items.entries()) {
    // In landscape the footer scrolls away, which puts an option under the finger. In portrait it's the next Submit.
    if (index === answers.length / 2) await resizeViewport(page, NARROW.width, NARROW.height);
    const next = items[index + 1];
    const expectNextPage = () => {
      if (!next) return expectFocusOn(page, '19 of 20');
      return 'number' in next ? expectQuestion(page, next) : expectDesign(page, next.item);
    };
    await ('number' in answer ? enterResponse(page, answer.item, answer.isCorrect) : pickCaseAnswer(page, answer));
    await doubleTap(submitButton(page), async (point) => {
      await expectNextPage();
      secondTapTargets.add(
        await page.evaluate(({ x, y }) => document.elementFromPoint(x, y)?.closest('a, button, label')?.tagName, point),
      );
    });
    await expectNextPage();
    await expect(page.locator('main :is(input:checked, [aria-pressed=true])')).toHaveCount(0);
  }
  expect([...secondTapTargets], 'the second taps have landed on every sort of control').toEqual(
    expect.arrayContaining(['LABEL', 'BUTTON', 'A']),
  );
});

for (const [name, path, study, title] of [
  ['a quiz’s', sceneQuizPath, failQuiz, 'Not passed: 2 of 5'],
  ['the exam’s', 'exam/', takeSecondExam, 'You got 16 of 20'],
] as const) {
  test(`${name} result fits a narrow phone and one in landscape, with its score and main button in view`, async ({
    page,
    site,
  }) => {
    await open(page, path + (await restoreSceneStudy(page, site.url, study)));
    await expectFocusOn(page, title);
    for (const { width, height } of [NARROW, LANDSCAPE]) {
      await resizeViewport(page, width, height);
      expect(await findHorizontalOverflow(page), `at ${width} px`).toEqual([]);
      await expect(page.getByRole('heading', { name: title })).toBeInViewport({ ratio: 1 });
      await expect(page.locator('[data-foot] [data-primary]')).toBeInViewport({ ratio: 1 });
    }
  });
}

/** Helpers for taking a concept's quiz or the exam. They read the drawn questions from the log. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { Item } from '#content/questions/item.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { listQuestionIds, type Attempt } from '#study/assessment/attempt.ts';
import { expectFocusOn } from './announcements.ts';
import { readCase, submitCase, type PlannedCase } from './case-taker.ts';
import { canBeMissed, enterResponse, pointer, type InputDevice } from './check-taker.ts';
import { readCheckBank, readCourseModules } from './course.ts';
import { readStoredRows } from './database.ts';

/** A drawn question, and whether the test will answer it correctly. */
export interface PlannedAnswer {
  readonly item: Item;
  /** The question's 1-based number. */
  readonly number: number;
  readonly isCorrect: boolean;
}

export const submitButton = (page: Page): Locator => page.getByRole('button', { name: /^Submit/ });

/** Starts an attempt from its start page, and plans its answers. */
export async function startQuiz(
  page: Page,
  missCount: number,
  device: InputDevice = pointer,
): Promise<readonly PlannedAnswer[]> {
  await device.press(page.getByRole('button', { name: /^(Start|New attempt)$/ }));
  return planOpenQuiz(page, missCount);
}

async function readOpenAttempt(page: Page): Promise<Attempt> {
  const findAttempt = async () => (await readStoredRows(page, 'quiz')).find(({ result }) => result === null);
  await expect.poll(findAttempt).toBeDefined();
  return (await findAttempt())!;
}

/**
 * Waits for an attempt to start, and plans to miss the first `missCount` questions that can be missed. `site` is the
 * folder of the page's build, unless that's this version.
 */
export async function planOpenQuiz(page: Page, missCount: number, site?: string): Promise<readonly PlannedAnswer[]> {
  const questionIds = listQuestionIds(await readOpenAttempt(page));
  const courseItems = readCourseModules().flatMap(({ id }) => readCheckBank(id, site).items);
  const items = questionIds.map((itemId) => courseItems.find(({ id }) => id === itemId)!);
  const missedItems = items.filter(canBeMissed).slice(0, missCount);
  expect(missedItems, 'the draw has enough questions that can be missed').toHaveLength(missCount);
  return items.map((item, index) => ({ item, number: index + 1, isCorrect: !missedItems.includes(item) }));
}

/** Plans to miss the first `missCount` cases of the open attempt. Only an exam has any. */
export async function planExamCases(page: Page, missCount: number): Promise<readonly PlannedCase[]> {
  const { cases = [] } = await readOpenAttempt(page);
  return cases.map((id, index) => ({ item: readCase(id), isCorrect: index >= missCount }));
}

/** Waits until the question has the focus, and a screen reader would announce its text and its number. */
export async function expectQuestion(page: Page, { item, number }: PlannedAnswer): Promise<void> {
  const heading = page.locator('main h1:focus');
  await expect(heading).toHaveAccessibleDescription(new RegExp(`Question ${number} of `));
  // A sentence with blanks is the heading's description, and its blanks are read out in their own way.
  if (item.kind !== 'cloze') await expectFocusOn(page, markupToPlainText(item.prompt));
}

export async function submitAnswer(page: Page, answer: PlannedAnswer, device: InputDevice = pointer): Promise<void> {
  await expectQuestion(page, answer);
  await enterResponse(page, answer.item, answer.isCorrect, device);
  await device.press(submitButton(page));
}

/** Takes a concept's quiz from its start page to its result. */
export async function takeQuiz(
  page: Page,
  missCount: number,
  device: InputDevice = pointer,
): Promise<readonly PlannedAnswer[]> {
  const answers = await startQuiz(page, missCount, device);
  await answerQuiz(page, answers, device);
  return answers;
}

/** Answers a concept's quiz up to its result, and checks that each verdict takes the focus. */
export async function answerQuiz(
  page: Page,
  answers: readonly PlannedAnswer[],
  device: InputDevice = pointer,
): Promise<void> {
  for (const answer of answers) {
    await submitAnswer(page, answer, device);
    await expectFocusOn(page, answer.isCorrect ? /^Correct\./ : /^Not quite\./);
    await device.press(page.getByRole('button', { name: answer === answers.at(-1) ? 'See results' : 'Next' }));
  }
  await expectFocusOn(page, `: ${answers.filter(({ isCorrect }) => isCorrect).length} of ${answers.length}`);
}

/** Takes the exam from its start page to its result. It also misses a case, which mustn't change the score. */
export async function takeExam(page: Page, missCount: number): Promise<void> {
  const answers = await startQuiz(page, missCount);
  const cases = await planExamCases(page, 1);
  for (const answer of answers) await submitAnswer(page, answer);
  for (const answer of cases) await submitCase(page, answer);
  await expectFocusOn(page, `You got ${answers.length - missCount} of ${answers.length}`);
}

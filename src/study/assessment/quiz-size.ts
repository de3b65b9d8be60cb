/** The sizes of a quiz and the exam. They're in their own file so that a list can use them without loading a draw. */
import { CASE_MINUTES } from './cases/case-record.ts';

export const ITEMS_PER_QUIZ = 5;
export const MIN_CORRECT_TO_PASS_QUIZ = 4;
export const QUIZ_MINUTES = 3;

export const canStillPassQuiz = (answers: readonly { readonly isRight: boolean }[]): boolean =>
  answers.filter(({ isRight }) => !isRight).length <= ITEMS_PER_QUIZ - MIN_CORRECT_TO_PASS_QUIZ;

export const EXAM_ITEMS_PER_CONCEPT = 2;
const MIN_QUIZZES_FOR_EXAM = 5;

/** The exam covers the key concepts that have a quiz. Returns 0 if the course has too few of them for an exam. */
export function countExamItems(keyConcepts: readonly { readonly hasQuiz?: boolean }[]): number {
  const quizCount = keyConcepts.filter(({ hasQuiz }) => hasQuiz).length;
  return quizCount < MIN_QUIZZES_FOR_EXAM ? 0 : quizCount * EXAM_ITEMS_PER_CONCEPT;
}

/** The exam ends with two cases, if the course has that many pairs. */
export const countExamCases = (designCount = 0): number => Math.min(2, Math.floor(designCount / 2));

export const estimateExamMinutes = (itemCount: number, caseCount: number): number =>
  Math.round((itemCount * QUIZ_MINUTES) / ITEMS_PER_QUIZ) + caseCount * CASE_MINUTES;

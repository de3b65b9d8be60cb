/** Keeps the cases' part of the `practice` row. */
import { withCaseAnswer } from '#study/assessment/cases/case-record.ts';
import { EXAM_TOPIC } from '#study/progress/course/quiz-history.ts';
import type { EventOf } from '#study/progress/log/event.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { PracticeRow } from './rows.ts';

/** An abandoned exam's answers are never released, so they need a cap. */
const MAX_HELD_ANSWERS = 20;

export const withStartedCase = (row: PracticeRow, start: EventOf<'caseStarted'>): PracticeRow => ({
  ...row,
  openCase: { attempt: start.attempt, case: start.case },
});

/** An answer in the exam is held until the exam is finished, because it would reveal its verdict. */
export function withAnsweredCase(row: PracticeRow, event: EventOf<'caseAnswered'>): PracticeRow {
  const { attempt, response, isRight } = event;
  const isInExam = event.topic === EXAM_TOPIC;
  const answer = { case: event.case, attempt, response, isRight, day: toStudyDay(event), isInExam };
  if (isInExam) return { ...row, heldExamCases: [...(row.heldExamCases ?? []), answer].slice(-MAX_HELD_ANSWERS) };
  // Another device may have answered the open case in an attempt of its own.
  const openCase = row.openCase?.case === event.case ? undefined : row.openCase;
  return { ...row, openCase, cases: withCaseAnswer(row.cases ?? [], answer) };
}

/** Counts the finished exam's answers, as of today. */
export function releaseExamCases(row: PracticeRow, finish: EventOf<'quizFinished'>): PracticeRow {
  if (!row.heldExamCases) return row;
  const cases = row.heldExamCases
    .filter(({ attempt }) => attempt === finish.attempt)
    .map((answer) => ({ ...answer, day: toStudyDay(finish) }))
    .reduce(withCaseAnswer, row.cases ?? []);
  return { ...row, cases, heldExamCases: row.heldExamCases.filter(({ attempt }) => attempt !== finish.attempt) };
}

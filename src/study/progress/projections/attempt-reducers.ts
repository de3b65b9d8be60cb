/** The rules that the rows of checks, quizzes and the exam share. */
import { isBetterScore } from '#study/assessment/attempt.ts';
import { isCaseAnswer } from '#study/assessment/cases/case-answer.ts';
import type { EventOf } from '#study/progress/log/event.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { selectFinishingAnswers, selectFirstAnswers, toAttemptAnswer } from './finishing-answers.ts';
import type { AttemptFinish, AttemptRow, LoggedAnswer } from './rows.ts';

export const createAttemptRow = (attempt: string): AttemptRow => ({
  attempt,
  items: [],
  answers: [],
  startedAt: 0,
  result: null,
  day: 0,
});

export function withStart<Row extends AttemptRow>(row: Row, start: EventOf<'checkStarted' | 'quizStarted'>): Row {
  return { ...row, items: start.items, startedAt: start.at, day: row.result ? row.day : toStudyDay(start) };
}

/** After a finish, an answer is only logged, in case its device finishes the attempt too. */
export function withAnswer<Row extends AttemptRow>(row: Row, answer: LoggedAnswer): Row {
  const logged = [...(row.logged ?? []), answer];
  return row.result ? { ...row, logged } : { ...row, logged, answers: selectFirstAnswers(logged).map(toAttemptAnswer) };
}

/** The best finish counts, or the first of equally good ones. The others are kept, because the learner has seen them. */
export function withFinish<Row extends AttemptRow>(row: Row, event: EventOf<'checkFinished' | 'quizFinished'>): Row {
  const { right, of, passed, at } = event;
  const { logged = [] } = row;
  const scoredAnswers = selectFinishingAnswers(
    logged.filter((answer) => !isCaseAnswer(answer)),
    event,
  );
  const finish: AttemptFinish = {
    answers: [...scoredAnswers, ...selectFirstAnswers(logged.filter(isCaseAnswer))].map(toAttemptAnswer),
    result: { right, of, passed, at },
    day: toStudyDay(event),
  };
  const { answers, result, day, otherFinishes = [] } = row;
  if (result === null) return { ...row, ...finish };
  return isBetterScore(finish.result, result)
    ? { ...row, ...finish, otherFinishes: [...otherFinishes, { answers, result, day }] }
    : { ...row, otherFinishes: [...otherFinishes, finish] };
}

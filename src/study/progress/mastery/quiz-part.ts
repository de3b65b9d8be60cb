import type { MasteryGoal } from '#content/compiled.ts';
import {
  EXAM_TOPIC,
  findBestFinish,
  findLatestResult,
  findTodaysResult,
  getConceptTopic,
} from '#study/progress/course/quiz-history.ts';
import type { QuizHistoryRow, QuizResult } from '#study/progress/projections/rows.ts';
import { isImpossibleDay } from '#study/scheduling/next-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

export interface QuizPart {
  readonly kind: 'quiz';
  readonly isStarted: boolean;
  /** Whether the latest quiz was passed. It stays true while a recheck is due. */
  readonly isDone: boolean;
  readonly result: QuizResult | undefined;
  /** Only a passed quiz has one. */
  readonly recheck: Recheck | undefined;
  /** If there is one, the quiz can't be taken again today. */
  readonly todaysResult: QuizResult | undefined;
}

export interface Recheck {
  readonly cause: 'age' | 'exam';
  readonly dueDay: StudyDay;
  readonly isDue: boolean;
}

export const DAYS_UNTIL_RECHECK = 30;

export function computeQuizPart(concept: MasteryGoal, history: QuizHistoryRow, today: StudyDay): QuizPart | undefined {
  if (!concept.hasQuiz) return undefined;
  const topic = getConceptTopic(concept.id);
  const result = findLatestResult(history, topic, today);
  return {
    kind: 'quiz',
    isStarted: result !== undefined,
    isDone: result?.passed === true,
    result,
    recheck: result?.passed ? computeRecheck(concept.id, result, history, today) : undefined,
    todaysResult: findTodaysResult(history, topic, today),
  };
}

/**
 * Returns the day that comes `days` after a logged day. If a wrong clock put that day in the future, the wait is over,
 * because it could otherwise last for years.
 */
export const endOfWait = (loggedDay: StudyDay, days: number, today: StudyDay): StudyDay =>
  isImpossibleDay(loggedDay, today) ? today : loggedDay + days;

/** A recheck is due 30 days after a pass, or the day after a later exam had a miss on the concept. */
function computeRecheck(conceptId: string, pass: QuizResult, { results }: QuizHistoryRow, today: StudyDay): Recheck {
  const exam = results
    .slice(results.indexOf(pass))
    .filter(({ topic, missedConcepts }) => topic === EXAM_TOPIC && missedConcepts.includes(conceptId))
    .find((result) => result === findBestFinish(results, result));
  const dayByAge = endOfWait(pass.day, DAYS_UNTIL_RECHECK, today);
  const dueDay = exam ? Math.min(dayByAge, endOfWait(exam.day, 1, today)) : dayByAge;
  return { cause: dueDay < dayByAge ? 'exam' : 'age', dueDay, isDue: dueDay <= today };
}

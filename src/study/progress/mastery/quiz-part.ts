import type { MasteryGoal } from '#content/compiled.ts';
import { findLatestResult, findTodaysResult, getConceptTopic } from '#study/progress/course/quiz-history.ts';
import type { QuizHistoryRow, QuizResult } from '#study/progress/projections/rows.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

export interface QuizPart {
  readonly kind: 'quiz';
  readonly isStarted: boolean;
  /** Whether the quiz has ever been passed. */
  readonly isDone: boolean;
  /** The latest pass, or else the latest result. */
  readonly result: QuizResult | undefined;
  /** If there is one, the quiz can't be taken again today. */
  readonly todaysResult: QuizResult | undefined;
}

export function computeQuizPart(concept: MasteryGoal, history: QuizHistoryRow, today: StudyDay): QuizPart | undefined {
  if (!concept.hasQuiz) return undefined;
  const topic = getConceptTopic(concept.id);
  const result = findLatestResult(history, topic, today);
  return {
    kind: 'quiz',
    isStarted: result !== undefined,
    isDone: result?.passed === true,
    result,
    todaysResult: findTodaysResult(history, topic, today),
  };
}

/**
 * Decides which results of quizzes and exams count. Their attempts are logged under a *topic*: one for each key concept,
 * one for the exam and one for the mixed quiz.
 */
import { isBetterScore } from '#study/assessment/attempt.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { QuizHistoryRow, QuizResult } from '#study/progress/projections/rows.ts';

export const EXAM_TOPIC = 'exam';
export const MIXED_TOPIC = 'mixed';
/** A case outside the exam has a topic too, but no place in the quizzes' history. */
export const CASE_TOPIC = 'case';
const CONCEPT_TOPIC_PREFIX = 'quiz-';

export const getConceptTopic = (conceptId: string): string => CONCEPT_TOPIC_PREFIX + conceptId;

export const isConceptTopic = (topic: string): boolean => topic.startsWith(CONCEPT_TOPIC_PREFIX);

export const emptyQuizHistory: QuizHistoryRow = { started: [], results: [] };

/** Lists a topic's results, oldest first. A quiz that can't be passed any more isn't one until its day is over. */
export const listResults = ({ results }: QuizHistoryRow, topic: string, today: StudyDay): readonly QuizResult[] =>
  results.filter((result) => result.topic === topic && !(result.isUnfinished && result.day === today));

/** Returns the topic's result that counts now. A passed quiz stays passed, so only another pass replaces its result. */
export function findLatestResult(history: QuizHistoryRow, topic: string, today: StudyDay): QuizResult | undefined {
  const results = listResults(history, topic, today);
  const passes = results.filter(({ passed }) => passed && isConceptTopic(topic));
  return findCountedResult(passes) ?? findCountedResult(results);
}

/** An exam never lapses, so its result doesn't depend on the day. */
export const findExamResult = ({ results }: QuizHistoryRow): QuizResult | undefined =>
  findCountedResult(results.filter(({ topic }) => topic === EXAM_TOPIC));

/** This can differ from the latest result, because the clock or the time zone may have gone back since. */
export const findTodaysResult = (history: QuizHistoryRow, topic: string, today: StudyDay): QuizResult | undefined =>
  findCountedResult(listResults(history, topic, today).filter(({ day }) => day === today));

/**
 * Whether a concept has had its one quiz of the day. A quiz belongs to the day on which it's finished. The other topics
 * have no limit.
 */
export const isTakenToday = (history: QuizHistoryRow, topic: string, today: StudyDay): boolean =>
  isConceptTopic(topic) && findTodaysResult(history, topic, today) !== undefined;

/** Counts the answers in the topic's latest attempt, if it's unfinished and can be continued today. */
export function countOpenAnswers(history: QuizHistoryRow, topic: string, today: StudyDay): number {
  const attempt = history.started.find((entry) => entry.topic === topic)?.attempt;
  const isOver = listResults(history, topic, today).some((result) => result.attempt === attempt);
  return isOver ? 0 : (history.openAnswers ?? []).filter((answer) => answer.attempt === attempt).length;
}

/**
 * Picks from one topic's results, which must be oldest first. The latest counts, except that an attempt has its best
 * finish's result, and a concept has its day's best result.
 */
export function findCountedResult(results: readonly QuizResult[]): QuizResult | undefined {
  const bestFinishes = results.filter((result) => result === findBestFinish(results, result));
  const latest = bestFinishes.at(-1);
  return findBest(bestFinishes.filter(({ topic, day }) => isConceptTopic(topic) && day === latest?.day)) ?? latest;
}

/** Returns the best result of the attempt that `result` belongs to. */
export const findBestFinish = (results: readonly QuizResult[], result: QuizResult): QuizResult =>
  findBest(results.filter(({ attempt }) => attempt === result.attempt)) ?? result;

/** The first of equally good results wins. */
const findBest = (results: readonly QuizResult[]): QuizResult | undefined =>
  results.find((result) => !results.some((other) => isBetterScore(other, result)));

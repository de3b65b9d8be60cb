/** The rows for quizzes and exams. */
import { ITEMS_PER_QUIZ, canStillPassQuiz } from '#study/assessment/quiz-size.ts';
import { toCaseAttemptAnswer } from '#study/progress/course/case-attempts.ts';
import { MIXED_TOPIC, emptyQuizHistory, isConceptTopic } from '#study/progress/course/quiz-history.ts';
import type { EventOf } from '#study/progress/log/event.ts';
import { toStudyDay, type Instant } from '#study/scheduling/study-day.ts';
import { createAttemptRow, withAnswer, withFinish, withStart } from './attempt-reducers.ts';
import type { Projection } from './projection.ts';
import type { QuizHistoryRow, QuizResult } from './rows.ts';

/** The mixed quiz can be taken many times a day, and no screen lists its results, so the oldest are dropped. */
const MAX_MIXED_RESULTS = 20;
/** An attempt that lapses or is left for a new one is never finished, so its answers need a cap. */
const MAX_OPEN_ANSWERS = 200;

export const quizProjection: Projection<'quiz'> = {
  initial: createAttemptRow,
  on: {
    quizStarted: (row, { cases, ...start }) =>
      cases ? { ...withStart(row, start), items: [...start.items, ...cases], cases } : withStart(row, start),
    quizAnswered: (row, { device, card, item, objective, keyConcept, response, isRight, score }) => {
      const answer = { item, objective, ...(keyConcept !== undefined && { keyConcept }), response, isRight, score };
      return withAnswer(row, { ...answer, confidence: null, device, card });
    },
    caseAnswered: (row, event) => withAnswer(row, { ...toCaseAttemptAnswer(event), device: event.device }),
    quizFinished: withFinish,
  },
};

/** Records the attempts in log order, because their timestamps come from clocks that may be wrong. */
export const quizHistoryProjection: Projection<'quizHistory'> = {
  initial: () => emptyQuizHistory,
  on: {
    quizStarted: (row, { topic, attempt }) => ({
      ...row,
      started: [...row.started.filter((entry) => entry.topic !== topic), { topic, attempt }],
    }),
    quizAnswered: withOpenAnswer,
    caseAnswered: (row, event) => withOpenAnswer(row, { ...event, item: event.case }),
    quizFinished: (row, finish) => {
      const { topic, attempt, right, of, passed, missedConcepts, isEarly } = finish;
      const openAnswers = (row.openAnswers ?? []).filter((answer) => answer.attempt !== attempt);
      const result = { topic, attempt, right, of, passed, missedConcepts, day: toStudyDay(finish) };
      return withResult({ ...row, openAnswers }, isEarly ? { ...result, isEarly } : result);
    },
  },
};

type OpenAnswer = Instant & Pick<EventOf<'quizAnswered'>, 'topic' | 'attempt' | 'item' | 'isRight' | 'keyConcept'>;

/** Once a concept's quiz can't be passed, each answer records the fail that will count if the learner stops there. */
function withOpenAnswer(row: QuizHistoryRow, event: OpenAnswer): QuizHistoryRow {
  const { topic, attempt, item, isRight } = event;
  const { results, openAnswers = [] } = row;
  const isFinished = results.some((result) => result.attempt === attempt && !result.isUnfinished);
  const earlierAnswers = openAnswers.filter((answer) => answer.attempt === attempt);
  if (isFinished || earlierAnswers.some((answer) => answer.item === item)) return row;
  const answer = { attempt, item, isRight };
  const updatedRow = { ...row, openAnswers: [...openAnswers, answer].slice(-MAX_OPEN_ANSWERS) };
  const answers = [...earlierAnswers, answer];
  if (!isConceptTopic(topic) || canStillPassQuiz(answers)) return updatedRow;
  const score = { right: answers.filter((given) => given.isRight).length, of: ITEMS_PER_QUIZ, passed: false };
  const missedConcepts = event.keyConcept === undefined ? [] : [event.keyConcept];
  const day = toStudyDay(event);
  return withResult(updatedRow, { topic, attempt, ...score, missedConcepts, day, isUnfinished: true });
}

/** Adds a result, in place of the attempt's unfinished one. */
function withResult(row: QuizHistoryRow, result: QuizResult): QuizHistoryRow {
  const droppedResult =
    result.topic === MIXED_TOPIC && row.results.filter(({ topic }) => topic === MIXED_TOPIC).at(-MAX_MIXED_RESULTS);
  const keptResults = row.results.filter(
    (kept) => kept !== droppedResult && !(kept.isUnfinished && kept.attempt === result.attempt),
  );
  return { ...row, results: [...keptResults, result] };
}

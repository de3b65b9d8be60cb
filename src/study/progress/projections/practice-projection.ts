import { toStudyDay } from '#study/scheduling/study-day.ts';
import { EXAM_TOPIC } from '#study/progress/course/quiz-history.ts';
import type { EventOf } from '#study/progress/log/event.ts';
import { releaseExamCases, withAnsweredCase, withStartedCase } from './case-reducers.ts';
import type { Projection } from './projection.ts';
import type { MissedQuestion, PracticeRow } from './rows.ts';

/** The course has fewer written questions than this, but drills are generated without limit, so the row needs a cap. */
const MAX_MISSED_QUESTIONS = 500;
/** An abandoned exam's misses are never released, so they need a cap too. */
const MAX_HELD_EXAM_MISSES = 100;
/** A drill's next level depends on this many recent answers. */
const MAX_ANSWERS_PER_FAMILY = 2;

/** Tracks the learner's missed questions, cases, postponed practice and latest drill answers. */
export const practiceProjection: Projection<'practice'> = {
  initial: () => ({ missed: [], drills: [] }),
  on: {
    checkAnswered: (row, event) => withAnswer(row, event),
    quizAnswered: withQuizAnswer,
    quizFinished: (row, finish) => releaseExamCases(releaseExamMisses(row, finish), finish),
    caseStarted: withStartedCase,
    caseAnswered: withAnsweredCase,
    questionAnswered: (row, event) => withAnswer(row, event),
    practicePostponed: (row, event) => {
      const others = (row.postponed ?? []).filter(({ topic }) => topic !== event.topic);
      return { ...row, postponed: [...others, { topic: event.topic, day: toStudyDay(event) }] };
    },
    drillAnswered: (row, { family, level, isRight }) => {
      const familyAnswers = [...row.drills.filter((answer) => answer.family === family), { family, level, isRight }];
      const otherAnswers = row.drills.filter((answer) => answer.family !== family);
      return { ...row, drills: [...otherAnswers, ...familyAnswers.slice(-MAX_ANSWERS_PER_FAMILY)] };
    },
  },
};

/**
 * Adds a missed question to the list, or removes one that's answered correctly. A correct answer on the day of the miss
 * doesn't remove it, because the learner has only just read the solution.
 */
function withAnswer(
  row: PracticeRow,
  event: EventOf<'checkAnswered' | 'quizAnswered' | 'questionAnswered'>,
  origin: Pick<MissedQuestion, 'section'> = {},
): PracticeRow {
  const { item, module, card, isRight } = event;
  const day = toStudyDay(event);
  const remainingMisses = row.missed.filter((miss) => miss.item !== item || (isRight && miss.day === day));
  return {
    ...row,
    missed: isRight
      ? remainingMisses
      : [...remainingMisses, { item, module, card, day, ...origin }].slice(-MAX_MISSED_QUESTIONS),
  };
}

/**
 * A quiz's miss waits for its section, unless the question was already coming back without waiting. The exam's is held
 * until the exam is finished, because asking it sooner would reveal that it was wrong.
 */
function withQuizAnswer(row: PracticeRow, event: EventOf<'quizAnswered'>): PracticeRow {
  const { topic, attempt, item, module, card, section, isRight } = event;
  if (topic === EXAM_TOPIC && !isRight) {
    const heldMisses = [...(row.heldExamMisses ?? []), { attempt, item, module, card, section }];
    return { ...row, heldExamMisses: heldMisses.slice(-MAX_HELD_EXAM_MISSES) };
  }
  const isAlreadyDue = row.missed.some((miss) => miss.item === item && miss.section === undefined);
  return withAnswer(row, event, isAlreadyDue ? {} : { section });
}

/** Adds the finished exam's misses to the list, as of today. A question that's already there keeps its place. */
function releaseExamMisses(row: PracticeRow, finish: EventOf<'quizFinished'>): PracticeRow {
  if (!row.heldExamMisses) return row;
  const missed = [...row.missed];
  for (const { attempt, ...miss } of row.heldExamMisses) {
    if (attempt !== finish.attempt || missed.some(({ item }) => item === miss.item)) continue;
    missed.push({ ...miss, day: toStudyDay(finish) });
  }
  const heldExamMisses = row.heldExamMisses.filter(({ attempt }) => attempt !== finish.attempt);
  return { ...row, missed: missed.slice(-MAX_MISSED_QUESTIONS), heldExamMisses };
}

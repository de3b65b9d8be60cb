/**
 * Lists the practice: failed checks, each concept's quiz and puzzle, the cases and the exam. The list is the one from
 * the start of the day, so that nothing the learner does today can add to it and reopen a finished day.
 */
import type { MasteryGoal, MasteryPuzzle, ModuleSummary } from '#content/compiled.ts';
import type { CaseMetadata } from '#content/questions/case.ts';
import { CASE_MINUTES, findCaseRecord, isPairWaiting, isWaitingToReturn } from '#study/assessment/cases/case-record.ts';
import type { Score } from '#study/assessment/attempt.ts';
import { CHECK_MINUTES } from '#study/assessment/check-size.ts';
import { QUIZ_MINUTES, countExamCases, countExamItems, estimateExamMinutes } from '#study/assessment/quiz-size.ts';
import { findPendingCheckStep } from '#study/progress/course/next-step.ts';
import { findSolvedDay } from '#study/progress/course/puzzle-progress.ts';
import {
  EXAM_TOPIC,
  countOpenAnswers,
  getConceptTopic,
  isTakenToday,
  listResults,
} from '#study/progress/course/quiz-history.ts';
import { findSectionDoneDay } from '#study/progress/course/section-done-day.ts';
import { PUZZLE_MINUTES } from '#study/progress/mastery/puzzle-part.ts';
import { computeQuizPart, type QuizPart } from '#study/progress/mastery/quiz-part.ts';
import type { QuizResult } from '#study/progress/projections/rows.ts';
import { isImpossibleDay } from '#study/scheduling/next-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { Collection } from './collection.ts';
import { computeDeadline } from './deadline.ts';
import { listStudiedDays } from './recent-days.ts';
import { isRetakeUrgent } from './retake.ts';

/** A quiz's `part` is the quiz as it stood this morning. */
export type Practice = {
  /** Identifies the entry in the log when it's put off. */
  readonly topic: string;
  readonly minutes: number;
  readonly concept: MasteryGoal | null;
  /** The IDs of the sections that have to be done first. */
  readonly lesson: readonly string[];
  /** It's `Infinity` until the lesson is done. */
  readonly dueDay: StudyDay;
  readonly isFinishedToday: boolean;
  /** The number of answers in an unfinished attempt. */
  readonly answered: number;
} & (
  | { readonly kind: 'check'; readonly module: string; readonly lastScore: Score }
  | { readonly kind: 'quiz'; readonly concept: MasteryGoal; readonly part: QuizPart }
  | { readonly kind: 'puzzle'; readonly concept: MasteryGoal; readonly puzzle: MasteryPuzzle }
  | { readonly kind: 'case'; readonly isReturn: boolean }
  | { readonly kind: 'exam'; readonly itemCount: number; readonly caseCount: number }
);

interface PracticeRules {
  readonly listEntries: (collection: Collection) => readonly (Practice | undefined)[];
  /** Lists the days on which the learner did this kind, which decide whether practice or a lesson is next. */
  readonly listDays: (collection: Collection) => readonly StudyDay[];
  /** Its place in the queue. With its lesson's place, a retake doesn't wait behind later concepts' practice. */
  readonly place: 'first' | 'lesson' | 'dueDay';
  readonly isNeededForDeadline: boolean;
  /** Whether a day has at most two of it, and the next day gives its turns to the lessons. */
  readonly isRationed: boolean;
  /** Whether Today offers the next entry when it isn't a task. Puzzles and checks have offers of their own. */
  readonly isOffered: boolean;
}

/** To add a kind, see docs/how-to/add-a-kind-of-practice.md. */
export const practiceRules: Readonly<Record<Practice['kind'], PracticeRules>> = {
  check: {
    listEntries: (collection) => collection.studyRows.modules.map((module) => findRetake(module, collection)),
    // The days' rows count every check as a lesson, so both sides have had a turn.
    listDays: ({ studyRows: { checks } }) => {
      const finished = checks.filter(({ result }) => result);
      return finished.flatMap((row) => (row === finished.find(({ module }) => module === row.module) ? [] : row.day));
    },
    place: 'first',
    isNeededForDeadline: true,
    isRationed: false,
    isOffered: false,
  },
  quiz: {
    listEntries: (collection) => collection.deck.masteryGoals.map((concept) => findQuiz(concept, collection)),
    // The mixed quiz is never planned, but it counts as a turn.
    listDays: ({ studyRows }) =>
      studyRows.quizHistory.results.flatMap(({ topic, day }) => (topic === EXAM_TOPIC ? [] : day)),
    place: 'lesson',
    isNeededForDeadline: true,
    isRationed: false,
    isOffered: true,
  },
  puzzle: {
    listEntries: (collection) => collection.deck.masteryGoals.map((concept) => findPuzzle(concept, collection)),
    listDays: ({ deck, studyRows }) =>
      deck.masteryGoals.flatMap(({ puzzles }) =>
        puzzles.flatMap((item) => findSolvedDay(item, studyRows.puzzles) ?? []),
      ),
    place: 'dueDay',
    isNeededForDeadline: true,
    isRationed: false,
    isOffered: false,
  },
  case: {
    listEntries: (collection) => collection.deck.cases.map((item) => findCaseEntry(item, collection)),
    listDays: ({ studyRows }) =>
      (studyRows.practice?.cases ?? []).flatMap(({ first, latest }) => [first.day, latest.day]),
    place: 'dueDay',
    isNeededForDeadline: false,
    isRationed: true,
    isOffered: true,
  },
  exam: {
    listEntries: (collection) => [findExam(collection)],
    listDays: listExamDays,
    place: 'dueDay',
    isNeededForDeadline: true,
    isRationed: false,
    isOffered: true,
  },
};

/**
 * Returns every entry, due or not, longest wait first. Putting an entry off sends it behind everything that's due the
 * next day, and behind the entries that were put off before it.
 */
export function listPractice(collection: Collection): readonly Practice[] {
  const { deck, studyRows, today } = collection;
  const postponed = (studyRows.practice?.postponed ?? []).filter(({ day }) => day !== today);
  const getQueuePosition = ({ kind, topic, lesson, dueDay }: Practice): number => {
    const index = postponed.findIndex((entry) => entry.topic === topic && entry.day >= dueDay);
    const day = postponed[index]?.day;
    if (day !== undefined) return Math.min(day, today) + 1 + (index + 1) / (postponed.length + 1);
    return { first: -1, lesson: findDayAfter(lesson, collection), dueDay }[practiceRules[kind].place];
  };
  const getCoursePosition = ({ concept }: Practice): number =>
    concept ? deck.masteryGoals.indexOf(concept) : Infinity;
  return Object.values(practiceRules)
    .flatMap(({ listEntries }) => listEntries(collection))
    .filter((entry) => entry !== undefined)
    .sort((a, b) => getQueuePosition(a) - getQueuePosition(b) || getCoursePosition(a) - getCoursePosition(b) || 0);
}

/** Returns the day after the last of these sections was done, or `Infinity` if one isn't done or there are none. */
export function findDayAfter(lesson: readonly string[], { studyRows, today }: Collection): StudyDay {
  const lastDay = Math.max(...lesson.map((section) => findSectionDoneDay(studyRows, section) ?? Infinity));
  if (!Number.isFinite(lastDay)) return Infinity;
  // If a wrong clock put the lesson in the future, the wait could otherwise last for years.
  return isImpossibleDay(lastDay, today) ? 0 : lastDay + 1;
}

/** If a wrong clock put the logged day in the future, the wait for the next one is over. */
const getNextDay = (loggedDay: StudyDay, today: StudyDay): StudyDay =>
  isImpossibleDay(loggedDay, today) ? today : loggedDay + 1;

export const listCoreSectionIds = ({ studyRows }: Collection): readonly string[] =>
  studyRows.modules.flatMap(({ sections }) => sections.map(({ id }) => id));

/** Returns the ID of the module that an entry belongs to, if it has one. */
export const getPracticeModule = (practice: Practice): string | undefined =>
  'module' in practice ? practice.module : practice.concept?.module;

/**
 * Once its module's sections are done, a failed check is due from the second study day after it, so that a review can
 * go over the mistakes first.
 */
function findRetake(module: ModuleSummary, collection: Collection): Practice | undefined {
  const { studyRows, today } = collection;
  const attempts = studyRows.checks.filter((row) => row.module === module.id && row.result);
  const earlier = attempts.filter(({ day }) => day !== today);
  const failure = earlier.at(-1);
  if (!failure?.result || module.checkItemCount === 0 || earlier.some(({ result }) => result?.passed)) return undefined;
  const canWait = !isImpossibleDay(failure.day, today) && !isRetakeUrgent(module, computeDeadline(collection));
  const laterVisits = listStudiedDays(studyRows.days, today).flatMap(({ day }) => (day > failure.day ? day : []));
  const lesson = module.sections.map(({ id }) => id);
  const step = findPendingCheckStep(module, studyRows);
  return {
    kind: 'check',
    module: module.id,
    lastScore: failure.result,
    topic: `check-${module.id}`,
    minutes: CHECK_MINUTES,
    concept: null,
    lesson,
    dueDay: Math.max(findDayAfter(lesson, collection), canWait ? Math.min(today, ...laterVisits) + 1 : today),
    isFinishedToday: attempts.length > earlier.length,
    answered: step?.openAttempt?.answers.length ?? 0,
  };
}

/** After its lesson, a quiz is due until it's passed. A failed one waits for the next day. */
function findQuiz(concept: MasteryGoal, collection: Collection): Practice | undefined {
  const { studyRows, today } = collection;
  const { quizHistory } = studyRows;
  const earlierResults = quizHistory.results.filter(({ day }) => day !== today);
  const part = computeQuizPart(concept, { ...quizHistory, results: earlierResults }, today);
  if (!part || part.isDone) return undefined;
  const { lesson } = concept;
  const retakeDay = part.result ? getNextDay(part.result.day, today) : 0;
  const dueDay = Math.max(findDayAfter(lesson, collection), retakeDay);
  const topic = getConceptTopic(concept.id);
  const isFinishedToday = isTakenToday(quizHistory, topic, today);
  const answered = countOpenAnswers(quizHistory, topic, today);
  return { kind: 'quiz', concept, part, answered, topic, minutes: QUIZ_MINUTES, lesson, dueDay, isFinishedToday };
}

/** After its lesson, a puzzle is due until one of the concept's core puzzles is solved. */
function findPuzzle(concept: MasteryGoal, collection: Collection): Practice | undefined {
  const { studyRows, today } = collection;
  const solvedDays = concept.puzzles.map((puzzle) => findSolvedDay(puzzle, studyRows.puzzles));
  const puzzle = concept.puzzles[Math.max(0, solvedDays.indexOf(today))];
  if (!puzzle || solvedDays.some((day) => day !== undefined && day !== today)) return undefined;
  const { lesson } = concept;
  const dueDay = findDayAfter(lesson, collection);
  const common = { topic: `puzzle-${concept.id}`, minutes: PUZZLE_MINUTES, concept, lesson, dueDay, answered: 0 };
  return { ...common, kind: 'puzzle', puzzle, isFinishedToday: solvedDays.includes(today) };
}

/**
 * After its lesson, a pair is due until either design is answered, and a missed design is due again the next day. Any
 * case that's answered today is listed as finished, so that it counts towards the day's minutes.
 */
function findCaseEntry(item: CaseMetadata, collection: Collection): Practice | undefined {
  const { studyRows, today } = collection;
  const records = studyRows.practice?.cases ?? [];
  const record = findCaseRecord(records, item.id);
  const { id, lesson, twin } = item;
  const common = { topic: `case-${id}`, minutes: CASE_MINUTES, concept: null, lesson, answered: 0 };
  const entry = { ...common, kind: 'case', isFinishedToday: false } as const;
  if (!record) {
    // Comparing the IDs lists each pair only once.
    const isListed = id < twin.id && isPairWaiting(item, records);
    return isListed ? { ...entry, isReturn: false, dueDay: findDayAfter(lesson, collection) } : undefined;
  }
  const { day, isInExam } = record.latest;
  const dueDay = getNextDay(day, today);
  if (day === today && !isInExam) return { ...entry, isReturn: false, dueDay, isFinishedToday: true };
  return isWaitingToReturn(record) ? { ...entry, isReturn: true, dueDay } : undefined;
}

/** The exam is due from the day after the course's last section, until there's been one that wasn't an early try. */
export function findExam(collection: Collection): Practice | undefined {
  const { deck, studyRows, today } = collection;
  const itemCount = countExamItems(deck.masteryGoals);
  const lesson = listCoreSectionIds(collection);
  const dueDay = findDayAfter(lesson, collection);
  const results = listResults(studyRows.quizHistory, EXAM_TOPIC, today);
  const isFinishedToday = results.some(({ day }) => day === today);
  const wasTaken = results.some((result) => !isEarlyExam(result, dueDay));
  if (itemCount === 0 || (wasTaken && !isFinishedToday)) return undefined;
  const caseCount = countExamCases(deck.cases.length);
  const minutes = estimateExamMinutes(itemCount, caseCount);
  const answered = countOpenAnswers(studyRows.quizHistory, EXAM_TOPIC, today);
  const common = { topic: EXAM_TOPIC, minutes, concept: null, lesson, dueDay, answered };
  return { ...common, kind: 'exam', itemCount, caseCount, isFinishedToday };
}

function listExamDays({ studyRows }: Collection): readonly StudyDay[] {
  return studyRows.quizHistory.results.filter(({ topic }) => topic === EXAM_TOPIC).map(({ day }) => day);
}

/** On the day of the last section, only the exam's own record says which of the two came first. */
export const isEarlyExam = ({ day, isEarly = false }: QuizResult, dueDay: StudyDay): boolean =>
  day === dueDay - 1 ? isEarly : day < dueDay;

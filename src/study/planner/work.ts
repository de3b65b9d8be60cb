/**
 * Lists the day's *work*: the lessons and practice that share its minutes with the review. A lesson here is a step of
 * the course, so a section or a check. Each piece counts as its estimate, however long it really takes.
 */
import type { SectionSummary } from '#content/compiled.ts';
import { ITEMS_PER_CHECK } from '#study/assessment/check-size.ts';
import { type FinishedStep, listStepsFinishedOn } from '#study/progress/course/finished-steps.ts';
import type { CourseStep } from '#study/progress/course/next-step.ts';
import { findSolvedDay } from '#study/progress/course/puzzle-progress.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, memoisePerCollection } from './collection.ts';
import { computeDeadline, type Deadline, listNextSteps } from './deadline.ts';
import { listPractice, type Practice } from './practice-queue.ts';
import { getLastVisit } from './recent-days.ts';
import { isFailedToday } from './retake.ts';

export type Lesson<Step = CourseStep> = { readonly kind: 'lesson'; readonly step: Step; readonly minutes: number };
export type Work = Lesson | Practice;

export interface DayWork {
  readonly deadline: Deadline | null;
  /** Every step that's left in the course, in order. */
  readonly steps: readonly CourseStep[];
  /** The steps that today could ask for. */
  readonly lessons: readonly Lesson[];
  readonly finishedLessons: readonly Lesson<FinishedStep>[];
  /** What's due, in order. There's none once the learner has put practice off for the day. */
  readonly practice: readonly Practice[];
  /** What the learner has finished or put off today. */
  readonly handledPractice: readonly Practice[];
  readonly isPracticeNext: boolean;
  /** The last day before today on which a case was answered, or 0. */
  readonly caseDay: StudyDay;
  /** Whether neither today nor the last visit has had any work. */
  readonly isWorkOverdue: boolean;
}

const QUESTIONS_PER_MINUTE = 2;

export const getDayWork = memoisePerCollection((collection): DayWork => {
  const { studyRows, ownCardIds, today } = collection;
  const deadline = computeDeadline(collection);
  const steps = listNextSteps(studyRows, deadline);
  const isCourseAnOffer = ownCardIds.length > 0 && !deadline && !hasStartedCourse(collection);
  const lessons = isCourseAnOffer ? [] : steps.filter((step) => !isFailedToday(step, studyRows, today)).map(toLesson);
  const finishedLessons = listStepsFinishedOn(today, studyRows).map(toLesson);

  const postponed = (studyRows.practice?.postponed ?? []).filter(({ day }) => day === today);
  const isHandled = ({ topic, isFinishedToday }: Practice): boolean =>
    isFinishedToday || postponed.some((entry) => entry.topic === topic);
  const allPractice = listPractice(collection);
  const handledPractice = allPractice.filter(isHandled);

  const { lessonDay, practiceDay, caseDay } = findLastWorkDays(collection);
  const waiting = selectDuePractice(allPractice, today, deadline).filter((entry) => !isHandled(entry));
  const lessonLead = finishedLessons.length - handledPractice.length;
  const hasWorkedToday = finishedLessons.length + handledPractice.length > 0;
  return {
    deadline,
    steps,
    lessons,
    finishedLessons,
    practice: postponed.length > 0 ? [] : yieldToLessons(waiting, lessons, today - caseDay),
    handledPractice,
    isPracticeNext: lessonLead === 0 ? practiceDay < lessonDay : lessonLead > 0,
    caseDay,
    isWorkOverdue: !hasWorkedToday && Math.max(lessonDay, practiceDay) < getLastVisit(studyRows.days, today),
  };
});

/** Keeps the longest wait first, except that what a deadline needs goes ahead. No deadline needs a case. */
export function selectDuePractice(
  practice: readonly Practice[],
  day: StudyDay,
  deadline: Deadline | null,
): readonly Practice[] {
  const isAhead = (entry: Practice): boolean => {
    if (!deadline || entry.kind === 'case') return false;
    return !deadline.module || (entry.kind !== 'exam' && entry.concept.module === deadline.module.id);
  };
  return practice.filter(({ dueDay }) => dueDay <= day).sort((a, b) => Number(isAhead(b)) - Number(isAhead(a)));
}

/**
 * On the day after a case, the queue stops at the next case, and the lessons get its turns. Otherwise there would be
 * practice for every turn, and the course would take several days longer.
 */
export function yieldToLessons(
  queue: readonly Practice[],
  lessons: readonly Lesson[],
  daysSinceCase: number,
): readonly Practice[] {
  const caseIndex = queue.findIndex(({ kind }) => kind === 'case');
  return daysSinceCase === 1 && lessons.length > 0 && caseIndex >= 0 ? queue.slice(0, caseIndex) : queue;
}

type TimedStep = { readonly kind: 'check' } | { readonly kind: 'section'; readonly section: SectionSummary };

/** A step counts in full on the day that it's finished, so that the plan doesn't change while it's under way. */
export function toLesson<Step extends TimedStep>(step: Step): Lesson<Step> {
  const minutes = step.kind === 'section' ? step.section.minutes : ITEMS_PER_CHECK / QUESTIONS_PER_MINUTE;
  return { kind: 'lesson', step, minutes };
}

/** Estimates the time needed to finish a step, in whole minutes. */
export function estimateStepMinutes(step: CourseStep): number {
  if (step.kind === 'check') {
    return Math.max(1, Math.ceil((ITEMS_PER_CHECK - (step.openAttempt?.answers.length ?? 0)) / QUESTIONS_PER_MINUTE));
  }
  const { minutes, steps: lessonStepCount } = step.section;
  // Subtract the part that's already done: `step.at` lesson steps. The cards at the end of the section count as one
  // more lesson step.
  return minutes - Math.floor((minutes * (step.at ?? 0)) / (lessonStepCount + 1));
}

/** Today's work doesn't count, because accepting an offer to start the course would then reopen a finished day. */
function hasStartedCourse({ studyRows: { days, sections, begun, openAttempts }, today }: Collection): boolean {
  return [
    ...days.filter((row) => row.sectionsRead + row.checksFinished > 0).map(({ day }) => day),
    ...sections.filter(({ section }) => begun.has(section)).map(({ firstDay = today }) => firstDay),
    ...Array.from(openAttempts.values(), ({ day }) => day),
  ].some((day) => day < today);
}

type LastWorkDays = Record<'lessonDay' | 'practiceDay' | 'caseDay', StudyDay>;

/** Finds the last days before today that had a lesson, any practice and a case. Each is 0 if there was none. */
function findLastWorkDays({ deck, studyRows, today }: Collection): LastWorkDays {
  const { days, quizHistory, practice, puzzles } = studyRows;
  const findLast = (list: readonly StudyDay[]): StudyDay => Math.max(0, ...list.filter((day) => day < today));
  const corePuzzles = deck.masteryGoals.flatMap((concept) => concept.puzzles);
  const caseDay = findLast((practice?.cases ?? []).flatMap(({ first, latest }) => [first.day, latest.day]));
  return {
    caseDay,
    lessonDay: findLast(days.filter((row) => row.sectionsRead + row.checksFinished > 0).map(({ day }) => day)),
    practiceDay: findLast([
      ...[...quizHistory.results, ...(practice?.postponed ?? [])].map(({ day }) => day),
      caseDay,
      ...corePuzzles.flatMap((puzzle) => findSolvedDay(puzzle, puzzles) ?? []),
    ]),
  };
}

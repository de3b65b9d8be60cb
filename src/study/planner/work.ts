/**
 * Lists the day's *work*: the lessons and practice that share its minutes with the review. A lesson here is a step of
 * the course, so a section or a check. Each piece counts as its estimate, however long it really takes.
 */
import type { SectionSummary } from '#content/compiled.ts';
import { ITEMS_PER_CHECK } from '#study/assessment/check-size.ts';
import { type FinishedStep, listStepsFinishedOn } from '#study/progress/course/finished-steps.ts';
import type { CourseStep } from '#study/progress/course/next-step.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, memoisePerCollection } from './collection.ts';
import { computeDeadline, type Deadline, listNextSteps } from './deadline.ts';
import { listPractice, type Practice, practiceRules } from './practice-queue.ts';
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
  /** The last day before today that had rationed practice, or 0. */
  readonly rationedDay: StudyDay;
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

  const { lessonDay, practiceDay, rationedDay } = findLastWorkDays(collection);
  const waiting = selectDuePractice(allPractice, today, deadline).filter((entry) => !isHandled(entry));
  const lessonLead = finishedLessons.length - handledPractice.length;
  const hasWorkedToday = finishedLessons.length + handledPractice.length > 0;
  return {
    deadline,
    steps,
    lessons,
    finishedLessons,
    practice: postponed.length > 0 ? [] : yieldToLessons(waiting, lessons, today - rationedDay),
    handledPractice,
    isPracticeNext: lessonLead === 0 ? practiceDay < lessonDay : lessonLead > 0,
    rationedDay,
    isWorkOverdue: !hasWorkedToday && Math.max(lessonDay, practiceDay) < getLastVisit(studyRows.days, today),
  };
});

/** Keeps the longest wait first, except that what a deadline needs goes ahead. */
export function selectDuePractice(
  practice: readonly Practice[],
  day: StudyDay,
  deadline: Deadline | null,
): readonly Practice[] {
  const isAhead = (entry: Practice): boolean => deadline !== null && isNeededFor(deadline, entry);
  return practice.filter(({ dueDay }) => dueDay <= day).sort((a, b) => Number(isAhead(b)) - Number(isAhead(a)));
}

/** One module's deadline only needs the practice for that module's concepts. */
export const isNeededFor = ({ module }: Deadline, { kind, concept }: Practice): boolean =>
  practiceRules[kind].isNeededForDeadline && (!module || module.id === concept?.module);

/**
 * On the day after rationed practice, the queue stops at the next such entry, and the lessons get its turns. Otherwise
 * there would be practice for every turn, and the course would take several days longer.
 */
export function yieldToLessons(
  queue: readonly Practice[],
  lessons: readonly Lesson[],
  daysSinceRationed: number,
): readonly Practice[] {
  const index = queue.findIndex(({ kind }) => practiceRules[kind].isRationed);
  return daysSinceRationed === 1 && lessons.length > 0 && index >= 0 ? queue.slice(0, index) : queue;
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

/** Finds the last days before today that had a lesson, any practice and rationed practice, or 0 if there was none. */
function findLastWorkDays(collection: Collection): Record<'lessonDay' | 'practiceDay' | 'rationedDay', StudyDay> {
  const { days, practice } = collection.studyRows;
  const findLast = (list: readonly StudyDay[]): StudyDay =>
    Math.max(0, ...list.filter((day) => day < collection.today));
  const rules = Object.values(practiceRules);
  const postponedDays = (practice?.postponed ?? []).map(({ day }) => day);
  return {
    lessonDay: findLast(days.filter((row) => row.sectionsRead + row.checksFinished > 0).map(({ day }) => day)),
    practiceDay: findLast([...postponedDays, ...rules.flatMap(({ listDays }) => listDays(collection))]),
    rationedDay: findLast(rules.flatMap(({ isRationed, listDays }) => (isRationed ? listDays(collection) : []))),
  };
}

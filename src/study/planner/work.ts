/**
 * Lists the day's *work*: the lessons and practice that share its minutes with the review. A lesson here is a step of
 * the course, so a section or a first attempt at a check. Each piece counts as its estimate, however long it really takes.
 */
import type { SectionSummary } from '#content/compiled.ts';
import { CHECK_MINUTES, ITEMS_PER_CHECK } from '#study/assessment/check-size.ts';
import { type FinishedStep, listStepsFinishedOn } from '#study/progress/course/finished-steps.ts';
import { type CourseStep, findLastFailure } from '#study/progress/course/next-step.ts';
import { findSectionDoneDay } from '#study/progress/course/section-done-day.ts';
import { findCourseFinishingPass } from '#study/progress/course/standing.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, memoisePerCollection } from './collection.ts';
import { computeDeadline, type Deadline, listNextSteps } from './deadline.ts';
import { sumMinutes } from './fit-work.ts';
import { type Practice, getPracticeModule, listCoreSectionIds, listPractice, practiceRules } from './practice-queue.ts';
import { getLastVisit, listStudiedDays } from './recent-days.ts';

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
  /** Whether a piece goes ahead of the review, because neither today nor the last visit has had any. */
  readonly isWorkOverdue: boolean;
  /** Whether work is waiting, and the learner has a deadline or did some on one of their last few visits. */
  readonly isOnCourse: boolean;
  /** The time for all the work that's waiting or was done today. It never falls, or own cards would reopen a review. */
  readonly neededMinutes: number;
}

const VISITS_ON_COURSE = 3;
const MAX_RATIONED_PER_DAY = 2;

export const getDayWork = memoisePerCollection((collection): DayWork => {
  const { studyRows, ownCardIds, today } = collection;
  const deadline = computeDeadline(collection);
  const steps = listNextSteps(studyRows, deadline);
  const isCourseAnOffer = ownCardIds.length > 0 && !deadline && !hasStartedCourse(collection);
  const lessons = isCourseAnOffer ? [] : steps.filter((step) => !findLastFailure(step, studyRows)).map(toLesson);

  const postponed = (studyRows.practice?.postponed ?? []).filter(({ day }) => day === today);
  const isHandled = ({ topic, isFinishedToday }: Practice): boolean =>
    isFinishedToday || postponed.some((entry) => entry.topic === topic);
  const allPractice = listPractice(collection);
  const handledPractice = allPractice.filter(isHandled);
  const retakenModules = handledPractice.filter(({ kind }) => kind === 'check').map(getPracticeModule);
  const finishedLessons = listStepsFinishedOn(today, studyRows)
    .filter(({ kind, module }) => kind !== 'check' || !retakenModules.includes(module.id))
    .map(toLesson);
  const done = [...finishedLessons, ...handledPractice];

  const { lessonDay, practiceDay, postponedDay, rationedDay } = findLastWorkDays(collection);
  const waiting = selectDuePractice(allPractice, today, deadline, handledPractice);
  const neededMinutes = hasCourseMovedToday(collection) ? Infinity : sumMinutes([...lessons, ...waiting, ...done]);
  const workDay = Math.max(lessonDay, practiceDay);
  const visitsWithoutWork = listStudiedDays(studyRows.days, today - 1).filter(({ day }) => day > workDay).length;
  const isOnCourse = neededMinutes > 0 && (deadline !== null || visitsWithoutWork < VISITS_ON_COURSE);
  const hadNoWork = done.length === 0 && Math.max(workDay, postponedDay) < getLastVisit(studyRows.days, today);
  const lessonLead = finishedLessons.length - handledPractice.length;
  return {
    deadline,
    steps,
    lessons,
    finishedLessons,
    practice: postponed.length > 0 ? [] : yieldToLessons(waiting, lessons, today - rationedDay),
    handledPractice,
    isPracticeNext: lessonLead === 0 ? Math.max(practiceDay, postponedDay) < lessonDay : lessonLead > 0,
    rationedDay,
    // Someone who has left the course for their own cards gets all their time back.
    isWorkOverdue: hadNoWork && (isOnCourse || ownCardIds.length === 0),
    isOnCourse,
    neededMinutes,
  };
});

/** A skip or a pass can remove any number of lessons without using their time. */
const hasCourseMovedToday = (collection: Collection): boolean =>
  findCourseFinishingPass(collection.studyRows)?.day === collection.today ||
  listCoreSectionIds(collection).some((id) => findSectionDoneDay(collection.studyRows, id) === collection.today);

/**
 * Keeps the longest wait first, except that what a deadline needs goes ahead. Rationed practice piles up behind that,
 * so a day only gets a little of it, counting what's already `handled`.
 */
export function selectDuePractice(
  practice: readonly Practice[],
  day: StudyDay,
  deadline: Deadline | null,
  handled: readonly Practice[] = [],
): readonly Practice[] {
  const isAhead = (entry: Practice): boolean => deadline !== null && isNeededFor(deadline, entry);
  const due = practice.filter((entry) => entry.dueDay <= day && !handled.includes(entry));
  const excess = [...handled, ...due].filter(({ kind }) => practiceRules[kind].isRationed).slice(MAX_RATIONED_PER_DAY);
  return due.filter((entry) => !excess.includes(entry)).sort((a, b) => Number(isAhead(b)) - Number(isAhead(a)));
}

/** One module's deadline only needs that module's practice. */
export const isNeededFor = ({ module }: Deadline, practice: Practice): boolean =>
  practiceRules[practice.kind].isNeededForDeadline && (!module || module.id === getPracticeModule(practice));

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
  return { kind: 'lesson', step, minutes: step.kind === 'section' ? step.section.minutes : CHECK_MINUTES };
}

/** Estimates the time needed to finish a step, in whole minutes. */
export function estimateStepMinutes(step: CourseStep): number {
  if (step.kind === 'check') {
    const itemsLeft = ITEMS_PER_CHECK - (step.openAttempt?.answers.length ?? 0);
    return Math.max(1, Math.ceil((CHECK_MINUTES * itemsLeft) / ITEMS_PER_CHECK));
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

/** Finds the last day before today that had each of these, or 0 if there was none. */
function findLastWorkDays(collection: Collection) {
  const { days, practice } = collection.studyRows;
  const findLast = (list: readonly StudyDay[]): StudyDay =>
    Math.max(0, ...list.filter((day) => day < collection.today));
  const rules = Object.values(practiceRules);
  return {
    lessonDay: findLast(days.filter((row) => row.sectionsRead + row.checksFinished > 0).map(({ day }) => day)),
    practiceDay: findLast(rules.flatMap(({ listDays }) => listDays(collection))),
    postponedDay: findLast((practice?.postponed ?? []).map(({ day }) => day)),
    rationedDay: findLast(rules.flatMap(({ isRationed, listDays }) => (isRationed ? listDays(collection) : []))),
  };
}

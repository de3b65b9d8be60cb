/** Decides what a learner should do next today, and why. Today and the endings only put the decision into words. */
import type { StudyDay } from '#scheduling/study-day.ts';
import type { Deadline } from './deadline.ts';
import { isClosingStep, isDeeperStep, type CourseStep } from './next-step.ts';
import type { ListedOutage } from './outages.ts';
import { FEW_CARDS, reviewStepOf, type ReviewStep } from './review-step.ts';
import type { DayRow } from './rows.ts';
import { PATIENCE_DAYS, dayFactsOf, type FinishedCheck, type PlanRequest, type DayFacts } from './day-facts.ts';

type CourseReason =
  | { readonly kind: 'leftOpen'; readonly day: StudyDay }
  | { readonly kind: 'passed'; readonly check: FinishedCheck }
  | { readonly kind: 'deadline'; readonly deadline: Deadline }
  | { readonly kind: 'fits'; readonly minutes: number }
  | { readonly kind: 'closing' | 'next' };

export type BestStep =
  | { readonly kind: 'welcome'; readonly hasStarted: boolean }
  | ReviewStep
  | { readonly kind: 'course'; readonly step: CourseStep; readonly reason: CourseReason }
  | { readonly kind: 'justPassed' | 'justFailed' | 'retry'; readonly check: FinishedCheck }
  | { readonly kind: 'outage'; readonly outage: ListedOutage }
  | { readonly kind: 'enough'; readonly done: DayRow }
  | { readonly kind: 'practice'; readonly isCourseDone: boolean };

export interface DayPlan extends Pick<DayFacts, 'course' | 'failed' | 'deadline' | 'outage'> {
  readonly best: BestStep;
  /** Where the ending of a section, a puzzle or a check leads. */
  readonly onward: BestStep;
}

interface Facts extends DayFacts {
  readonly review: ReviewStep | null;
}

type Rule = (facts: Facts) => BestStep | null;

/** The first rule that applies decides. `docs/internals/today.md` explains them in the same order. */
const rules: readonly Rule[] = [
  leftOpenToday,
  failedToday,
  passedToday,
  enoughCards,
  welcomeBack,
  dueCards,
  towardsDeadline,
  closeCourse,
  weeksOutage,
  retrySoon,
  onAfterPass,
  enoughForToday,
  onWithCourse,
  newCards,
  retryLater,
];

/** Whoever is working on the course goes on with it, and is not led back to a result that they have just seen. */
const onwardRules: readonly Rule[] = [
  retryLatest,
  onWithCore,
  closeCourse,
  ...rules.filter((rule) => rule !== failedToday && rule !== passedToday),
];

export function dayPlan(request: PlanRequest): DayPlan {
  const facts = dayFactsOf(request);
  const { course, failed, deadline, outage, usual, latest } = facts;
  const all = { ...facts, review: reviewStepOf(request, usual, latest) };
  return { course, failed, deadline, outage, best: firstStep(rules, all), onward: firstStep(onwardRules, all) };
}

function firstStep(among: readonly Rule[], facts: Facts): BestStep {
  for (const rule of among) {
    const step = rule(facts);
    if (step) return step;
  }
  return { kind: 'practice', isCourseDone: !facts.course && !facts.failed };
}

function leftOpenToday(facts: Facts): BestStep | null {
  const { course, openDay, today } = facts;
  if (!course || openDay !== today || welcomeBack(facts)) return null;
  return { kind: 'course', step: course, reason: { kind: 'leftOpen', day: today } };
}

function failedToday({ failed, latest, today, hasReadOn, done }: Facts): BestStep | null {
  const hasPractised = (done?.questions ?? 0) > 0;
  if (failed?.day !== today || failed !== latest || hasReadOn || hasPractised) return null;
  return { kind: 'justFailed', check: failed };
}

function passedToday({ passed, today, hasReadOn }: Facts): BestStep | null {
  return passed?.day === today && !hasReadOn ? { kind: 'justPassed', check: passed } : null;
}

function welcomeBack({ review, isAfterPause, done }: Facts): BestStep | null {
  return review && isAfterPause ? { kind: 'welcome', hasStarted: (done?.graded ?? 0) > 0 } : null;
}

/** This learner has spent the usual minutes on cards, so the rest of a long review is no longer urged on them. */
function enoughCards({ review, done, minutesLeft }: Facts): BestStep | null {
  if (!review || !done || minutesLeft > 0) return null;
  return done.graded >= FEW_CARDS && done.sectionsRead + done.checksFinished === 0 ? { kind: 'enough', done } : null;
}

function dueCards({ review }: Facts): BestStep | null {
  return review?.reason.kind === 'new' ? null : review;
}

function towardsDeadline({ deadline, course: step }: Facts): BestStep | null {
  if (!deadline || deadline.leftToday === 0 || step?.kind !== 'section') return null;
  return { kind: 'course', step, reason: { kind: 'deadline', deadline } };
}

function closeCourse({ course: step }: Facts): BestStep | null {
  return step && isClosingStep(step) ? { kind: 'course', step, reason: { kind: 'closing' } } : null;
}

function weeksOutage({ outage }: Facts): BestStep | null {
  return outage ? { kind: 'outage', outage } : null;
}

function retrySoon({ failed, hasReadOn, today }: Facts): BestStep | null {
  if (!failed || hasReadOn || today - failed.day > PATIENCE_DAYS) return null;
  return failed.hasUnread ? null : { kind: 'retry', check: failed };
}

function onAfterPass({ course, passed, today, hasReadOn }: Facts): BestStep | null {
  if (!course || course.isBegun || !passed || today - passed.day > 1 || hasReadOn) return null;
  return { kind: 'course', step: course, reason: { kind: 'passed', check: passed } };
}

function enoughForToday({ done, minutesLeft, review }: Facts): BestStep | null {
  return done && minutesLeft <= 0 && !review ? { kind: 'enough', done } : null;
}

/** A step that is too long for what is left of the usual minutes comes after the new cards. */
function onWithCourse({ course: step, needsChange, openDay, usual, minutesLeft, review }: Facts): BestStep | null {
  if (!step || needsChange) return null;
  if (openDay !== null) return { kind: 'course', step, reason: { kind: 'leftOpen', day: openDay } };
  if (usual !== null && step.kind === 'section' && step.section.minutes <= minutesLeft)
    return { kind: 'course', step, reason: { kind: 'fits', minutes: usual } };
  return usual === null || !review ? { kind: 'course', step, reason: { kind: 'next' } } : null;
}

function newCards({ review }: Facts): BestStep | null {
  return review;
}

function retryLater({ failed, needsChange }: Facts): BestStep | null {
  return failed && !needsChange ? { kind: 'retry', check: failed } : null;
}

function retryLatest(facts: Facts): BestStep | null {
  return facts.failed === facts.latest ? retrySoon(facts) : null;
}

function onWithCore({ course: step }: Facts): BestStep | null {
  return step && !isDeeperStep(step) ? { kind: 'course', step, reason: { kind: 'next' } } : null;
}

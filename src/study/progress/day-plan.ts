/**
 * A day is a list of at most two tasks: the review, and the course. Nothing that the learner studies opens a task again
 * once it is done. `docs/internals/today.md` has the same rules in words.
 */
import { CHECK_ITEMS } from '#assessment/check-size.ts';
import { minutesForCards } from '#scheduling/review-time.ts';
import { studyDayOf } from '#scheduling/study-day.ts';
import { deadlineOf, type Deadline, type DeadlineRequest } from './deadline.ts';
import { nextStep, pathOfStep, sectionStep, type CourseStep } from './next-step.ts';
import { isBackFromPause, isStudied } from './recent-days.ts';
import type { DayRow } from './rows.ts';
import type { Settings } from './settings.ts';
import { isWeekly } from './weekly-review.ts';

interface PlanRequest extends DeadlineRequest {
  readonly settings: Settings;
  readonly hasOwnCards: boolean;
  readonly cards: {
    /** How many cards the review would ask now, without retries, and whether any card that was begun is due. */
    readonly waiting: number;
    readonly hasDue: boolean;
    /** How many were graded in a review today, and how many were postponed. */
    readonly reviewed: number;
    readonly postponed: number;
  };
}

export type OpenTask = { readonly minutes: number } & (
  | { readonly kind: 'review'; readonly cards: number; readonly isPart: boolean; readonly isWelcome: boolean }
  /** Only a deadline asks for more steps after this one. */
  | { readonly kind: 'course'; readonly step: CourseStep; readonly moreSteps: number }
);

export type Task =
  | OpenTask
  | { readonly kind: 'reviewDone'; readonly cards: number }
  | { readonly kind: 'courseDone'; readonly sections: number; readonly checks: number };

export interface DayPlan {
  readonly tasks: readonly Task[];
  /** The main button takes the first of these. */
  readonly open: readonly OpenTask[];
  /** The way on through the course, whether or not the day asks for it. */
  readonly step: CourseStep | null;
  /** Somebody who only studies their own cards is not asked to take the course. */
  readonly isCourseAsked: boolean;
  readonly deadline: Deadline | null;
}

export const FEW_CARDS = 5;
const QUESTIONS_PER_MINUTE = 2;

export function dayPlan(request: PlanRequest): DayPlan {
  const { modules, standing, days, hasOwnCards, now } = request;
  const done = days.find(({ day }) => day === studyDayOf(now));
  const deadline = deadlineOf(request);
  const urgent = deadline?.module && nextStep([deadline.module], standing);
  const step = urgent ?? nextStep(modules, standing) ?? closingStep(request);
  const hasTakenStep = days.some((row) => row.sectionsRead + row.checksFinished > 0);
  const isCourseAsked = !hasOwnCards || hasTakenStep || deadline !== null;
  const tasks = [reviewTask(request, done, deadline), courseTask(isCourseAsked ? step : null, done, deadline)].filter(
    (task) => task !== null,
  );
  return { tasks, open: tasks.filter((task) => 'minutes' in task), step, isCourseAsked, deadline };
}

function reviewTask(request: PlanRequest, done: DayRow | undefined, deadline: Deadline | null): Task | null {
  const { waiting, hasDue, reviewed, postponed } = request.cards;
  const today = studyDayOf(request.now);
  const isBack = isBackFromPause(request.days, today, isWeekly(request.settings, today));
  const cards = isBack ? Math.min(waiting, FEW_CARDS - reviewed - postponed) : waiting;
  const hasWorked = done !== undefined && isStudied(done);
  if (cards > 0 && (hasDue || !hasWorked || deadline !== null)) {
    const isWelcome = isBack && !hasWorked;
    return { kind: 'review', cards, minutes: minutesForCards(cards), isPart: cards < waiting, isWelcome };
  }
  return reviewed > 0 ? { kind: 'reviewDone', cards: reviewed } : null;
}

function courseTask(step: CourseStep | null, done: DayRow | undefined, deadline: Deadline | null): Task | null {
  const [sections, checks] = [done?.sectionsRead ?? 0, done?.checksFinished ?? 0];
  const owed = Math.max(1 - sections - checks, deadline?.leftToday ?? 0);
  if (!step || owed === 0) return sections + checks > 0 ? { kind: 'courseDone', sections, checks } : null;
  const more = stepsAfter(step, deadline?.steps ?? []).slice(0, owed - 1);
  const minutes = [step, ...more].reduce((sum, each) => sum + minutesForStep(each), 0);
  return { kind: 'course', step, moreSteps: more.length, minutes };
}

function stepsAfter(step: CourseStep, steps: readonly CourseStep[]): readonly CourseStep[] {
  const index = steps.findIndex((each) => pathOfStep(each) === pathOfStep(step));
  return [...steps.slice(index + 1), ...steps.slice(0, index)];
}

/** The closing section is asked for once, so it is optional from the day after the learner began it. */
function closingStep({ modules, standing, now }: PlanRequest): CourseStep | null {
  const module = modules.find(({ deeper }) => deeper.some(({ isClosing }) => isClosing));
  const section = module?.deeper.find(({ isClosing }) => isClosing);
  if (!module || !section || standing.known.has(section.id)) return null;
  const row = standing.sections.find((each) => each.section === section.id);
  return (row?.firstDay ?? Infinity) < studyDayOf(now) ? null : sectionStep(module, section, standing);
}

/** What is left of a step, in whole minutes. */
export function minutesForStep(step: CourseStep): number {
  if (step.kind === 'check')
    return Math.max(1, Math.ceil((CHECK_ITEMS - (step.open?.answers.length ?? 0)) / QUESTIONS_PER_MINUTE));
  const { minutes, steps } = step.section;
  // The cards at the end count as one more step.
  return minutes - Math.floor((minutes * (step.at ?? 0)) / (steps + 1));
}

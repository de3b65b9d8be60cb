/**
 * The buttons on an end screen, such as after a review or a section. The main button follows the day's plan, and end
 * screens within the course also offer the course's next step (a section or a check).
 */
import type { VNode } from 'preact';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { estimateStepMinutes } from '#study/planner/work.ts';
import type { OpenTask } from '#study/planner/tasks.ts';
import { findStepAfterSection, type CourseStep } from '#study/progress/course/next-step.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { getPracticeView } from './practice-views.ts';
import { MINUTES_PATH, describeCourseStep, describeTask, type ActionLink } from './task-labels.ts';
import styles from './next-action.module.css';

export interface NextAction extends ActionLink {
  /** The estimated time that the action takes. */
  readonly minutes?: number;
  /** Set if the action leads to a course step. */
  readonly step?: CourseStep;
  /** Something to offer beside the main button, for a learner who wants to keep going. */
  readonly ahead?: NextAction;
}

const DONE: NextAction = { label: 'Done', path: '/' };

/** The way out of a finished day. A button can't mention the cards that are left, so it doesn't deny them either. */
export const getDoneLink = ({ remainingCounts: { due, toRetry } }: DayOverview): ActionLink => ({
  label: due + toRetry > 0 ? 'Done for now' : 'Done for today',
  path: DONE.path,
});

/** Returns the day's first open task, which is also where Today's main button leads, or "Done" if there isn't one. */
export function getNextDayAction(day: DayOverview | null): NextAction {
  const task = day?.plan.open[0];
  return day && task ? createTaskAction(task, day) : DONE;
}

function createTaskAction(task: OpenTask, day: DayOverview): NextAction {
  if (task.kind === 'course') return createStepAction(task.step, day);
  const minutes = task.kind === 'practice' ? task.practice.minutes : task.minutes;
  return { ...describeTask(task, day.rows), minutes };
}

/**
 * Returns the next course step as the main action. Unless it's a lesson's turn, the day's first open task comes first
 * instead, and the step is offered as `ahead`, because the course is self-paced. With no step left, this falls back to
 * `getNextDayAction`.
 */
export function getNextCourseAction(day: DayOverview | null): NextAction {
  if (!day?.plan.step) return getNextDayAction(day);
  const stepAction = createStepAction(day.plan.step, day);
  if (day.isDone) return { ...getDoneLink(day), ahead: stepAction };
  const { open: openTasks } = day.plan;
  const [task] = openTasks;
  // A learner who started with a lesson can leave the review for as long as it's a lesson's turn.
  if (!task || openTasks.find(({ kind }) => kind !== 'review')?.kind === 'course') return stepAction;
  // A failed check can be both the next step and the day's practice.
  if (describeTask(task, day.rows).path === stepAction.path) return stepAction;
  const shortLabel = task.kind === 'practice' && { label: getPracticeView(task.practice).shortLabel };
  return { ...createTaskAction(task, day), ...shortLabel, ahead: stepAction };
}

/**
 * Returns the action for the end of a section. A learner who's rereading it (`wasRead`), or who has already passed its
 * module, continues with whatever follows it in course order. If the day's tasks are done, that step is only offered,
 * as `ahead`. For any other learner, or if nothing follows, this falls back to `getNextCourseAction`.
 */
export function getActionAfterSection(day: DayOverview, sectionId: string, wasRead: boolean): NextAction {
  const { modules, rows } = day;
  if (!wasRead && isTimeToAskForMinutes(day, sectionId)) return { label: 'Next: Plan your days', path: MINUTES_PATH };
  const isModulePassed = modules.some(
    ({ id, sections }) => rows.passed.has(id) && sections.some((section) => section.id === sectionId),
  );
  const nextStep = wasRead || isModulePassed ? findStepAfterSection(sectionId, modules, rows) : null;
  if (!nextStep) return getNextCourseAction(day);
  return day.isDone ? { ...getDoneLink(day), ahead: createStepAction(nextStep, day) } : createStepAction(nextStep, day);
}

/** The learner is asked once, straight after the first section that they read instead of skipping. */
function isTimeToAskForMinutes({ rows: { settings, days, sections }, plan }: DayOverview, sectionId: string): boolean {
  const isSkipped = sections.some((row) => row.section === sectionId && row.isSkipped);
  const readCount = days.reduce((sum, day) => sum + day.sectionsRead, 0);
  return !settings.hasChosenMinutes && plan.step !== null && !isSkipped && readCount === 1;
}

function createStepAction(step: CourseStep, { rows }: DayOverview): NextAction {
  const { title, path } = describeCourseStep(step, rows);
  return { label: title, path, step, minutes: estimateStepMinutes(step) };
}

/** A section's title wouldn't read as an action by itself. */
export const getActionLabel = (action: NextAction): string =>
  action.step?.kind === 'section' ? `Next: ${action.label}` : action.label;

/** A link back to Today, unless the main button (`action`) already leads there. */
export function StopStudyingButton({
  day,
  action,
}: {
  readonly day: DayOverview | null | undefined;
  readonly action?: ActionLink | undefined;
}): VNode | null {
  if (action?.path === DONE.path) return null;
  return <FooterAction href={href('/')}>{day?.isDone ? getDoneLink(day).label : 'Stop here'}</FooterAction>;
}

/**
 * Returns the action's label, but a generic one for a section, whose title is too long for a button that shares a row.
 */
export function getShortActionLabel({ label, step }: NextAction): string {
  if (step?.kind !== 'section') return label;
  return step.section.isClosing ? 'Final section' : 'Next section';
}

/** The button for `action.ahead`, if there is one. */
export const StudyAheadButton = ({ action: { ahead } }: { readonly action: NextAction }): VNode | null =>
  ahead ? <Button href={href(ahead.path)}>{getShortActionLabel(ahead)}</Button> : null;

interface NextActionButtonProps {
  readonly action: NextAction;
  /** Replaces the link when the action happens on the page that's already open. */
  readonly onClick?: (() => void) | undefined;
}

export const NextActionButton = ({ action: { label, path, step, minutes }, onClick }: NextActionButtonProps): VNode => (
  <Button variant="go" href={onClick ? undefined : href(path)} onClick={onClick}>
    <span class={styles.words}>
      {label}{' '}
      {minutes && (
        <small>
          {step?.kind === 'section' && `${step.at === null ? 'Next section' : 'Continue'} · `}
          {minutes} min
        </small>
      )}
    </span>
  </Button>
);

export const NextActionFooter = ({ day, ...props }: NextActionButtonProps & { readonly day: DayOverview }): VNode => (
  <StudyFooter secondary={<StopStudyingButton day={day} action={props.action} />} isCentred={props.action === DONE}>
    <StudyAheadButton action={props.action} />
    <NextActionButton {...props} />
  </StudyFooter>
);

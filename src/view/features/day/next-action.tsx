/** Where the endings lead. The main button follows the day's plan, and endings inside the course also offer its next step. */
import type { VNode } from 'preact';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { estimateStepMinutes } from '#study/planner/tasks.ts';
import { findStepAfterSection, type CourseStep } from '#study/progress/course/next-step.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { describeCourseStep, describeTask, type ActionLink } from './task-labels.ts';
import styles from './next-action.module.css';

export interface NextAction extends ActionLink {
  readonly minutes?: number;
  /** Set if it leads to a step of the course. */
  readonly step?: CourseStep;
  /** The next step of the course, if today's plan doesn't include it. It's offered beside the main button. */
  readonly ahead?: NextAction;
}

const DONE: NextAction = { label: 'Done', path: '/' };
const DONE_FOR_TODAY: ActionLink = { label: 'Done for today', path: '/' };

/** The same way as Today's main button. */
export function getNextDayAction(day: DayOverview | null): NextAction {
  const task = day?.plan.open[0];
  if (!day || !task) return DONE;
  return task.kind === 'course' ? wayTo(task.step, day) : { ...describeTask(task, day.rows), minutes: task.minutes };
}

/** Leads through the course for as long as the plan does. The course is self-paced, so its next step stays on offer. */
export function getNextCourseAction(day: DayOverview | null): NextAction {
  if (!day?.plan.step) return getNextDayAction(day);
  const ahead = wayTo(day.plan.step, day);
  if (day.isDone) return { ...DONE_FOR_TODAY, ahead };
  const { open } = day.plan;
  const isOnlyReviewLeft = open.length === 1 && open[0]?.kind === 'review';
  return isOnlyReviewLeft ? { ...getNextDayAction(day), ahead } : ahead;
}

/** Whoever reads a section again, or one that a pass covers, reads on in order, which is only an offer on a finished day. */
export function getActionAfterSection(day: DayOverview, section: string, wasRead: boolean): NextAction {
  const { modules, rows } = day;
  const isCovered = modules.some(
    ({ id, sections }) => rows.passed.has(id) && sections.some((each) => each.id === section),
  );
  const successor = wasRead || isCovered ? findStepAfterSection(section, modules, rows) : null;
  if (!successor) return getNextCourseAction(day);
  return day.isDone ? { ...DONE_FOR_TODAY, ahead: wayTo(successor, day) } : wayTo(successor, day);
}

function wayTo(step: CourseStep, { rows }: DayOverview): NextAction {
  const { title, path } = describeCourseStep(step, rows);
  return { label: title, path, step, minutes: estimateStepMinutes(step) };
}

/** The way back to Today, unless the main button leads there already. */
export function StopStudyingButton({
  day,
  way,
}: {
  readonly day: DayOverview | null | undefined;
  readonly way?: ActionLink | undefined;
}): VNode | null {
  if (way?.path === DONE.path) return null;
  return <FooterAction href={href('/')}>{day?.isDone ? DONE_FOR_TODAY.label : 'Stop here'}</FooterAction>;
}

/** A section's title is too long for a button that shares its row. */
export function getShortActionLabel({ label, step }: NextAction): string {
  if (step?.kind !== 'section') return label;
  return step.section.isClosing ? 'Final section' : 'Next section';
}

export const StudyAheadButton = ({ way: { ahead } }: { readonly way: NextAction }): VNode | null =>
  ahead ? <Button href={href(ahead.path)}>{getShortActionLabel(ahead)}</Button> : null;

interface WayOnProps {
  readonly way: NextAction;
  /** Takes the place of the link if the step is taken on the page that is already open. */
  readonly onClick?: (() => void) | undefined;
}

export const NextActionButton = ({ way: { label, path, step, minutes }, onClick }: WayOnProps): VNode => (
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

export const NextActionFooter = ({ day, ...props }: WayOnProps & { readonly day: DayOverview }): VNode => (
  <StudyFooter secondary={<StopStudyingButton day={day} way={props.way} />} isCentred={props.way === DONE}>
    <StudyAheadButton way={props.way} />
    <NextActionButton {...props} />
  </StudyFooter>
);

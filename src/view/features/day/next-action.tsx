/** Where the endings lead. The main button follows the day's plan, and endings inside the course also offer its next step. */
import type { VNode } from 'preact';
import type { Day } from '#study/planner/day-overview.ts';
import { minutesForStep } from '#study/planner/tasks.ts';
import { successorOf, type CourseStep } from '#study/progress/course/next-step.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FootAction, StudyFoot } from '#view/ui/layout/study-footer.tsx';
import { stepWords, taskWords, type Way } from './task-labels.ts';
import styles from './next-action.module.css';

export interface WayOn extends Way {
  readonly minutes?: number;
  /** Set if it leads to a step of the course. */
  readonly step?: CourseStep;
  /** The next step of the course, if today's plan doesn't include it. It's offered beside the main button. */
  readonly ahead?: WayOn;
}

const DONE: WayOn = { label: 'Done', path: '/' };
const DONE_FOR_TODAY: Way = { label: 'Done for today', path: '/' };

/** The same way as Today's main button. */
export function wayThroughDay(day: Day | null): WayOn {
  const task = day?.plan.open[0];
  if (!day || !task) return DONE;
  return task.kind === 'course' ? wayTo(task.step, day) : { ...taskWords(task, day.rows), minutes: task.minutes };
}

/** Leads through the course for as long as the plan does. The course is self-paced, so its next step stays on offer. */
export function wayThroughCourse(day: Day | null): WayOn {
  if (!day?.plan.step) return wayThroughDay(day);
  const ahead = wayTo(day.plan.step, day);
  if (day.isDone) return { ...DONE_FOR_TODAY, ahead };
  const { open } = day.plan;
  const isOnlyReviewLeft = open.length === 1 && open[0]?.kind === 'review';
  return isOnlyReviewLeft ? { ...wayThroughDay(day), ahead } : ahead;
}

/** Whoever reads a section again, or one that a pass covers, reads on in order, which is only an offer on a finished day. */
export function wayAfterSection(day: Day, section: string, wasRead: boolean): WayOn {
  const { modules, rows } = day;
  const isCovered = modules.some(
    ({ id, sections }) => rows.passed.has(id) && sections.some((each) => each.id === section),
  );
  const successor = wasRead || isCovered ? successorOf(section, modules, rows) : null;
  if (!successor) return wayThroughCourse(day);
  return day.isDone ? { ...DONE_FOR_TODAY, ahead: wayTo(successor, day) } : wayTo(successor, day);
}

function wayTo(step: CourseStep, { rows }: Day): WayOn {
  const { title, path } = stepWords(step, rows);
  return { label: title, path, step, minutes: minutesForStep(step) };
}

/** The way back to Today, unless the main button leads there already. */
export function StopButton({
  day,
  way,
}: {
  readonly day: Day | null | undefined;
  readonly way?: Way | undefined;
}): VNode | null {
  if (way?.path === DONE.path) return null;
  return <FootAction href={href('/')}>{day?.isDone ? DONE_FOR_TODAY.label : 'Stop here'}</FootAction>;
}

/** A section's title is too long for a button that shares its row. */
export function shortLabel({ label, step }: WayOn): string {
  if (step?.kind !== 'section') return label;
  return step.section.isClosing ? 'Final section' : 'Next section';
}

export const AheadButton = ({ way: { ahead } }: { readonly way: WayOn }): VNode | null =>
  ahead ? <Button href={href(ahead.path)}>{shortLabel(ahead)}</Button> : null;

interface WayOnProps {
  readonly way: WayOn;
  /** Takes the place of the link if the step is taken on the page that is already open. */
  readonly onClick?: (() => void) | undefined;
}

export const WayOnButton = ({ way: { label, path, step, minutes }, onClick }: WayOnProps): VNode => (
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

export const WayOnFoot = ({ day, ...props }: WayOnProps & { readonly day: Day }): VNode => (
  <StudyFoot secondary={<StopButton day={day} way={props.way} />} isCentred={props.way === DONE}>
    <AheadButton way={props.way} />
    <WayOnButton {...props} />
  </StudyFoot>
);

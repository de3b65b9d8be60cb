/** Where the endings lead. Those inside the course go on through it, and all others only to what the day still asks for. */
import type { VNode } from 'preact';
import type { Day } from '#planner/day.ts';
import { minutesForStep } from '#planner/tasks.ts';
import { successorOf, type CourseStep } from '#progress/course/next-step.ts';
import { href } from '#services/device/navigation-service.ts';
import { Button } from '#ui/controls/button.tsx';
import { FootAction, StudyFoot } from '#ui/layout/study-foot.tsx';
import { stepWords, taskWords, type Way } from './step-words.ts';
import css from './way-on.module.css';

export interface WayOn extends Way {
  readonly minutes?: number;
  /** Set if it leads to a step of the course. */
  readonly step?: CourseStep;
}

const DONE: WayOn = { label: 'Done', path: '/' };

/** The same way as Today's main button. */
export function wayThroughDay(day: Day | null): WayOn {
  const task = day?.plan.open[0];
  if (!day || !task) return DONE;
  return task.kind === 'course' ? wayTo(task.step, day) : { ...taskWords(task, day.rows), minutes: task.minutes };
}

/** The course is self-paced, so it goes on even when the day is done. */
export const wayThroughCourse = (day: Day | null): WayOn =>
  day?.plan.step ? wayTo(day.plan.step, day) : wayThroughDay(day);

/** Whoever reads a section again, or one that a pass covers, reads on in order. */
export function wayAfterSection(day: Day, section: string, wasRead: boolean): WayOn {
  const { modules, rows } = day;
  const isCovered = modules.some(
    ({ id, sections }) => rows.passed.has(id) && sections.some((each) => each.id === section),
  );
  const successor = wasRead || isCovered ? successorOf(section, modules, rows) : null;
  return successor ? wayTo(successor, day) : wayThroughCourse(day);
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
  if (way === DONE) return null;
  return <FootAction href={href('/')}>{day?.isDone ? 'Done for today' : 'Stop here'}</FootAction>;
}

interface WayOnProps {
  readonly way: WayOn;
  /** Takes the place of the link if the step is taken on the page that is already open. */
  readonly onClick?: (() => void) | undefined;
}

export const WayOnButton = ({ way: { label, path, step, minutes }, onClick }: WayOnProps): VNode => (
  <Button variant="go" href={onClick ? undefined : href(path)} onClick={onClick}>
    <span class={css.words}>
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
    <WayOnButton {...props} />
  </StudyFoot>
);

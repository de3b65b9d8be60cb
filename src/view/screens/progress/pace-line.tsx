import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { capitalise } from '#base/capitalise.ts';
import type { Collection } from '#study/planner/collection.ts';
import { getDeadlinePace } from '#study/planner/pace.ts';
import { getDayWork } from '#study/planner/work.ts';
import { findCourseFinishingPass } from '#study/progress/course/standing.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { describeCourseEnd } from '#view/features/day/course-end-text.ts';
import { formatDate } from '#view/features/formatting/format-date.ts';
import styles from './progress-screen.module.css';

const MINUTES_PATH = '/minutes/';

type Pace = Readonly<Record<'text' | 'path', string>>;

/** One line on when the course ends, or whether the learner is on track for their deadline. */
export function PaceLine({ collection }: { readonly collection: Collection | undefined }): VNode {
  const [pace, setPace] = useState<Pace>();
  // The forecast simulates the rest of the course, so it waits until the page has been painted.
  useEffect(() => setPace(collection && describePace(collection)), [collection]);
  return <div class={styles.pace}>{pace && <LinkRow href={href(pace.path)}>{pace.text}</LinkRow>}</div>;
}

function describePace(collection: Collection): Pace {
  const { settings, studyRows, today } = collection;
  const { deadline, steps } = getDayWork(collection);
  if (deadline) {
    const date = formatDate(deadline.day, today);
    const target = deadline.module ? `module ${deadline.module.id} by ${date}` : date;
    return { text: describeDeadline(collection, target), path: MINUTES_PATH };
  }
  const pass = findCourseFinishingPass(studyRows);
  if (pass) return { text: `You finished the course on ${formatDate(pass.day, today)}`, path: '/you/finished/' };
  if (steps.length === 0) return { text: 'Choose your minutes a day', path: MINUTES_PATH };
  const minutes = settings.minutesPerDay;
  return { text: `${minutes} min a day: ${describeCourseEnd(collection, minutes)}`, path: MINUTES_PATH };
}

function describeDeadline(collection: Collection, target: string): string {
  const pace = getDeadlinePace(collection);
  if (pace.kind === 'needsMore') return `${capitalise(target)} needs about ${pace.minutes} minutes a day`;
  return pace.kind === 'outOfReach' ? `Not on track for ${target}` : `You’re on track for ${target}`;
}

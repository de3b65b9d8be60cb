import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { capitalise } from '#base/capitalise.ts';
import type { Collection } from '#study/planner/collection.ts';
import { getDeadlinePace } from '#study/planner/pace.ts';
import { getDayWork } from '#study/planner/work.ts';
import { findCourseFinishingPass } from '#study/progress/course/standing.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { describeCourseEnd } from '#view/features/day/course-end-text.ts';
import { formatDate } from '#view/features/formatting/format-date.ts';

const MINUTES_PATH = '/minutes/';
const CHOOSE_MINUTES = { text: 'Choose your minutes a day', path: MINUTES_PATH };

/** One line on when the course ends, or whether the learner is on track for their deadline. */
export function PaceLine({ collection }: { readonly collection: Collection | undefined }): VNode {
  const { text, path } = useMemo(() => (collection ? describePace(collection) : CHOOSE_MINUTES), [collection]);
  return <LinkRow href={href(path)}>{text}</LinkRow>;
}

function describePace(collection: Collection): Readonly<Record<'text' | 'path', string>> {
  const { settings, studyRows, today } = collection;
  const { deadline, steps } = getDayWork(collection);
  if (deadline) {
    const date = formatDate(deadline.day, today);
    const target = deadline.module ? `module ${deadline.module.id} by ${date}` : date;
    return { text: describeDeadline(collection, target), path: MINUTES_PATH };
  }
  const pass = findCourseFinishingPass(studyRows);
  if (pass) return { text: `You finished the course on ${formatDate(pass.day, today)}`, path: '/you/finished/' };
  if (steps.length === 0) return CHOOSE_MINUTES;
  const minutes = settings.minutesPerDay;
  return { text: `${minutes} min a day: ${describeCourseEnd(collection, minutes)}`, path: MINUTES_PATH };
}

function describeDeadline(collection: Collection, target: string): string {
  const pace = getDeadlinePace(collection);
  if (pace.kind === 'needsMore') return `${capitalise(target)} needs about ${pace.minutes} minutes a day`;
  return pace.kind === 'outOfReach' ? `Not on track for ${target}` : `You’re on track for ${target}`;
}

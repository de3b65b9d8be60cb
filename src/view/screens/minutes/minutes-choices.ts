/** The choices on the minutes page, and what each one means for the course and for a deadline. */
import type { Collection } from '#study/planner/collection.ts';
import { computeDeadlinePace, getDeadlinePace } from '#study/planner/pace.ts';
import { getDayWork } from '#study/planner/work.ts';
import { describeCourseEnd } from '#view/features/day/course-end-text.ts';

export interface MinutesChoice {
  readonly minutes: number;
  readonly label: string;
  /** It's `undefined` without a deadline. */
  readonly fit: DeadlineFit | undefined;
}

/** A `tight` choice is on track, but has fewer spare days than the minutes that Today asks for. */
export type DeadlineFit = 'enough' | 'tight' | 'tooFew';

const USUAL_MINUTES = [5, 10, 20, 30, 45, 60];

/** Lists the usual minutes, the learner's own and those that a deadline needs. */
export function listMinutesChoices(collection: Collection): readonly MinutesChoice[] {
  const pace = getDeadlinePace(collection);
  const { minutesPerDay } = collection.settings;
  const hasStepsLeft = getDayWork(collection).steps.length > 0;
  return [...new Set([...USUAL_MINUTES, minutesPerDay, 'minutes' in pace ? pace.minutes : minutesPerDay])]
    .sort((a, b) => a - b)
    .map((minutes) => ({
      minutes,
      label: hasStepsLeft ? `${minutes} minutes: ${describeCourseEnd(collection, minutes)}` : `${minutes} minutes`,
      fit: pace.kind === 'noDeadline' ? undefined : getDeadlineFit(collection, minutes),
    }));
}

/** Agrees with what Today says now, and with what it would say after this choice. */
function getDeadlineFit(collection: Collection, minutes: number): DeadlineFit {
  if (computeDeadlinePace(collection, minutes).kind !== 'onTrack') return 'tooFew';
  const pace = getDeadlinePace(collection);
  return pace.kind === 'outOfReach' || (pace.kind === 'needsMore' && minutes < pace.minutes) ? 'tight' : 'enough';
}

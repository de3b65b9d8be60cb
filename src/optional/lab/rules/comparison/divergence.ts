/**
 * Finds the point where two runs' timelines diverge. A timeline has a lane for each node, or one for the whole cluster,
 * and each lane is a series of segments in which its state doesn't change.
 */
import { findSegmentAt, type TimelineMark, type LaneSegment, type LabTimeline } from './timeline.ts';

/** `own` is the learner's original run, and `changed` is its replay with one change. */
export type ComparisonSide = 'own' | 'changed';

export interface RunDivergence extends TimelineMark {
  /** The run whose state changed at this moment. */
  readonly side: ComparisonSide;
  /** Each run's segment at the moment when they diverge. */
  readonly own: LaneSegment;
  readonly changed: LaneSegment;
  /** The time at which the two runs agree on this lane again, or `null` if they never do. */
  readonly endsAt: number | null;
}

/** A difference is ignored if another one lasts more than this many times as long. */
const NEGLIGIBLE_DURATION_RATIO = 3;

/**
 * Finds the first lasting difference, or returns `null` if the lanes never differ. It prefers one that extends past the
 * first fault, because the learner wants to see the fault's effect, not that the first election took slightly longer.
 */
export function findRunDivergence(own: LabTimeline, changed: LabTimeline, endTime: number): RunDivergence | null {
  const divergences = own.lanes.flatMap(({ name, segments }) =>
    findLaneDivergences(segments, changed.lanes.find((lane) => lane.name === name)?.segments ?? []),
  );
  const firstFaultTime = own.faults[0]?.at ?? 0;
  const divergencesAfterFault = divergences.filter(({ endsAt }) => (endsAt ?? Infinity) > firstFaultTime);
  const candidates = divergencesAfterFault.length > 0 ? divergencesAfterFault : divergences;
  const getDuration = ({ at, endsAt }: RunDivergence): number => (endsAt ?? endTime) - at;
  const maxDuration = candidates.reduce((max, divergence) => Math.max(max, getDuration(divergence)), 0);
  const lastingDivergences = candidates.filter(
    (divergence) => getDuration(divergence) * NEGLIGIBLE_DURATION_RATIO >= maxDuration,
  );
  return lastingDivergences.toSorted((a, b) => a.at - b.at)[0] ?? null;
}

/**
 * Lists the periods in which one lane's clause differs between the runs. There are none if only one run has the lane.
 */
function findLaneDivergences(
  originalSegments: readonly LaneSegment[],
  changedSegments: readonly LaneSegment[],
): readonly RunDivergence[] {
  const times = [...new Set([...originalSegments, ...changedSegments].map(({ at }) => at))].toSorted((a, b) => a - b);
  const divergences: RunDivergence[] = [];
  let openDivergence: RunDivergence | null = null;
  for (const at of times) {
    const own = findSegmentAt(originalSegments, at);
    const changed = findSegmentAt(changedSegments, at);
    if (own === undefined || changed === undefined) return [];
    if (own.clause !== changed.clause) {
      const side = changed.at === at ? 'changed' : 'own';
      openDivergence ??= { at, steps: { own, changed }[side].steps, side, own, changed, endsAt: null };
    } else if (openDivergence) {
      divergences.push({ ...openDivergence, endsAt: at });
      openDivergence = null;
    }
  }
  return openDivergence ? [...divergences, openDivergence] : divergences;
}

/** Where two timelines part. */
import { findSegmentAt, type TimelineMark, type LaneSegment, type LabTimeline } from './timeline.ts';

export type ComparisonSide = 'own' | 'changed';

export interface RunDivergence extends TimelineMark {
  /** The run in which something has happened at this moment. */
  readonly side: ComparisonSide;
  readonly own: LaneSegment;
  readonly changed: LaneSegment;
  /** When this lane agrees again, or `null` if it never does. */
  readonly endsAt: number | null;
}

/** A difference is passed over if another one lasts this many times longer. */
const NEGLIGIBLE = 3;

/**
 * The first difference that lasts. One after the first fault is preferred, because the reader wants to know what the fault
 * does, and not that the first election took a little longer.
 */
export function findRunDivergence(own: LabTimeline, changed: LabTimeline, until: number): RunDivergence | null {
  const all = own.lanes.flatMap(({ name, stretches }) =>
    differences(stretches, changed.lanes.find((lane) => lane.name === name)?.stretches ?? []),
  );
  const firstFault = own.faults[0]?.at ?? 0;
  const afterFault = all.filter(({ endsAt }) => (endsAt ?? Infinity) > firstFault);
  const candidates = afterFault.length > 0 ? afterFault : all;
  const lengthOf = ({ at, endsAt }: RunDivergence): number => (endsAt ?? until) - at;
  const longest = candidates.reduce((most, each) => Math.max(most, lengthOf(each)), 0);
  const lasting = candidates.filter((each) => lengthOf(each) * NEGLIGIBLE >= longest);
  return lasting.toSorted((one, other) => one.at - other.at)[0] ?? null;
}

function differences(owns: readonly LaneSegment[], changeds: readonly LaneSegment[]): readonly RunDivergence[] {
  const times = [...new Set([...owns, ...changeds].map(({ at }) => at))].toSorted((one, other) => one - other);
  const found: RunDivergence[] = [];
  let open: RunDivergence | null = null;
  for (const at of times) {
    const own = findSegmentAt(owns, at);
    const changed = findSegmentAt(changeds, at);
    if (own === undefined || changed === undefined) return [];
    if (own.clause !== changed.clause) {
      const side = changed.at === at ? 'changed' : 'own';
      open ??= { at, steps: { own, changed }[side].steps, side, own, changed, endsAt: null };
    } else if (open) {
      found.push({ ...open, endsAt: at });
      open = null;
    }
  }
  return open ? [...found, open] : found;
}

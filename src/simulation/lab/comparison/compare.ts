/** Plays the reader's run again with one change, and puts the two runs side by side. It has no words of its own. */
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { nothingYet } from '../lab-run.ts';
import type { LabSetUp } from '../lab-config.ts';
import { isFault } from '#simulation/lab/narration/fault-events.ts';
import type { Span } from '../lab-settings.ts';
import { recordingChance, type RecordedDraw } from './chance.ts';
import { changedSetUp, type ChangedSetUp, type Inheritance } from './changed-config.ts';
import type { Change } from './lab-changes.ts';
import type { RunWithHandMoves } from './manual-moves.ts';
import { inCharge } from './lanes.ts';
import type { Original } from './original-run.ts';
import { partingOf, type Parting } from './divergence.ts';
import { timelineOf, type Timeline } from './timeline.ts';

export interface Comparison {
  readonly original: Original;
  readonly change: Change;
  readonly joins: readonly NodeId[];
  /** That of the changed run. */
  readonly setUp: LabSetUp;
  readonly own: Timeline;
  readonly changed: Timeline;
  readonly parting: Parting | null;
  /** The times that are worth drawing. */
  readonly span: Span;
  /** Who is in charge when the first fault comes, if that is not the same in both runs. */
  readonly otherRoles: { readonly own: readonly string[]; readonly changed: readonly string[] } | null;
  /** How many of the reader's moves were not possible in the changed run. */
  readonly missedMoves: number;
}

/** `change` is one of `changesOf(original)`, and `joins` has a node of the original for each node that it adds. */
export function compare(original: Original, change: Change, joins: readonly NodeId[] = []): Comparison {
  const { setUp: ownSetUp, past, until } = original;
  const drawn: RecordedDraw[] = [];
  const chance = recordingChance(ownSetUp.names, drawn);
  const own = timelineOf({ ...ownSetUp, timed: { ...ownSetUp.timed, chance } }, past, until);
  const { setUp, otherRoles } = withSameRoles({ original, drawn, joins }, change);
  let followed: RunWithHandMoves | undefined;
  const changed = timelineOf(
    { ...setUp, follow: (...start) => (followed = setUp.follow(...start)) },
    nothingYet,
    until,
  );
  const parting = partingOf(own, changed, until);
  const span = spanOf(until, [own, changed], parting);
  const missedMoves = followed?.missed().length ?? 0;
  return { original, change, joins, setUp, own, changed, parting, span, otherRoles, missedMoves };
}

const ATTEMPTS = 30;

/**
 * A new server may win the first election, and then the crash of the leader would hit a follower. So this tries other luck
 * for what only the changed run has, until the same nodes are in charge at the first fault.
 */
function withSameRoles(
  inheritance: Inheritance,
  change: Change,
): Pick<Comparison, 'otherRoles'> & { readonly setUp: ChangedSetUp } {
  const { original } = inheritance;
  const first = changedSetUp(inheritance, change, 0);
  const at = original.faults[0]?.at;
  if (at === undefined) return { setUp: first, otherRoles: null };
  const unchanged = { ...change, part: {}, setUp: original.setUp, added: [] };
  const own = inChargeAtFault(changedSetUp(inheritance, unchanged, 0), at);
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const setUp = changedSetUp(inheritance, change, attempt);
    if (inChargeAtFault(setUp, at).join() === own.join()) return { setUp, otherRoles: null };
  }
  return { setUp: first, otherRoles: { own, changed: inChargeAtFault(first, at) } };
}

function inChargeAtFault(setUp: ChangedSetUp, at: number): readonly string[] {
  const run = setUp.follow(setUp.timed, (fault) => run.repairNetwork(fault));
  let world = setUp.start;
  for (let next = run.next(at); next && !isFault(next.move); next = run.next(at)) world = next.world;
  return inCharge(setUp, world).map((node) => setUp.names[node] ?? '');
}

/** The share of the picture that comes before the first thing that matters, and after the last. */
const MARGIN = 0.25;

/** A long healthy beginning is left out, and so is an end in which nothing changes, unless it shows that a cluster keeps working or stays broken. */
function spanOf(until: number, timelines: readonly Timeline[], parting: Parting | null): Span {
  const faults = timelines.flatMap((each) => [...each.faults, ...(each.violation ? [each.violation] : [])]);
  const times = timelines.flatMap(({ lanes, requests }) => [
    ...lanes.map(({ stretches }) => stretches.at(-1)?.at ?? 0),
    ...requests.map(({ at, endedAt }) => endedAt ?? at),
  ]);
  const last = Math.max(0, ...times, ...faults.map(({ at }) => at));
  const isCounting = ({ lanes }: Timeline): boolean =>
    lanes.some(({ name, stretches }) => name === '' && ['good', 'bad'].includes(stretches.at(-1)?.tone ?? ''));
  const end = timelines.some(isCounting) || last === 0 ? until : Math.min(until, Math.ceil(last * (1 + MARGIN)));
  const first = faults.length === 0 ? 0 : Math.min(parting?.at ?? Infinity, ...faults.map(({ at }) => at));
  return [Math.max(0, Math.floor(first - (end - first) * MARGIN)), end];
}

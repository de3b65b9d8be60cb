/** Plays the reader's run again with one change, and puts the two runs side by side. It has no words of its own. */
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { emptyRunPath } from '../lab-run.ts';
import type { LabConfig } from '../lab-config.ts';
import { isFaultMove } from '#simulation/lab/narration/fault-events.ts';
import type { NumericRange } from '../lab-settings.ts';
import { createRecordingChance, type RecordedDraw } from './chance.ts';
import { buildChangedLabConfig, type ChangedLabConfig, type ReplayContext } from './changed-config.ts';
import type { LabChange } from './lab-changes.ts';
import type { RunWithManualMoves } from './manual-moves.ts';
import { findNodesInCharge } from './lanes.ts';
import type { OriginalRun } from './original-run.ts';
import { findRunDivergence, type RunDivergence } from './divergence.ts';
import { recordLabTimeline, type LabTimeline } from './timeline.ts';

export interface RunComparison {
  readonly original: OriginalRun;
  readonly change: LabChange;
  readonly joins: readonly NodeId[];
  /** That of the changed run. */
  readonly setUp: LabConfig;
  readonly own: LabTimeline;
  readonly changed: LabTimeline;
  readonly parting: RunDivergence | null;
  /** The times that are worth drawing. */
  readonly span: NumericRange;
  /** Who is in charge when the first fault comes, if that is not the same in both runs. */
  readonly otherRoles: { readonly own: readonly string[]; readonly changed: readonly string[] } | null;
  /** How many of the reader's moves were not possible in the changed run. */
  readonly missedMoves: number;
}

/** `change` is one of `changesOf(original)`, and `joins` has a node of the original for each node that it adds. */
export function compareRuns(original: OriginalRun, change: LabChange, joins: readonly NodeId[] = []): RunComparison {
  const { setUp: ownSetUp, past, until } = original;
  const drawn: RecordedDraw[] = [];
  const chance = createRecordingChance(ownSetUp.names, drawn);
  const own = recordLabTimeline({ ...ownSetUp, timed: { ...ownSetUp.timed, chance } }, past, until);
  const { setUp, otherRoles } = withSameRoles({ original, recordedDraws: drawn, joins }, change);
  let followed: RunWithManualMoves | undefined;
  const changed = recordLabTimeline(
    { ...setUp, follow: (...start) => (followed = setUp.follow(...start)) },
    emptyRunPath,
    until,
  );
  const parting = findRunDivergence(own, changed, until);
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
  inheritance: ReplayContext,
  change: LabChange,
): Pick<RunComparison, 'otherRoles'> & { readonly setUp: ChangedLabConfig } {
  const { original } = inheritance;
  const first = buildChangedLabConfig(inheritance, change, 0);
  const at = original.faults[0]?.at;
  if (at === undefined) return { setUp: first, otherRoles: null };
  const unchanged = { ...change, part: {}, setUp: original.setUp, added: [] };
  const own = inChargeAtFault(buildChangedLabConfig(inheritance, unchanged, 0), at);
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const setUp = buildChangedLabConfig(inheritance, change, attempt);
    if (inChargeAtFault(setUp, at).join() === own.join()) return { setUp, otherRoles: null };
  }
  return { setUp: first, otherRoles: { own, changed: inChargeAtFault(first, at) } };
}

function inChargeAtFault(setUp: ChangedLabConfig, at: number): readonly string[] {
  const run = setUp.follow(setUp.timed, (fault) => run.repairNetwork(fault));
  let world = setUp.start;
  for (let next = run.next(at); next && !isFaultMove(next.move); next = run.next(at)) world = next.world;
  return findNodesInCharge(setUp, world).map((node) => setUp.names[node] ?? '');
}

/** The share of the picture that comes before the first thing that matters, and after the last. */
const MARGIN = 0.25;

/** A long healthy beginning is left out, and so is an end in which nothing changes, unless it shows that a cluster keeps working or stays broken. */
function spanOf(until: number, timelines: readonly LabTimeline[], parting: RunDivergence | null): NumericRange {
  const faults = timelines.flatMap((each) => [...each.faults, ...(each.violation ? [each.violation] : [])]);
  const times = timelines.flatMap(({ lanes, requests }) => [
    ...lanes.map(({ stretches }) => stretches.at(-1)?.at ?? 0),
    ...requests.map(({ at, endedAt }) => endedAt ?? at),
  ]);
  const last = Math.max(0, ...times, ...faults.map(({ at }) => at));
  const isCounting = ({ lanes }: LabTimeline): boolean =>
    lanes.some(({ name, stretches }) => name === '' && ['good', 'bad'].includes(stretches.at(-1)?.tone ?? ''));
  const end = timelines.some(isCounting) || last === 0 ? until : Math.min(until, Math.ceil(last * (1 + MARGIN)));
  const first = faults.length === 0 ? 0 : Math.min(parting?.at ?? Infinity, ...faults.map(({ at }) => at));
  return [Math.max(0, Math.floor(first - (end - first) * MARGIN)), end];
}

/** Replays the learner's run with one change, and compares the two runs. The wording is in `comparison-text.ts`. */
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { emptyRunPath } from '../lab-run.ts';
import type { LabConfig } from '../lab-config.ts';
import { isFaultMove } from '#optional/lab/rules/narration/fault-events.ts';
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
  /** For each node that the change adds, a node from the original run. The new node joins its side of any partition. */
  readonly joins: readonly NodeId[];
  /** The changed run's configuration. */
  readonly setUp: LabConfig;
  /** The timeline of the learner's own (original) run. */
  readonly own: LabTimeline;
  /** The changed run's timeline. */
  readonly changed: LabTimeline;
  /** The point where the two runs diverge, or `null` if they don't. */
  readonly divergence: RunDivergence | null;
  /** The time range that's worth drawing. */
  readonly span: NumericRange;
  /**
   * The names of the nodes in charge in each run when the first fault happens. `null` if they're the same, or if
   * there's no fault.
   */
  readonly roleMismatch: { readonly own: readonly string[]; readonly changed: readonly string[] } | null;
  /** How many of the learner's moves weren't possible in the changed run. */
  readonly missedMoveCount: number;
}

/**
 * Replays `original` with and without `change`, which must come from `listLabChanges(original)`. For each node that the
 * change adds, `joins` names the original node whose side it takes in a partition. Once `hasTime` returns false, the
 * runs are cut short, and the result must be discarded.
 */
export function compareRuns(
  original: OriginalRun,
  change: LabChange,
  joins: readonly NodeId[] = [],
  hasTime = (): boolean => true,
): RunComparison {
  const { setUp: originalConfig, path, until } = original;
  const recordedDraws: RecordedDraw[] = [];
  const createRandomDraw = createRecordingChance(originalConfig.names, recordedDraws);
  // Replay the original first, because that fills `recordedDraws` for the changed run.
  const own = recordLabTimeline(
    { ...originalConfig, timed: { ...originalConfig.timed, createRandomDraw } },
    path,
    until,
    hasTime,
  );
  const { setUp, roleMismatch } = findConfigWithSameRoles({ original, recordedDraws, joins }, change, hasTime);
  // Keep hold of the run that `recordLabTimeline` starts, to ask it afterwards which manual moves it missed.
  let changedRun: RunWithManualMoves | undefined;
  const changed = recordLabTimeline(
    { ...setUp, follow: (...args) => (changedRun = setUp.follow(...args)) },
    emptyRunPath,
    until,
    hasTime,
  );
  const divergence = findRunDivergence(own, changed, until);
  const span = computeVisibleSpan(until, [own, changed], divergence);
  const missedMoveCount = changedRun?.missed().length ?? 0;
  return { original, change, joins, setUp, own, changed, divergence, span, roleMismatch, missedMoveCount };
}

const MAX_SAME_ROLES_ATTEMPTS = 30;

/**
 * Builds the changed run's configuration. A new server might win the first election, and then the fault that crashed
 * the leader would hit a follower. So this tries different random numbers for anything that only the changed run has,
 * until the same nodes are in charge at the first fault. If no attempt succeeds, it returns the first, with
 * `roleMismatch` set.
 */
function findConfigWithSameRoles(
  replayContext: ReplayContext,
  change: LabChange,
  hasTime: () => boolean,
): Pick<RunComparison, 'roleMismatch'> & { readonly setUp: ChangedLabConfig } {
  const { original } = replayContext;
  const firstConfig = buildChangedLabConfig(replayContext, change, 0);
  const firstFaultTime = original.faults[0]?.at;
  if (firstFaultTime === undefined) return { setUp: firstConfig, roleMismatch: null };
  const emptyChange = { ...change, settingsOverride: {}, setUp: original.setUp, added: [] };
  const originalInCharge = findNamesInChargeAtFault(
    buildChangedLabConfig(replayContext, emptyChange, 0),
    firstFaultTime,
    hasTime,
  );
  for (let attempt = 0; attempt < MAX_SAME_ROLES_ATTEMPTS; attempt++) {
    const candidateConfig = buildChangedLabConfig(replayContext, change, attempt);
    if (findNamesInChargeAtFault(candidateConfig, firstFaultTime, hasTime).join() === originalInCharge.join()) {
      return { setUp: candidateConfig, roleMismatch: null };
    }
  }
  return {
    setUp: firstConfig,
    roleMismatch: { own: originalInCharge, changed: findNamesInChargeAtFault(firstConfig, firstFaultTime, hasTime) },
  };
}

/** Plays the run until just before its first fault, and returns the names of the nodes that are then in charge. */
function findNamesInChargeAtFault(
  labConfig: ChangedLabConfig,
  faultTime: number,
  hasTime: () => boolean,
): readonly string[] {
  const run = labConfig.follow(labConfig.timed, (fault) => run.repairNetwork(fault));
  let world = labConfig.start;
  for (
    let timedMove = run.next(faultTime);
    timedMove && !isFaultMove(timedMove.move) && hasTime();
    timedMove = run.next(faultTime)
  ) {
    world = timedMove.world;
  }
  return findNodesInCharge(labConfig, world).map((node) => labConfig.names[node] ?? '');
}

/** The margin before the first interesting moment and after the last one, as a fraction of the time range. */
const MARGIN_FRACTION = 0.25;

/**
 * Returns the time range to draw. It starts shortly before the first fault, violation or divergence, or at 0 if there's
 * no fault or violation. It ends shortly after the last activity, or at `until` if the whole cluster ends in a good or
 * bad state, to show that it keeps working or stays broken.
 */
function computeVisibleSpan(
  until: number,
  timelines: readonly LabTimeline[],
  divergence: RunDivergence | null,
): NumericRange {
  const faultsAndViolations = timelines.flatMap((timeline) => [
    ...timeline.faults,
    ...(timeline.violation ? [timeline.violation] : []),
  ]);
  const activityTimes = timelines.flatMap(({ lanes, requests }) => [
    ...lanes.map(({ segments }) => segments.at(-1)?.at ?? 0),
    ...requests.map(({ at, endedAt }) => endedAt ?? at),
  ]);
  const lastEventTime = Math.max(0, ...activityTimes, ...faultsAndViolations.map(({ at }) => at));
  const endsGoodOrBad = ({ lanes }: LabTimeline): boolean =>
    // The lane with an empty name represents the whole cluster.
    lanes.some(({ name, segments }) => name === '' && ['good', 'bad'].includes(segments.at(-1)?.tone ?? ''));
  const end =
    timelines.some(endsGoodOrBad) || lastEventTime === 0
      ? until
      : Math.min(until, Math.ceil(lastEventTime * (1 + MARGIN_FRACTION)));
  const firstEventTime =
    faultsAndViolations.length === 0
      ? 0
      : Math.min(divergence?.at ?? Infinity, ...faultsAndViolations.map(({ at }) => at));
  return [Math.max(0, Math.floor(firstEventTime - (end - firstEventTime) * MARGIN_FRACTION)), end];
}

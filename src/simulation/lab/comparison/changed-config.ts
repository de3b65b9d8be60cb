/** The set-up of a changed run, which has the faults, the luck and the reader's moves of the original. */
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import type { NetworkFault, ScheduleOptions } from '#simulation/simulator/schedule-options.ts';
import { startTimedRun } from '#simulation/simulator/schedule.ts';
import { toNodePair } from '../cut-links.ts';
import type { LabConfig } from '../lab-config.ts';
import { isFaultMove } from '#simulation/lab/narration/fault-events.ts';
import type { LabFault } from '../lab-settings.ts';
import { createReplayingChance, type RecordedDraw } from './chance.ts';
import type { LabChange } from './lab-changes.ts';
import { withManualMoves, type ManualMove, type RunWithManualMoves } from './manual-moves.ts';
import type { OriginalRun, TimestampedMove } from './original-run.ts';

export interface ChangedLabConfig extends LabConfig {
  readonly follow: (
    options: ScheduleOptions<AnyProtocol>,
    onRepair: (fault: NetworkFault) => void,
  ) => RunWithManualMoves;
}

export interface ReplayContext {
  readonly original: OriginalRun;
  readonly recordedDraws: readonly RecordedDraw[];
  /** For each node that the change adds, a node of the original on whose side it stands. */
  readonly joins: readonly NodeId[];
}

/** `attempt` decides the luck of whatever the original does not have, such as the timers of a new server. */
export function buildChangedLabConfig(
  { original, recordedDraws, joins }: ReplayContext,
  change: LabChange,
  attempt: number,
): ChangedLabConfig {
  const own = original.setUp;
  const translate = createTranslation(own, change, joins);
  const planned = (own.timed.faults ?? []).flatMap(({ at, move }) =>
    translate(move).map((each) => ({ at, move: each })),
  );
  const handMoves = original.manualMoves.flatMap((each): ManualMove[] =>
    'move' in each ? translate(each.move).map((move) => ({ ...each, move })) : [each],
  );
  const setUp = withSurroundings(own, change, planned);
  const seed = `${own.settings.seed} ${attempt}`;
  return {
    ...setUp,
    follow: (options, onRepair) => {
      const chance = createReplayingChance(setUp.names, recordedDraws, seed);
      return withManualMoves(
        startTimedRun(setUp.config, 0, { ...options, chance }, setUp.start),
        setUp,
        handMoves,
        onRepair,
      );
    },
  };
}

function withSurroundings(own: LabConfig, { setUp, part }: LabChange, planned: readonly TimestampedMove[]): LabConfig {
  // The example that lacks a rule may have other clients and another network, and that would be a second change.
  if ('broken' in part) {
    return {
      ...setUp,
      timed: own.timed,
      requestingNodes: own.requestingNodes,
      config: { ...setUp.config, requests: own.config.requests },
    };
  }
  if (part.size === undefined) return setUp;
  const faults = planned.flatMap(labFaultOf);
  const rates = own.timed.clockRates;
  const clockRates = rates && setUp.names.map((name) => rates[own.names.indexOf(name)] ?? 1);
  return {
    ...setUp,
    faults,
    settings: {
      ...setUp.settings,
      ...(faults.length > 0 && { faults }),
      ...(own.settings.clockRates && { clockRates }),
    },
    timed: { ...setUp.timed, faults: planned, ...(clockRates && { clockRates }) },
  };
}

/** Makes the function that says which moves of the changed cluster stand for a move of the original. */
function createTranslation(
  own: LabConfig,
  { setUp: { names }, added }: LabChange,
  joins: readonly NodeId[],
): (move: Move<AnyProtocol>) => readonly Move<AnyProtocol>[] {
  const renamed = (node: NodeId): NodeId => names.indexOf(own.names[node] ?? '');
  const withNewcomers = (node: NodeId): readonly NodeId[] =>
    [renamed(node), ...added.flatMap((name, index) => (joins[index] === node ? [names.indexOf(name)] : []))].filter(
      (each) => each >= 0,
    );
  return (move) => {
    if ('between' in move) {
      const [one, other] = move.between;
      return withNewcomers(one).flatMap((end) =>
        withNewcomers(other).map((otherEnd) => ({ kind: move.kind, between: toNodePair(end, otherEnd) })),
      );
    }
    if ('node' in move) return [{ ...move, node: renamed(move.node) }];
    return [{ ...move, packet: { ...move.packet, from: renamed(move.packet.from), to: renamed(move.packet.to) } }];
  };
}

function labFaultOf({ at, move }: TimestampedMove): readonly LabFault[] {
  if (!isFaultMove(move)) return [];
  if ('between' in move) return [{ at, kind: move.kind, node: move.between[0], other: move.between[1] }];
  return [{ at, kind: move.kind, node: move.node }];
}

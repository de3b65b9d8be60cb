/**
 * Builds the configuration for the changed run, which reuses the original's faults, random numbers and manual moves.
 */
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import type { NetworkFault, ScheduleOptions } from '#simulation/simulator/schedule-options.ts';
import { startTimedRun } from '#simulation/simulator/schedule.ts';
import { toNodePair } from '../cut-links.ts';
import type { LabConfig } from '../lab-config.ts';
import { isFaultMove } from '#optional/lab/rules/narration/fault-events.ts';
import type { LabFault } from '../lab-settings.ts';
import { createReplayingChance, type RecordedDraw } from './chance.ts';
import type { LabChange } from './lab-changes.ts';
import { withManualMoves, type ManualMove, type RunWithManualMoves } from './manual-moves.ts';
import type { OriginalRun, TimestampedMove } from './original-run.ts';

export interface ChangedLabConfig extends LabConfig {
  /**
   * Starts the run with the original's random numbers and manual moves. It calls `onRepair` when the learner's repair
   * of a network fault is due.
   */
  readonly follow: (
    options: ScheduleOptions<AnyProtocol>,
    onRepair: (fault: NetworkFault) => void,
  ) => RunWithManualMoves;
}

export interface ReplayContext {
  readonly original: OriginalRun;
  readonly recordedDraws: readonly RecordedDraw[];
  /** For each node that the change adds, a node from the original run. The new node joins its side of any partition. */
  readonly joins: readonly NodeId[];
}

/**
 * `attempt` seeds the random numbers for anything that the original run doesn't have, such as a new server's timers.
 */
export function buildChangedLabConfig(
  { original, recordedDraws, joins }: ReplayContext,
  change: LabChange,
  attempt: number,
): ChangedLabConfig {
  const originalConfig = original.setUp;
  const translate = createMoveTranslator(originalConfig, change, joins);
  const plannedFaults = (originalConfig.timed.faults ?? []).flatMap(({ at, move }) =>
    translate(move).map((translatedMove) => ({ at, move: translatedMove })),
  );
  const manualMoves = original.manualMoves.flatMap((manualMove): ManualMove[] =>
    'move' in manualMove ? translate(manualMove.move).map((move) => ({ ...manualMove, move })) : [manualMove],
  );
  const changedConfig = inheritEnvironment(originalConfig, change, plannedFaults);
  const seed = `${originalConfig.settings.seed} ${attempt}`;
  return {
    ...changedConfig,
    follow: (options, onRepair) => {
      const createRandomDraw = createReplayingChance(changedConfig.names, recordedDraws, seed);
      return withManualMoves(
        startTimedRun(changedConfig.config, 0, { ...options, createRandomDraw }, changedConfig.start),
        changedConfig,
        manualMoves,
        onRepair,
      );
    },
  };
}

/**
 * Carries the original run's environment (network, clients, faults and clock rates) over to the changed configuration.
 */
function inheritEnvironment(
  originalConfig: LabConfig,
  { setUp, settingsOverride }: LabChange,
  plannedFaults: readonly TimestampedMove[],
): LabConfig {
  // The example for a broken rule may have different clients or a different network, which would be a second change.
  if ('broken' in settingsOverride) {
    return {
      ...setUp,
      timed: originalConfig.timed,
      requestingNodes: originalConfig.requestingNodes,
      config: { ...setUp.config, requests: originalConfig.config.requests },
    };
  }
  // Any change other than the size keeps the same nodes, so the settings already carry the environment over.
  if (settingsOverride.size === undefined) return setUp;
  const faults = plannedFaults.flatMap(toLabFaults);
  // Match clock rates by node name. A new node's clock is accurate.
  const originalRates = originalConfig.timed.clockRates;
  const clockRates = originalRates && setUp.names.map((name) => originalRates[originalConfig.names.indexOf(name)] ?? 1);
  return {
    ...setUp,
    faults,
    settings: {
      ...setUp.settings,
      ...(faults.length > 0 && { faults }),
      ...(originalConfig.settings.clockRates && { clockRates }),
    },
    timed: { ...setUp.timed, faults: plannedFaults, ...(clockRates && { clockRates }) },
  };
}

/** Returns a function that maps a move in the original run to the equivalent moves in the changed cluster. */
function createMoveTranslator(
  originalConfig: LabConfig,
  { setUp: { names }, added }: LabChange,
  joins: readonly NodeId[],
): (move: Move<AnyProtocol>) => readonly Move<AnyProtocol>[] {
  const toChangedNodeId = (node: NodeId): NodeId => names.indexOf(originalConfig.names[node] ?? '');
  // Returns the node's new ID, unless the change removes it, plus the IDs of the added nodes that join its side.
  const withJoinedNodes = (node: NodeId): readonly NodeId[] =>
    [
      toChangedNodeId(node),
      ...added.flatMap((name, index) => (joins[index] === node ? [names.indexOf(name)] : [])),
    ].filter((nodeId) => nodeId >= 0);
  return (move) => {
    if ('between' in move) {
      const [nodeA, nodeB] = move.between;
      return withJoinedNodes(nodeA).flatMap((endA) =>
        withJoinedNodes(nodeB).map((endB) => ({ kind: move.kind, between: toNodePair(endA, endB) })),
      );
    }
    if ('node' in move) return [{ ...move, node: toChangedNodeId(move.node) }];
    return [
      {
        ...move,
        packet: { ...move.packet, from: toChangedNodeId(move.packet.from), to: toChangedNodeId(move.packet.to) },
      },
    ];
  };
}

function toLabFaults({ at, move }: TimestampedMove): readonly LabFault[] {
  if (!isFaultMove(move)) return [];
  if ('between' in move) return [{ at, kind: move.kind, node: move.between[0], other: move.between[1] }];
  return [{ at, kind: move.kind, node: move.node }];
}

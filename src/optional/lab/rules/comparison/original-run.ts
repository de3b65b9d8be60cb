/** Captures the learner's run, including everything that a changed run reuses from it. */
import { groupBy } from '#base/group-by.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { createLabRun } from '../lab-run.ts';
import type { LabConfig } from '../lab-config.ts';
import { isFaultMove } from '#optional/lab/rules/narration/fault-events.ts';
import type { RunPath, RunLocation } from '../lab-settings.ts';
import { getRunLocation, type StartedRun } from '../start-run.ts';
import { nextMoveTime, startOfRun, type ManualMove } from './manual-moves.ts';

/** A move and its virtual time. */
export interface TimestampedMove {
  readonly at: number;
  readonly move: Move<AnyProtocol>;
}

export interface OriginalRun {
  readonly setUp: LabConfig;
  /** The point that the learner had reached. */
  readonly location: RunLocation;
  /** The path that leads to `location`. */
  readonly path: RunPath;
  readonly manualMoves: readonly ManualMove[];
  /** Both scheduled and manual faults, in chronological order. */
  readonly faults: readonly TimestampedMove[];
  /** Both runs are played up to this time. */
  readonly until: number;
}

/**
 * After the last fault or manual move, both runs continue for this many average message delays, to show the effects.
 */
const MESSAGE_DELAYS_AFTER_LAST_FAULT = 150;

export function captureOriginalRun(started: StartedRun): OriginalRun {
  const { setUp, run } = started;
  const path = run.currentPath();
  const manualMoves = resolveManualMoves(setUp, path);
  const manualFaults = manualMoves.flatMap((manualMove) =>
    'move' in manualMove && isFaultMove(manualMove.move) ? [manualMove] : [],
  );
  const faults = [...(setUp.timed.faults ?? []), ...manualFaults].toSorted((a, b) => a.at - b.at);
  const [minLatency, maxLatency] = setUp.timed.link.latency;
  const lastEventTime = Math.max(faults.at(-1)?.at ?? 0, manualMoves.at(-1)?.at ?? 0);
  const until = Math.max(
    Math.floor(run.now()),
    Math.ceil(lastEventTime + MESSAGE_DELAYS_AFTER_LAST_FAULT * Math.max(1, (minLatency + maxLatency) / 2)),
  );
  return { setUp, location: getRunLocation(started, null), path, manualMoves, faults, until };
}

/** A path only stores the learner's moves as indexes, so it has to be replayed to find out what they were. */
function resolveManualMoves(labConfig: LabConfig, { made: interventions }: RunPath): readonly ManualMove[] {
  // `moveTimes[n]` is the time after `n` scheduled moves.
  const moveTimes = [startOfRun];
  const moves: Move<AnyProtocol>[] = [];
  createLabRun(labConfig, { steps: 0, made: interventions }, ({ at, move }, isManual) => {
    if (isManual) moves.push(move);
    else moveTimes.push(nextMoveTime(moveTimes.at(-1) ?? startOfRun, at));
  });
  return interventions.flatMap((intervention): ManualMove[] => {
    const moveTime = moveTimes[intervention.after] ?? startOfRun;
    if ('repaired' in intervention) return [{ ...moveTime, repaired: intervention.repaired }];
    const move = moves.shift();
    return move ? [{ ...moveTime, move }] : [];
  });
}

/**
 * Groups the nodes whose links are cut and healed in the same way throughout the run, which gives the sides of its
 * partitions. With no cuts, there's one group.
 */
export function groupNodesByPartition({ setUp, faults }: OriginalRun): readonly (readonly NodeId[])[] {
  const sides = groupBy(setUp.order, (node) => {
    const linkChanges = faults.flatMap(({ at, move }) =>
      'between' in move && move.between.includes(node)
        ? [`${at} ${move.kind} ${move.between.find((end) => end !== node)}`]
        : [],
    );
    return linkChanges.toSorted().join();
  });
  return [...sides.values()];
}

/** The reader's run, with everything that a changed run takes over from it. */
import { groupBy } from '#base/group-by.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { createLabRun } from '../lab-run.ts';
import type { LabConfig } from '../lab-config.ts';
import { isFaultMove } from '#simulation/lab/narration/fault-events.ts';
import type { RunPath, RunLocation } from '../lab-settings.ts';
import { getRunLocation, type StartedRun } from '../start-run.ts';
import { nextMoveTime, startOfRun, type ManualMove } from './manual-moves.ts';

export interface TimestampedMove {
  readonly at: number;
  readonly move: Move<AnyProtocol>;
}

export interface OriginalRun {
  readonly setUp: LabConfig;
  /** How far the reader had taken it. */
  readonly location: RunLocation;
  readonly past: RunPath;
  readonly manualMoves: readonly ManualMove[];
  /** Planned ones and those made by hand, in the order of time. */
  readonly faults: readonly TimestampedMove[];
  /** Both runs are played up to this time. */
  readonly until: number;
}

/** After the last fault, both runs go on for as long as this many messages take, so that its consequences show. */
const AFTERMATH = 150;

export function captureOriginalRun(started: StartedRun): OriginalRun {
  const { setUp, run } = started;
  const past = run.currentPath();
  const handMoves = handMovesOf(setUp, past);
  const byHand = handMoves.flatMap((each) => ('move' in each && isFaultMove(each.move) ? [each] : []));
  const faults = [...(setUp.timed.faults ?? []), ...byHand].toSorted((one, other) => one.at - other.at);
  const [least, most] = setUp.timed.link.latency;
  const last = Math.max(faults.at(-1)?.at ?? 0, handMoves.at(-1)?.at ?? 0);
  const until = Math.max(Math.floor(run.now()), Math.ceil(last + AFTERMATH * Math.max(1, (least + most) / 2)));
  return { setUp, location: getRunLocation(started, null), past, manualMoves: handMoves, faults, until };
}

/** A past knows the reader's moves only by their numbers, so it has to be played to learn what they were. */
function handMovesOf(setUp: LabConfig, { made }: RunPath): readonly ManualMove[] {
  const instants = [startOfRun];
  const moves: Move<AnyProtocol>[] = [];
  createLabRun(setUp, { steps: 0, made }, ({ at, move }, isByHand) => {
    if (isByHand) moves.push(move);
    else instants.push(nextMoveTime(instants.at(-1) ?? startOfRun, at));
  });
  return made.flatMap((each): ManualMove[] => {
    const instant = instants[each.after] ?? startOfRun;
    if ('repaired' in each) return [{ ...instant, repaired: each.repaired }];
    const move = moves.shift();
    return move ? [{ ...instant, move }] : [];
  });
}

/** The groups of nodes whose links are cut and repaired alike throughout the run. Without a cut, there is only one. */
export function groupNodesByPartition({ setUp, faults }: OriginalRun): readonly (readonly NodeId[])[] {
  const sides = groupBy(setUp.order, (node) => {
    const changes = faults.flatMap(({ at, move }) =>
      'between' in move && move.between.includes(node)
        ? [`${at} ${move.kind} ${move.between.find((end) => end !== node)}`]
        : [],
    );
    return changes.toSorted().join();
  });
  return [...sides.values()];
}

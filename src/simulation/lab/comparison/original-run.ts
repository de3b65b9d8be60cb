/** The reader's run, with everything that a changed run takes over from it. */
import { groupedBy } from '#base/group-by.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { createLabRun } from '../lab-run.ts';
import type { LabSetUp } from '../lab-config.ts';
import { isFault } from '#simulation/lab/narration/fault-events.ts';
import type { Past, RunPlace } from '../lab-settings.ts';
import { placeOf, type StartedRun } from '../start-run.ts';
import { instantAfter, startOfRun, type HandMove } from './manual-moves.ts';

export interface TimedMove {
  readonly at: number;
  readonly move: Move<AnyProtocol>;
}

export interface Original {
  readonly setUp: LabSetUp;
  /** How far the reader had taken it. */
  readonly place: RunPlace;
  readonly past: Past;
  readonly handMoves: readonly HandMove[];
  /** Planned ones and those made by hand, in the order of time. */
  readonly faults: readonly TimedMove[];
  /** Both runs are played up to this time. */
  readonly until: number;
}

/** After the last fault, both runs go on for as long as this many messages take, so that its consequences show. */
const AFTERMATH = 150;

export function originalOf(started: StartedRun): Original {
  const { setUp, run } = started;
  const past = run.past();
  const handMoves = handMovesOf(setUp, past);
  const byHand = handMoves.flatMap((each) => ('move' in each && isFault(each.move) ? [each] : []));
  const faults = [...(setUp.timed.faults ?? []), ...byHand].toSorted((one, other) => one.at - other.at);
  const [least, most] = setUp.timed.link.latency;
  const last = Math.max(faults.at(-1)?.at ?? 0, handMoves.at(-1)?.at ?? 0);
  const until = Math.max(Math.floor(run.now()), Math.ceil(last + AFTERMATH * Math.max(1, (least + most) / 2)));
  return { setUp, place: placeOf(started, null), past, handMoves, faults, until };
}

/** A past knows the reader's moves only by their numbers, so it has to be played to learn what they were. */
function handMovesOf(setUp: LabSetUp, { made }: Past): readonly HandMove[] {
  const instants = [startOfRun];
  const moves: Move<AnyProtocol>[] = [];
  createLabRun(setUp, { steps: 0, made }, ({ at, move }, isByHand) => {
    if (isByHand) moves.push(move);
    else instants.push(instantAfter(instants.at(-1) ?? startOfRun, at));
  });
  return made.flatMap((each): HandMove[] => {
    const instant = instants[each.after] ?? startOfRun;
    if ('repaired' in each) return [{ ...instant, repaired: each.repaired }];
    const move = moves.shift();
    return move ? [{ ...instant, move }] : [];
  });
}

/** The groups of nodes whose links are cut and repaired alike throughout the run. Without a cut, there is only one. */
export function nodeGroupsOf({ setUp, faults }: Original): readonly (readonly NodeId[])[] {
  const sides = groupedBy(setUp.order, (node) => {
    const changes = faults.flatMap(({ at, move }) =>
      'between' in move && move.between.includes(node)
        ? [`${at} ${move.kind} ${move.between.find((end) => end !== node)}`]
        : [],
    );
    return changes.toSorted().join();
  });
  return [...sides.values()];
}

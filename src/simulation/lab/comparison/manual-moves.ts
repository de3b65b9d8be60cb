/** Makes the moves that the reader has made in one run again in another, at the same times. */
import type { Move } from '#simulation/simulator/move.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { NetworkFault } from '#simulation/simulator/schedule-options.ts';
import type { TimedMove, TimedRun } from '#simulation/simulator/schedule.ts';
import type { LabConfig } from '../lab-config.ts';

type AnyMove = Move<AnyProtocol>;

/** A time, and how many moves the schedule has made at exactly that time. */
export interface MoveTime {
  readonly at: number;
  readonly turn: number;
}

export const startOfRun: MoveTime = { at: 0, turn: 0 };

export const nextMoveTime = (last: MoveTime, at: number): MoveTime => ({
  at,
  turn: at === last.at ? last.turn + 1 : 1,
});

export type ManualMove = MoveTime & ({ readonly move: AnyMove } | { readonly repaired: NetworkFault });

export interface RunWithManualMoves extends TimedRun<AnyProtocol> {
  /** The reader's moves that were not possible here when their time came. */
  readonly missed: () => readonly AnyMove[];
}

/** To whoever drives the run, the reader's moves look like planned ones. `run` must not have begun. */
export function withManualMoves(
  run: TimedRun<AnyProtocol>,
  { config, start }: LabConfig,
  handMoves: readonly ManualMove[],
  onRepair: (fault: NetworkFault) => void,
): RunWithManualMoves {
  let world = start;
  let last = startOfRun;
  let left = handMoves;
  let missed: readonly AnyMove[] = [];
  const noted = (happening: TimedMove<AnyProtocol>): TimedMove<AnyProtocol> => {
    world = happening.world;
    return happening;
  };
  const find = (wanted: AnyMove, isAlike: typeof isSame): AnyMove | undefined =>
    listPossibleMoves(config, world).find((move) => isAlike(move, wanted));
  const counterpartOf = (move: AnyMove): AnyMove | undefined => find(move, isSame) ?? find(move, isSameKindOfMessage);
  /** A message that the reader has lost may be sent later here, and then it is lost as soon as it leaves. */
  const lateLoss = (): AnyMove | undefined => missed.find((move) => move.kind === 'drop' && find(move, isSame));
  const isDue = (until: number, kind?: AnyMove['kind']): boolean =>
    left.some(
      (each) =>
        each.at <= until && 'move' in each && (kind ?? each.move.kind) === each.move.kind && counterpartOf(each.move),
    );
  const planned = (until: number, before: MoveTime | undefined): TimedMove<AnyProtocol> | undefined => {
    if (before && before.at === last.at && before.turn <= last.turn) return undefined;
    const happening = run.next(Math.min(until, before?.at ?? Infinity));
    if (happening) last = nextMoveTime(last, happening.at);
    return happening;
  };

  const next = (until: number): TimedMove<AnyProtocol> | undefined => {
    const lost = lateLoss();
    if (lost) {
      missed = missed.filter((move) => move !== lost);
      return noted(run.make(find(lost, isSame) ?? lost));
    }
    // A move is given up only together with a happening, so that the run does not depend on how often it stops.
    const skipped: AnyMove[] = [];
    const goOn = (happening: TimedMove<AnyProtocol>, done: number): TimedMove<AnyProtocol> => {
      if (done > 0) [left, missed] = [left.slice(done), [...missed, ...skipped]];
      return noted(happening);
    };
    for (let index = 0; ; index++) {
      const hand = left[index];
      const happening = planned(until, hand);
      if (happening) return goOn(happening, index);
      if (hand === undefined || hand.at > until) return undefined;
      if ('repaired' in hand) {
        onRepair(hand.repaired);
        continue;
      }
      const move = counterpartOf(hand.move);
      if (move) return goOn(run.make(move, hand.at), index + 1);
      skipped.push(hand.move);
    }
  };
  return {
    next,
    make: (move, at) => noted(run.make(move, at)),
    repairNetwork: run.repairNetwork,
    isDue: (until, kind) => run.isDue(until, kind) || isDue(until, kind),
    hasEnded: () => run.hasEnded() && !isDue(Infinity),
    missed: () => [...missed, ...left.flatMap((each) => ('move' in each ? [each.move] : []))],
  };
}

function isSame(one: AnyMove, other: AnyMove): boolean {
  if (one.kind !== other.kind) return false;
  if ('packet' in one && 'packet' in other) {
    return (
      isSameKindOfMessage(one, other) && JSON.stringify(one.packet.message) === JSON.stringify(other.packet.message)
    );
  }
  if ('between' in one && 'between' in other) return one.between.join() === other.between.join();
  if (one.kind === 'fire' && other.kind === 'fire' && one.timer !== other.timer) return false;
  return 'node' in one && 'node' in other && one.node === other.node;
}

function isSameKindOfMessage(one: AnyMove, other: AnyMove): boolean {
  if (one.kind !== other.kind || !('packet' in one) || !('packet' in other)) return false;
  const mine = one.packet;
  const theirs = other.packet;
  return mine.from === theirs.from && mine.to === theirs.to && mine.message.kind === theirs.message.kind;
}

/** Replays the learner's manual moves from one run in another run, at the same times. */
import { isDeepEqual } from '#base/deep-equal.ts';
import type { Move } from '#simulation/simulator/move.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { NetworkFault } from '#simulation/simulator/schedule-options.ts';
import type { TimedMove, TimedRun } from '#simulation/simulator/schedule.ts';
import type { LabConfig } from '../lab-config.ts';

type AnyMove = Move<AnyProtocol>;

/** A precise point in a run, since several moves can happen at the same virtual time. */
export interface MoveTime {
  readonly at: number;
  /** How many scheduled moves have been made at exactly the time `at`. */
  readonly turn: number;
}

export const startOfRun: MoveTime = { at: 0, turn: 0 };

export const nextMoveTime = (previous: MoveTime, at: number): MoveTime => ({
  at,
  turn: at === previous.at ? previous.turn + 1 : 1,
});

export type ManualMove = MoveTime & ({ readonly move: AnyMove } | { readonly repaired: NetworkFault });

export interface RunWithManualMoves extends TimedRun<AnyProtocol> {
  /** The learner's moves that this run hasn't made, because they weren't possible when due or are still pending. */
  readonly missed: () => readonly AnyMove[];
}

/** Wraps `run` so that the learner's moves look like scheduled ones to the caller. `run` must not have started yet. */
export function withManualMoves(
  run: TimedRun<AnyProtocol>,
  { config, start }: LabConfig,
  manualMoves: readonly ManualMove[],
  onRepair: (fault: NetworkFault) => void,
): RunWithManualMoves {
  let world = start;
  let lastMoveTime = startOfRun;
  let pendingMoves = manualMoves;
  let missedMoves: readonly AnyMove[] = [];
  const trackWorld = (timedMove: TimedMove<AnyProtocol>): TimedMove<AnyProtocol> => {
    world = timedMove.world;
    return timedMove;
  };
  const findPossibleMove = (target: AnyMove, isMatch: typeof isSameKindOfMessage): AnyMove | undefined =>
    listPossibleMoves(config, world).find((move) => isMatch(move, target));
  /** Finds the same move in this run, or else one that acts on a message of the same kind between the same nodes. */
  const findCounterpart = (move: AnyMove): AnyMove | undefined =>
    findPossibleMove(move, isDeepEqual) ?? findPossibleMove(move, isSameKindOfMessage);
  /**
   * A message that the learner dropped may be sent later in this run. This finds a missed drop that has become
   * possible, so that `next` can make it at once.
   */
  const findDelayedDrop = (): AnyMove | undefined =>
    missedMoves.find((move) => move.kind === 'drop' && findPossibleMove(move, isDeepEqual));
  /** Whether a pending manual move (of this kind, if given) is due by `until` and possible in the current world. */
  const isManualMoveDue = (until: number, kind?: AnyMove['kind']): boolean =>
    pendingMoves.some(
      (manualMove) =>
        manualMove.at <= until &&
        'move' in manualMove &&
        (kind ?? manualMove.move.kind) === manualMove.move.kind &&
        findCounterpart(manualMove.move),
    );
  /** Makes the next scheduled move, unless it's due after `until` or the next manual move has to go first. */
  const makeScheduledMove = (
    until: number,
    nextManualTime: MoveTime | undefined,
  ): TimedMove<AnyProtocol> | undefined => {
    if (nextManualTime && nextManualTime.at === lastMoveTime.at && nextManualTime.turn <= lastMoveTime.turn) {
      return undefined;
    }
    const timedMove = run.next(Math.min(until, nextManualTime?.at ?? Infinity));
    if (timedMove) lastMoveTime = nextMoveTime(lastMoveTime, timedMove.at);
    return timedMove;
  };

  /**
   * Makes one move: a delayed drop if there is one, and otherwise the next scheduled or manual move. Manual moves that
   * aren't possible are skipped.
   */
  const next = (until: number): TimedMove<AnyProtocol> | undefined => {
    const delayedDrop = findDelayedDrop();
    if (delayedDrop) {
      missedMoves = missedMoves.filter((move) => move !== delayedDrop);
      return trackWorld(run.injectMove(findPossibleMove(delayedDrop, isDeepEqual) ?? delayedDrop));
    }
    // Skipped moves only join `missedMoves` once another move is made, so that the run doesn't depend on how often it's
    // paused.
    const skippedMoves: AnyMove[] = [];
    // `consumedCount` is how many of `pendingMoves` were made, skipped or applied as a repair.
    const finishStep = (timedMove: TimedMove<AnyProtocol>, consumedCount: number): TimedMove<AnyProtocol> => {
      if (consumedCount > 0) {
        [pendingMoves, missedMoves] = [pendingMoves.slice(consumedCount), [...missedMoves, ...skippedMoves]];
      }
      return trackWorld(timedMove);
    };
    for (let index = 0; ; index++) {
      const manualMove = pendingMoves[index];
      const timedMove = makeScheduledMove(until, manualMove);
      if (timedMove) return finishStep(timedMove, index);
      if (manualMove === undefined || manualMove.at > until) return undefined;
      if ('repaired' in manualMove) {
        onRepair(manualMove.repaired);
        continue;
      }
      const move = findCounterpart(manualMove.move);
      if (move) return finishStep(run.injectMove(move, manualMove.at), index + 1);
      skippedMoves.push(manualMove.move);
    }
  };
  return {
    next,
    injectMove: (move, at) => trackWorld(run.injectMove(move, at)),
    repairNetwork: run.repairNetwork,
    isDue: (until, kind) => run.isDue(until, kind) || isManualMoveDue(until, kind),
    hasEnded: () => run.hasEnded() && !isManualMoveDue(Infinity),
    missed: () => [
      ...missedMoves,
      ...pendingMoves.flatMap((manualMove) => ('move' in manualMove ? [manualMove.move] : [])),
    ],
  };
}

function isSameKindOfMessage(a: AnyMove, b: AnyMove): boolean {
  if (a.kind !== b.kind || !('packet' in a) || !('packet' in b)) return false;
  const packetA = a.packet;
  const packetB = b.packet;
  return packetA.from === packetB.from && packetA.to === packetB.to && packetA.message.kind === packetB.message.kind;
}

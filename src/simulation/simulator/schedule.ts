/**
 * The timed driver. A seed determines how long each packet takes, which packets are lost and when each timer fires.
 * Time is virtual, and the same seed always produces the same run.
 */
import { createRandom } from '#base/random.ts';
import { initialWorld, computeTransition } from './apply.ts';
import type { Move } from './move.ts';
import { createMoveScheduler } from './move-scheduler.ts';
import type { AnyProtocol } from './protocol.ts';
import type { NetworkFault, ScheduleOptions } from './schedule-options.ts';
import type { RunConfig, World } from './world.ts';

/** A move, the time at which it happens, and the world after it. */
export interface TimedMove<P extends AnyProtocol> {
  readonly at: number;
  readonly move: Move<P>;
  readonly world: World<P>;
}

/** A timed run that the caller can advance step by step, and inject moves into. */
export interface TimedRun<P extends AnyProtocol> {
  /** Makes the next planned move, or returns `undefined` if none is due by `until`. */
  readonly next: (until: number) => TimedMove<P> | undefined;
  /**
   * Makes an unplanned move. It happens at the same time as the previous move, unless `at` is later. Injecting the same
   * moves at the same points reproduces the same run.
   */
  readonly injectMove: (move: Move<P>, at?: number) => TimedMove<P>;
  /** Stops loss or duplication for every packet sent from now on. */
  readonly repairNetwork: (fault: NetworkFault) => void;
  /** Whether a move is due by `until`. If `kind` is given, only moves of that kind count. */
  readonly isDue: (until: number, kind?: Move<P>['kind']) => boolean;
  /** Whether there are no planned moves left that could still happen. */
  readonly hasEnded: () => boolean;
}

export function startTimedRun<P extends AnyProtocol>(
  config: RunConfig<P>,
  seed: number,
  options: ScheduleOptions<P>,
  startWorld: World<P> = initialWorld(config),
): TimedRun<P> {
  const scheduler = createMoveScheduler(config, createRandom(seed), options);
  let world = startWorld;
  let now = 0;
  scheduler.planFirstMoves(world);
  const makeMove = (move: Move<P>, time = now): TimedMove<P> => {
    now = Math.max(now, time);
    const transition = computeTransition(config, world, move);
    world = transition.after;
    scheduler.planConsequences({ move, at: now }, transition);
    return { at: now, move, world };
  };
  return {
    injectMove: makeMove,
    repairNetwork: scheduler.repairNetwork,
    next: (until) => {
      const plannedMove = scheduler.next(world, until);
      return plannedMove && makeMove(plannedMove.move, plannedMove.at);
    },
    isDue: (until, kind) => scheduler.isDue(world, until, kind),
    hasEnded: () => scheduler.isEmpty(world),
  };
}

/**
 * Yields every move of a timed run in chronological order. It ends when nothing is left to happen, but the caller can
 * stop earlier.
 */
export function* schedule<P extends AnyProtocol>(
  ...args: Parameters<typeof startTimedRun<P>>
): Generator<TimedMove<P>, void> {
  const { next } = startTimedRun(...args);
  for (let timedMove = next(Infinity); timedMove; timedMove = next(Infinity)) yield timedMove;
}

/**
 * The timed driver. A seed decides how long each packet travels, which packets are lost, and when each timer fires.
 * Time is virtual, and the same seed always gives the same run.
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

/** A run that somebody can interfere with. */
export interface TimedRun<P extends AnyProtocol> {
  /** Makes the next planned move, if it happens until the given time. */
  readonly next: (until: number) => TimedMove<P> | undefined;
  /**
   * Makes a move that was not planned, at the time of the last one unless `at` is later. The same moves at the same
   * places give the same run.
   */
  readonly make: (move: Move<P>, at?: number) => TimedMove<P>;
  /** From now on, no packet that is sent is lost, or none arrives twice. */
  readonly repairNetwork: (fault: NetworkFault) => void;
  /** Whether a move is planned until the given time, and of the given kind if there is one. */
  readonly isDue: (until: number, kind?: Move<P>['kind']) => boolean;
  /** Whether nothing is planned any more. */
  readonly hasEnded: () => boolean;
}

export function startTimedRun<P extends AnyProtocol>(
  config: RunConfig<P>,
  seed: number,
  options: ScheduleOptions<P>,
  start: World<P> = initialWorld(config),
): TimedRun<P> {
  const plan = createMoveScheduler(config, createRandom(seed), options);
  let world = start;
  let now = 0;
  plan.planFirstMoves(world);
  const make = (move: Move<P>, at = now): TimedMove<P> => {
    now = Math.max(now, at);
    const result = computeTransition(config, world, move);
    world = result.after;
    plan.planConsequences({ move, at: now }, result);
    return { at: now, move, world };
  };
  return {
    make,
    repairNetwork: plan.repairNetwork,
    next: (until) => {
      const planned = plan.next(world, until);
      return planned && make(planned.move, planned.at);
    },
    isDue: (until, kind) => plan.isDue(world, until, kind),
    hasEnded: () => plan.isEmpty(world),
  };
}

/**
 * Yields every move of a run in order of time, starting from `start`. It ends when nothing is left to happen, and a
 * caller may stop earlier.
 */
export function* schedule<P extends AnyProtocol>(
  ...run: Parameters<typeof startTimedRun<P>>
): Generator<TimedMove<P>, void> {
  const { next } = startTimedRun(...run);
  for (let happening = next(Infinity); happening; happening = next(Infinity)) yield happening;
}

import type { Random } from '#base/random.ts';
import type { Move } from './move.ts';
import type { AnyProtocol, NodeId } from './protocol.ts';

export interface LinkConfig {
  /** The minimum and maximum time that a packet takes to arrive. */
  readonly latency: readonly [min: number, max: number];
  /** The fraction of packets that are lost, from 0 to 1. */
  readonly loss: number;
  /**
   * The fraction of packets that get a duplicate, from 0 to 1. A duplicate only arrives if it's no slower than the
   * original, so fewer packets than this may arrive twice.
   */
  readonly duplication: number;
}

/** An ongoing network fault, named after its rate in `LinkConfig`. */
export type NetworkFault = 'loss' | 'duplication';

/**
 * What a random number is used for. `delay` picks when a planned move happens, `loss` and `duplication` decide whether
 * those faults hit a packet, and `mishap` picks when the packet is lost or its duplicate arrives.
 */
export type RandomPurpose = 'delay' | 'mishap' | NetworkFault;
/** Returns a random number from 0 to 1. */
export type RandomDraw = (purpose: RandomPurpose) => number;

/** A delivery, timer or request that's being planned. `at` is the current time, and `minDelay` is the minimum delay. */
export interface MovePlanningContext<P extends AnyProtocol> {
  readonly move: Move<P>;
  readonly at: number;
  readonly minDelay: number;
}

/** Settings for the timed driver (`schedule.ts`). All times are virtual. */
export interface ScheduleOptions<P extends AnyProtocol> {
  /** The default for every link. */
  readonly link: LinkConfig;
  /** Overrides `link` for particular pairs of nodes, in both directions. */
  readonly links?: readonly { readonly between: readonly [NodeId, NodeId]; readonly link: LinkConfig }[];
  /**
   * Moves that are planned for fixed times. One that doesn't apply by then, such as crashing a node that's down, is
   * skipped.
   */
  readonly faults?: readonly { readonly at: number; readonly move: Move<P> }[];
  /** How long each client waits before its next request, measured from the start of the run or its last response. */
  readonly thinkTime?: readonly [min: number, max: number];
  /**
   * Each node's clock speed, in ticks per unit of time, so 1 is an accurate clock. If absent, clocks don't advance,
   * which is cheaper to simulate.
   */
  readonly clockRates?: readonly number[];
  /** Supplies the random numbers for a planned move. By default, they come straight from the seeded generator. */
  readonly createRandomDraw?: (context: MovePlanningContext<P>, seededRandom: Random) => RandomDraw;
  /**
   * Called whenever a move is planned, so that the UI can draw a packet's or timer's progress. `from` is the current
   * time, and `until` is the time of the move. `packetOrTimer` is `null` if the move involves neither.
   */
  readonly onPlanned?: (packetOrTimer: object | null, from: number, until: number) => void;
}

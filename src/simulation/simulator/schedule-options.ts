import type { Random } from '#base/random.ts';
import type { Move } from './move.ts';
import type { AnyProtocol, NodeId } from './protocol.ts';

export interface LinkConfig {
  /** The shortest and longest time that a packet travels. */
  readonly latency: readonly [least: number, most: number];
  /** The share of packets that are lost, from 0 to 1. */
  readonly loss: number;
  /** The share of packets that arrive twice, from 0 to 1. */
  readonly duplication: number;
}

/** What a network does wrong all the time, by the name of its share in `Link`. */
export type NetworkFault = 'loss' | 'duplication';

/** What a random number decides. `mishap` is the time at which a packet is lost, or at which its copy arrives. */
export type RandomPurpose = 'delay' | 'mishap' | NetworkFault;
export type RandomDraw = (purpose: RandomPurpose) => number;

/** A delivery, a timer or a request that is being planned at the time `at`, and that takes `least` or longer. */
export interface MovePlanningContext<P extends AnyProtocol> {
  readonly move: Move<P>;
  readonly at: number;
  readonly least: number;
}

export interface ScheduleOptions<P extends AnyProtocol> {
  readonly link: LinkConfig;
  /** Links that behave differently from `link`. */
  readonly links?: readonly { readonly between: readonly [NodeId, NodeId]; readonly link: LinkConfig }[];
  /** Moves that happen at fixed times, whatever else is going on. */
  readonly faults?: readonly { readonly at: number; readonly move: Move<P> }[];
  /** How long each client waits before its next request, counted from the start or from its last answer. */
  readonly thinkTime?: readonly [least: number, most: number];
  /**
   * How many ticks each node's clock makes per unit of time; 1 is a correct clock. If absent, clocks stand still, which
   * is cheaper.
   */
  readonly clockRates?: readonly number[];
  /** Supplies the random numbers for one planned move, which otherwise are the next ones of the seed. */
  readonly chance?: (planning: MovePlanningContext<P>, seeded: Random) => RandomDraw;
  /** Tells whoever draws the run when a packet will arrive or a timer will fire. `thing` is `null` for other moves. */
  readonly onPlanned?: (thing: object | null, from: number, until: number) => void;
}

/**
 * A system is anything that can be searched and replayed. Most systems consist of the worlds of a protocol, and a few
 * are written by hand.
 */
import { applyMove, initialWorld } from './apply.ts';
import { createWorldKeyFunction } from './world-keys.ts';
import type { Move } from './move.ts';
import { listPossibleMoves } from './moves.ts';
import type { AnyProtocol } from './protocol.ts';
import type { RunConfig, World } from './world.ts';

export interface System<State, Move> {
  readonly init: () => State;
  /** Every move that is possible in a state, in a fixed order. */
  readonly moves: (state: State) => readonly Move[];
  readonly apply: (state: State, move: Move) => State;
  /**
   * A search treats two states with the same key as one. Keys are only valid within this system; use a digest for
   * anything that you store.
   */
  readonly key: (state: State) => string;
  /** The state as a plain JSON value, for digests that survive refactoring. If absent, the state already is one. */
  readonly toJson?: (state: State) => unknown;
}

/**
 * The worlds of a setup, as a system. `within` sets its bounds: a world for which it returns false is not explored any
 * further.
 */
export function systemOf<P extends AnyProtocol>(
  config: RunConfig<P>,
  within: (world: World<P>) => boolean = () => true,
): System<World<P>, Move<P>> {
  return {
    init: () => initialWorld(config),
    moves: (world) => (within(world) ? listPossibleMoves(config, world) : []),
    apply: (world, move) => applyMove(config, world, move),
    key: createWorldKeyFunction(config),
    toJson: (world) => worldToJson(config, world),
  };
}

/**
 * Everything that defines a world, without the fields that only make the simulator faster. Shared links hold a digest
 * of it, so its keys must stay as they are, even if a field of the world gets another name.
 */
function worldToJson<P extends AnyProtocol>(
  config: RunConfig<P>,
  { nodes, network, cuts, budget, requestsMade, waiting, history }: World<P>,
): unknown {
  return {
    nodes,
    network: network.map(({ from, to, message }) => ({ from, to, message })),
    cuts,
    budget: { ...budget, fires: Number.isFinite(budget.fires) ? budget.fires : null },
    asked: requestsMade,
    waiting,
    ...(config.comparesHistory && { history }),
  };
}

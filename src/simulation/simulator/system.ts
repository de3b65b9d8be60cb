/**
 * A system is any state machine that can be searched and replayed. Most are built from a protocol and have worlds as
 * their states, but a few are written by hand.
 */
import { applyMove, initialWorld } from './apply.ts';
import { createWorldKeyFunction } from './world-keys.ts';
import type { Move } from './move.ts';
import { listPossibleMoves } from './moves.ts';
import type { AnyProtocol } from './protocol.ts';
import type { RunConfig, World } from './world.ts';

export interface System<State, SystemMove> {
  readonly init: () => State;
  /** Lists every possible move in a state, in a fixed order. */
  readonly moves: (state: State) => readonly SystemMove[];
  readonly apply: (state: State, move: SystemMove) => State;
  /**
   * A search treats states with the same key as identical. Keys are only valid within this system instance, so use a
   * digest for anything that you store.
   */
  readonly key: (state: State) => string;
  /**
   * Converts the state to plain JSON, so that its digest survives refactoring. Omit it if the state is already plain
   * JSON.
   */
  readonly toJson?: (state: State) => unknown;
}

/**
 * Creates a system whose states are the worlds of `config`. A world that fails `isWithinBounds` has no moves, so it
 * isn't explored any further.
 */
export function systemOf<P extends AnyProtocol>(
  config: RunConfig<P>,
  isWithinBounds: (world: World<P>) => boolean = () => true,
): System<World<P>, Move<P>> {
  return {
    init: () => initialWorld(config),
    moves: (world) => (isWithinBounds(world) ? listPossibleMoves(config, world) : []),
    apply: (world, move) => applyMove(config, world, move),
    key: createWorldKeyFunction(config),
    toJson: (world) => worldToJson(config, world),
  };
}

/**
 * Returns everything that defines a world. It leaves out the packets' keys, which are derived, and the history unless
 * `comparesHistory` is set. Share links contain a digest of this JSON, so its keys must never change, even if a field
 * of `World` is renamed.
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

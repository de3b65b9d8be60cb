/** Finds every position (game state) that's reachable from a round's opening, and each one's distance from the goal. */
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import { compileCondition } from '#simulation/puzzles/game-condition.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { createGameSync } from '../loaded-protocols.ts';

export interface PositionNode {
  readonly state: unknown;
  /** The fewest moves from the opening to this position. */
  readonly depth: number;
  /** The previous position and move on that shortest path. It's `undefined` for the opening. */
  readonly origin: { readonly from: PositionNode; readonly move: unknown } | undefined;
  /**
   * The position after each of the system's moves, by move index. An entry is `undefined` if the move breaks one of the
   * round's limits without reaching the goal. The list is empty for a goal position.
   */
  readonly next: (PositionNode | undefined)[];
  /** The fewest moves to the goal, which is `Infinity` if the position is lost. */
  movesToGoal: number;
}

export interface PositionGraph {
  readonly opening: PositionNode;
  readonly positions: readonly PositionNode[];
  readonly find: (state: unknown) => PositionNode | undefined;
}

/**
 * Returns a function that removes idle messages, which can no longer change anything, so that equivalent states get the
 * same key. It removes nothing if the guide has `keeps`, or if the round counts messages (`packets`) and doesn't set
 * `withoutIdle` itself.
 */
export function createStateNormaliser({
  game,
  round: { system, goal, guide },
}: RoundInPlay): (state: unknown) => unknown {
  const countsMessages = JSON.stringify([system.within, goal, guide]).includes('"packets"');
  const gameWithoutIdle = countsMessages ? undefined : createGameSync({ ...system, withoutIdle: true });
  const normalise = game.representative ?? (gameWithoutIdle?.ok ? gameWithoutIdle.value.representative : undefined);
  return normalise && !guide?.keeps ? normalise : (state) => state;
}

/** Returns `undefined` if there are more than `limit` positions. */
export function buildPositionGraph(play: RoundInPlay, limit: number): PositionGraph | undefined {
  const { game, round, start } = play;
  const { system } = game;
  const isGoal = compileCondition(round.goal, game);
  const normalise = createStateNormaliser(play);
  const openingState = normalise(lastState(replayAll(system, start).replay));
  const opening: PositionNode = { state: openingState, depth: 0, origin: undefined, next: [], movesToGoal: Infinity };
  const positionsByKey = new Map([[system.key(openingState), opening]]);
  // Breadth-first search: iterating over a Map also visits the entries that are added during the loop.
  for (const from of positionsByKey.values()) {
    if (positionsByKey.size > limit) return undefined;
    if (isGoal(from.state)) from.movesToGoal = 0;
    else {
      for (const move of system.moves(from.state)) {
        const nextState = normalise(system.apply(from.state, move));
        const key = game.isWithin(nextState) || isGoal(nextState) ? system.key(nextState) : undefined;
        if (key !== undefined && !positionsByKey.has(key)) {
          positionsByKey.set(key, {
            state: nextState,
            depth: from.depth + 1,
            origin: { from, move },
            next: [],
            movesToGoal: Infinity,
          });
        }
        from.next.push(key === undefined ? undefined : positionsByKey.get(key));
      }
    }
  }
  const positions = [...positionsByKey.values()];
  measureDistances(positions);
  return { opening, positions, find: (targetState) => positionsByKey.get(system.key(normalise(targetState))) };
}

/** Sets each position's `movesToGoal`, with a breadth-first search backwards from the goal positions. */
function measureDistances(positions: readonly PositionNode[]): void {
  const predecessors = new Map<PositionNode | undefined, PositionNode[]>(positions.map((position) => [position, []]));
  for (const from of positions) for (const to of from.next) predecessors.get(to)?.push(from);
  const queue = positions.filter(({ movesToGoal }) => movesToGoal === 0);
  for (const to of queue) {
    for (const from of predecessors.get(to) ?? []) {
      if (from.movesToGoal !== Infinity) continue;
      from.movesToGoal = to.movesToGoal + 1;
      queue.push(from);
    }
  }
}

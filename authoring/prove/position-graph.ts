/** Finds every position that can follow a round's opening, and how far each is from the goal. */
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import { compileCondition } from '#simulation/puzzles/game-condition.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { createGameSync } from '../loaded-protocols.ts';

export interface PositionNode {
  readonly state: unknown;
  /** How many moves after the opening it's first reached, and by which. */
  readonly depth: number;
  readonly origin: { readonly from: PositionNode; readonly move: unknown } | undefined;
  /** For each of the system's moves, the position after it. A move that breaks a limit has none. */
  readonly next: (PositionNode | undefined)[];
  /** The fewest moves to the goal, which is `Infinity` if the position is lost. */
  distance: number;
}

export interface PositionGraph {
  readonly opening: PositionNode;
  readonly positions: readonly PositionNode[];
  readonly find: (state: unknown) => PositionNode | undefined;
}

/** Removes the messages that no longer matter, unless the guide keeps some, or the round counts them and its proof does too. */
export function createStateNormaliser({
  game,
  round: { system, goal, guide },
}: RoundInPlay): (state: unknown) => unknown {
  const countsMessages = JSON.stringify([system.within, goal, guide]).includes('"packets"');
  const reduced = countsMessages ? undefined : createGameSync({ ...system, withoutIdle: true });
  const reduce = game.representative ?? (reduced?.ok ? reduced.value.representative : undefined);
  return reduce && !guide?.keeps ? reduce : (state) => state;
}

/** Returns `undefined` if there are more than `limit` positions. */
export function buildPositionGraph(play: RoundInPlay, limit: number): PositionGraph | undefined {
  const { game, round, start } = play;
  const { system } = game;
  const isGoal = compileCondition(round.goal, game);
  const reduce = createStateNormaliser(play);
  const state = reduce(lastState(replayAll(system, start).replay));
  const opening: PositionNode = { state, depth: 0, origin: undefined, next: [], distance: Infinity };
  const byKey = new Map([[system.key(state), opening]]);
  for (const from of byKey.values()) {
    if (byKey.size > limit) return undefined;
    if (isGoal(from.state)) from.distance = 0;
    else {
      for (const move of system.moves(from.state)) {
        const after = reduce(system.apply(from.state, move));
        const key = game.isWithin(after) || isGoal(after) ? system.key(after) : undefined;
        if (key !== undefined && !byKey.has(key)) {
          byKey.set(key, { state: after, depth: from.depth + 1, origin: { from, move }, next: [], distance: Infinity });
        }
        from.next.push(key === undefined ? undefined : byKey.get(key));
      }
    }
  }
  const positions = [...byKey.values()];
  measureDistances(positions);
  return { opening, positions, find: (wanted) => byKey.get(system.key(reduce(wanted))) };
}

function measureDistances(positions: readonly PositionNode[]): void {
  const sources = new Map<PositionNode | undefined, PositionNode[]>(positions.map((position) => [position, []]));
  for (const from of positions) for (const to of from.next) sources.get(to)?.push(from);
  const queue = positions.filter(({ distance }) => distance === 0);
  for (const to of queue) {
    for (const from of sources.get(to) ?? []) {
      if (from.distance !== Infinity) continue;
      from.distance = to.distance + 1;
      queue.push(from);
    }
  }
}

/** Finds the deliveries that can be made in one go, because their order decides nothing. */
import type { Game } from './game.ts';

/** With more positions than this behind the deliveries, we take it that something is left to decide. */
const MOST_POSITIONS = 150;

interface Delivery {
  readonly index: number;
  readonly after: unknown;
}

/**
 * The indexes of moves, or none if something is left to decide. Nothing is if every order of the waiting messages reaches the
 * goal, and then these are the fewest that do. Nor is there for as long as a single delivery is the only move.
 */
export function findRemainingDeliveries(
  game: Game,
  state: unknown,
  isGoal: (state: unknown) => boolean,
): readonly number[] {
  const rest = wayInEveryOrder(game, state, isGoal) ?? forcedWay(game, state, isGoal);
  // One delivery takes one tap anyway.
  return rest.length > 1 ? rest : [];
}

/** The deliveries of messages that still matter, and whether the player has any other move that does. */
function movesAt(game: Game, state: unknown, isGoal: (state: unknown) => boolean) {
  const idle = new Set(game.board(state).messages.flatMap(({ key, isIdle }) => (isIdle ? [key] : [])));
  const deliveries: Delivery[] = [];
  let hasOthers = false;
  for (const [index, step] of game.system.moves(state).entries()) {
    const [handle] = game.handles(state, step);
    if (handle?.on === 'message' && idle.has(handle.key)) continue;
    if (handle?.on !== 'message' || handle.kind !== 'deliver') {
      hasOthers = true;
      continue;
    }
    const after = game.system.apply(state, step);
    if (game.isWithin(after) || isGoal(after)) deliveries.push({ index, after });
  }
  return { deliveries, hasOthers };
}

function wayInEveryOrder(game: Game, start: unknown, isGoal: (state: unknown) => boolean): readonly number[] | null {
  const known = new Map<string, readonly number[] | null>();
  const wayFrom = (state: unknown): readonly number[] | null => {
    if (isGoal(state)) return [];
    const key = game.system.key(state);
    if (known.has(key) || known.size >= MOST_POSITIONS) return known.get(key) ?? null;
    // An order that comes back to this position would never end.
    known.set(key, null);
    let shortest: readonly number[] | null = null;
    for (const { index, after } of movesAt(game, state, isGoal).deliveries) {
      const way = wayFrom(after);
      if (way === null) return null;
      if (shortest === null || way.length + 1 < shortest.length) shortest = [index, ...way];
    }
    known.set(key, shortest);
    return shortest;
  };
  return wayFrom(start);
}

function forcedWay(game: Game, start: unknown, isGoal: (state: unknown) => boolean): readonly number[] {
  const way: number[] = [];
  let state = start;
  while (!isGoal(state) && way.length < MOST_POSITIONS) {
    const { deliveries, hasOthers } = movesAt(game, state, isGoal);
    const [only, second] = deliveries;
    if (hasOthers || !only || second) break;
    way.push(only.index);
    state = only.after;
  }
  return way;
}

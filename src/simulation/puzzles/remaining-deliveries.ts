/** Finds the deliveries that can be made in one go, because their order doesn't affect the outcome. */
import type { Game } from './game.ts';

/** If the deliveries lead to more positions than this, assume that the player still has a decision to make. */
const MAX_POSITIONS = 150;

interface Delivery {
  readonly index: number;
  readonly after: unknown;
}

/**
 * Returns the indexes of two or more deliveries that leave the player nothing to decide, or else an empty list. There's
 * nothing to decide in two cases:
 * - Every ordering of the pending messages reaches the goal. The result is then the shortest one.
 * - A single delivery is the only move. The result then continues for as long as that stays true.
 */
export function findRemainingDeliveries(
  game: Game,
  state: unknown,
  isGoal: (state: unknown) => boolean,
): readonly number[] {
  const path = findPathIfEveryOrderWins(game, state, isGoal) ?? findForcedPath(game, state, isGoal);
  // One delivery takes one tap anyway.
  return path.length > 1 ? path : [];
}

/** Lists the deliveries of non-idle messages. `hasOtherMoves` is true if the player has any other move that matters. */
function listDeliveries(game: Game, state: unknown, isGoal: (state: unknown) => boolean) {
  const idleKeys = new Set(game.board(state).messages.flatMap(({ key, isIdle }) => (isIdle ? [key] : [])));
  const deliveries: Delivery[] = [];
  let hasOtherMoves = false;
  for (const [index, move] of game.system.moves(state).entries()) {
    const [handle] = game.listMoveHandles(state, move);
    if (handle?.on === 'message' && idleKeys.has(handle.key)) continue;
    if (handle?.on !== 'message' || handle.kind !== 'deliver') {
      hasOtherMoves = true;
      continue;
    }
    const after = game.system.apply(state, move);
    if (game.isWithin(after) || isGoal(after)) deliveries.push({ index, after });
  }
  return { deliveries, hasOtherMoves };
}

/**
 * Returns the shortest sequence of deliveries that reaches the goal. Returns `null` if any ordering fails to reach it,
 * or if there are more than `MAX_POSITIONS` positions to check.
 */
function findPathIfEveryOrderWins(
  game: Game,
  start: unknown,
  isGoal: (state: unknown) => boolean,
): readonly number[] | null {
  const pathsByState = new Map<string, readonly number[] | null>();
  const findPathFrom = (state: unknown): readonly number[] | null => {
    if (isGoal(state)) return [];
    const key = game.system.key(state);
    if (pathsByState.has(key) || pathsByState.size >= MAX_POSITIONS) return pathsByState.get(key) ?? null;
    // Record a failure first, because an ordering that loops back to this position would never end.
    pathsByState.set(key, null);
    let shortestPath: readonly number[] | null = null;
    for (const { index, after } of listDeliveries(game, state, isGoal).deliveries) {
      const path = findPathFrom(after);
      if (path === null) return null;
      if (shortestPath === null || path.length + 1 < shortestPath.length) shortestPath = [index, ...path];
    }
    pathsByState.set(key, shortestPath);
    return shortestPath;
  };
  return findPathFrom(start);
}

/** Follows deliveries for as long as there's exactly one, and no other move. */
function findForcedPath(game: Game, start: unknown, isGoal: (state: unknown) => boolean): readonly number[] {
  const path: number[] = [];
  let state = start;
  while (!isGoal(state) && path.length < MAX_POSITIONS) {
    const { deliveries, hasOtherMoves } = listDeliveries(game, state, isGoal);
    const [firstDelivery, secondDelivery] = deliveries;
    if (hasOtherMoves || !firstDelivery || secondDelivery) break;
    path.push(firstDelivery.index);
    state = firstDelivery.after;
  }
  return path;
}

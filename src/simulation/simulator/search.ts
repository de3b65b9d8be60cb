/**
 * An exhaustive search over all possible moves. It finds the shortest path to a goal, or proves that the goal is
 * unreachable within the bounds.
 */
import { addDigests, createCachedCanonicalJson, formatDigest, hash64, zeroDigest } from './digest.ts';
import type { System } from './system.ts';

interface SearchOptions<State, Move> {
  /** The maximum number of states to find before giving up with `unknown`. */
  readonly limit: number;
  /** Filters the moves that the search may use. By default, it uses all of them. */
  readonly allow?: (move: Move, state: State) => boolean;
  /** Whether to compute a digest of all reachable states, which roughly doubles the running time. */
  readonly withDigest?: boolean;
  /**
   * Returns a simpler state to continue from, for example one without the packets that every node would ignore. This is
   * only sound if the simpler state can reach a goal exactly when the original can, and every path from the simpler
   * state is also a path from the original. To merge states that differ only in the IDs of interchangeable nodes, see
   * `symmetry.ts`.
   */
  readonly representative?: (state: State) => State;
  /** The number of states to expand between progress reports. Defaults to 2,000. */
  readonly slice?: number;
}

export type FoundResult<Move> = {
  readonly kind: 'found';
  /** A shortest path from the initial state. */
  readonly path: readonly Move[];
  /** The number of states that the search had found when it stopped. */
  readonly states: number;
};
export type ImpossibleResult = {
  readonly kind: 'impossible';
  /** The number of reachable states. */
  readonly states: number;
  /** The number of moves between those states. */
  readonly edges: number;
  /** The number of moves needed to reach the most distant state. */
  readonly depth: number;
  /** Sixteen hexadecimal digits, if `withDigest` is set. */
  readonly digest?: string;
};
/** The search reached its `limit`. The counts show how far it got. */
export type UnknownResult = {
  readonly kind: 'unknown';
  readonly states: number;
  readonly edges: number;
  readonly depth: number;
};
export type SearchResult<Move> = FoundResult<Move> | ImpossibleResult | UnknownResult;

export interface SearchProgress {
  /** The number of states found so far. */
  readonly states: number;
  /** The number of moves tried so far, including those that led to a state that had already been found. */
  readonly edges: number;
  /** The distance in moves from the initial state to the state being expanded. */
  readonly depth: number;
}

/** Runs a search to completion, without yielding. */
export function search<State, Move>(
  system: System<State, Move>,
  isGoal: (state: State) => boolean,
  options: SearchOptions<State, Move>,
): SearchResult<Move> {
  const slices = searchInSlices(system, isGoal, options);
  for (;;) {
    const { done, value } = slices.next();
    if (done) return value;
  }
}

/**
 * Runs a search in slices, yielding its progress after each one so that the caller can stop it. The search is
 * breadth-first, so the first goal state that it finds has a shortest path.
 */
export function* searchInSlices<State, Move>(
  system: System<State, Move>,
  isGoal: (state: State) => boolean,
  { limit, allow, withDigest = false, representative, slice = 2_000 }: SearchOptions<State, Move>,
): Generator<SearchProgress, SearchResult<Move>> {
  const getRepresentative = representative ?? ((state: State) => state);
  const initialState = getRepresentative(system.init());
  if (isGoal(initialState)) return { kind: 'found', path: [], states: 1 };
  /** Every state found so far, in order of discovery. It also serves as the queue. */
  const states: State[] = [initialState];
  /** For each state, the index of the state that it was reached from, or -1 for the initial state. */
  const parentIndexes: number[] = [-1];
  /** For each state, the move that led to it. */
  const incomingMoves: (Move | undefined)[] = [undefined];
  const visitedKeys = new Set([system.key(initialState)]);
  const toCanonicalJson = createCachedCanonicalJson();
  let digest = zeroDigest;
  let edges = 0;
  let depth = 0;
  /** The index in `states` of the first state that's more than `depth` moves away. */
  let layerEnd = 1;
  for (let index = 0; index < states.length; index++) {
    if (index === layerEnd) {
      depth++;
      layerEnd = states.length;
    }
    const state = states[index] as State;
    if (withDigest) digest = addDigests(digest, hash64(toCanonicalJson(system.toJson?.(state) ?? state)));
    for (const move of system.moves(state)) {
      if (allow && !allow(move, state)) continue;
      edges++;
      const nextState = getRepresentative(system.apply(state, move));
      const key = system.key(nextState);
      if (visitedKeys.has(key)) continue;
      if (states.length >= limit) return { kind: 'unknown', states: states.length, edges, depth };
      visitedKeys.add(key);
      states.push(nextState);
      parentIndexes.push(index);
      incomingMoves.push(move);
      if (isGoal(nextState)) {
        return {
          kind: 'found',
          path: buildPath(states.length - 1, parentIndexes, incomingMoves),
          states: states.length,
        };
      }
    }
    if ((index + 1) % slice === 0) yield { states: states.length, edges, depth };
  }
  return {
    kind: 'impossible',
    states: states.length,
    edges,
    depth,
    ...(withDigest && { digest: formatDigest(digest) }),
  };
}

/** Follows the parent links back to the initial state, and returns the moves from there to the state at `endIndex`. */
function buildPath<Move>(
  endIndex: number,
  parentIndexes: readonly number[],
  incomingMoves: readonly (Move | undefined)[],
): Move[] {
  const path: Move[] = [];
  for (let index = endIndex; index > 0; index = parentIndexes[index] as number) path.push(incomingMoves[index] as Move);
  return path.reverse();
}

/**
 * Tries all possible moves. It finds the shortest path to a goal, or proves that the goal cannot be reached within the
 * bounds.
 */
import { addDigests, createCachedCanonicalJson, formatDigest, hash64, zeroDigest } from './digest.ts';
import type { System } from './system.ts';

interface SearchOptions<State, Move> {
  /** How many states the search may find before it gives up and answers `unknown`. */
  readonly limit: number;
  /** Which moves may be used. If absent, all of them. */
  readonly allow?: (move: Move, state: State) => boolean;
  /** Whether to compute a digest of all reachable states, which about doubles the running time. */
  readonly withDigest?: boolean;
  /**
   * Returns a smaller state to continue from, for example one without packets that every node would ignore. This is
   * only sound if the smaller state can reach a goal exactly when the original can, and if every path from the smaller
   * state is also a path from the original. To merge states that differ only in the names of interchangeable nodes, see
   * `symmetry.ts`.
   */
  readonly representative?: (state: State) => State;
  /** From how many states the search goes on before it reports its progress again. */
  readonly slice?: number;
}

export type FoundResult<Move> = {
  readonly kind: 'found';
  /** A shortest path from the initial state. */
  readonly path: readonly Move[];
  readonly states: number;
};
export type ImpossibleResult = {
  readonly kind: 'impossible';
  /** The number of reachable states, and of the moves between them. */
  readonly states: number;
  readonly edges: number;
  /** How many moves it takes to reach the most distant state. */
  readonly depth: number;
  /** Sixteen hexadecimal digits, if `withDigest` is set. */
  readonly digest?: string;
};
export type UnknownResult = {
  readonly kind: 'unknown';
  readonly states: number;
  readonly edges: number;
  readonly depth: number;
};
export type SearchResult<Move> = FoundResult<Move> | ImpossibleResult | UnknownResult;

export interface SearchProgress {
  readonly states: number;
  readonly edges: number;
  readonly depth: number;
}

/** Runs a search to its end without a break. */
export function search<State, Move>(
  system: System<State, Move>,
  goal: (state: State) => boolean,
  options: SearchOptions<State, Move>,
): SearchResult<Move> {
  const slices = searchInSlices(system, goal, options);
  for (;;) {
    const { done, value } = slices.next();
    if (done) return value;
  }
}

/**
 * Runs the same search in slices: it yields its progress, and the caller may stop at any yield. This is a breadth-first
 * search, so the first goal state that it finds is a nearest one.
 */
export function* searchInSlices<State, Move>(
  system: System<State, Move>,
  goal: (state: State) => boolean,
  { limit, allow, withDigest = false, representative, slice = 2_000 }: SearchOptions<State, Move>,
): Generator<SearchProgress, SearchResult<Move>> {
  const representativeOf = representative ?? ((state: State) => state);
  const init = representativeOf(system.init());
  if (goal(init)) return { kind: 'found', path: [], states: 1 };
  /** All states, in the order in which they were found. */
  const states: State[] = [init];
  /** For each state, the index of the state from which it was reached. The first state has none. */
  const parents: number[] = [-1];
  /** For each state, the move that led to it. */
  const lastMoves: (Move | undefined)[] = [undefined];
  const keys = new Set([system.key(init)]);
  const textOf = createCachedCanonicalJson();
  let digest = zeroDigest;
  let edges = 0;
  let depth = 0;
  /** The number of states that are at most `depth` moves away. */
  let layerEnd = 1;
  for (let index = 0; index < states.length; index++) {
    if (index === layerEnd) {
      depth++;
      layerEnd = states.length;
    }
    const state = states[index] as State;
    if (withDigest) digest = addDigests(digest, hash64(textOf(system.toJson?.(state) ?? state)));
    for (const move of system.moves(state)) {
      if (allow && !allow(move, state)) continue;
      edges++;
      const reached = representativeOf(system.apply(state, move));
      const key = system.key(reached);
      if (keys.has(key)) continue;
      if (states.length >= limit) return { kind: 'unknown', states: states.length, edges, depth };
      keys.add(key);
      states.push(reached);
      parents.push(index);
      lastMoves.push(move);
      if (goal(reached)) {
        return { kind: 'found', path: pathTo(states.length - 1, parents, lastMoves), states: states.length };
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

/** Follows the parents back to the first state, and returns the moves that lead from there to the state `end`. */
function pathTo<Move>(end: number, parents: readonly number[], lastMoves: readonly (Move | undefined)[]): Move[] {
  const path: Move[] = [];
  for (let index = end; index > 0; index = parents[index] as number) path.push(lastMoves[index] as Move);
  return path.reverse();
}

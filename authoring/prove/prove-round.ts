/**
 * Proves what a puzzle claims, with the same search that the app runs on the learner's device. Because a search is slow,
 * its result is stored in the puzzle's file, and the build only replays the stored solution.
 */
import type { Round, PuzzleTrap, Truth } from '#content/puzzles/puzzle.ts';
import type { SearchProgress } from '#simulation/simulator/search.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { proveInSlices, proveTrapInSlices, type ProofResult } from '#simulation/puzzles/prove.ts';

export interface TrapProof {
  readonly trap: PuzzleTrap;
  readonly proof: ProofResult;
}

export interface RoundProof {
  readonly proof: ProofResult;
  readonly traps: readonly TrapProof[];
  /** Absent if a search gave up, or if a trap reaches the goal. */
  readonly truth?: Truth;
}

export interface ProvingOptions {
  /** The number of states after which a search gives up. */
  readonly limit: number;
  readonly onProgress?: (progress: SearchProgress) => void;
}

/** Searches for a round's goal and tries each of its traps. The `truth` in the result belongs in the puzzle's file. */
export function proveRound(game: Game, round: Pick<Round, 'goal' | 'traps'>, options: ProvingOptions): RoundProof {
  const { limit, onProgress = () => undefined } = options;
  const search = { limit, slice: 20_000 };
  const proof = searchToEnd(proveInSlices(game, round.goal, search), onProgress);
  const traps = round.traps.map((trap) => ({
    trap,
    proof: searchToEnd(proveTrapInSlices(game, round.goal, trap, search), onProgress),
  }));
  const isSound = proof.kind !== 'unknown' && traps.every((each) => each.proof.kind === 'impossible');
  return isSound ? { proof, traps, truth: truthOf(game, proof, traps) } : { proof, traps };
}

function searchToEnd(
  search: Generator<SearchProgress, ProofResult>,
  onProgress: (progress: SearchProgress) => void,
): ProofResult {
  for (;;) {
    const { done, value } = search.next();
    if (done) return value;
    onProgress(value);
  }
}

function truthOf(game: Game, proof: Exclude<ProofResult, { kind: 'unknown' }>, tried: readonly TrapProof[]): Truth {
  const searched = {
    states: proof.states,
    ...(tried.length > 0 && { traps: Object.fromEntries(tried.map((each) => [each.trap.id, each.proof.states])) }),
  };
  if (proof.kind === 'possible') {
    return { kind: 'possible', par: proof.path.length, path: [...proof.path], ...searched };
  }
  const { depth, digest = '' } = proof;
  return { kind: 'impossible', depth, digest, bounds: [...game.bounds], ...searched };
}

/**
 * Proves whether a puzzle's round can be solved, using the same search that the app runs on the learner's device.
 * Searching is slow, so the result is stored in the puzzle's file and the build only replays the stored solution.
 */
import type { Round, PuzzleTrap, Truth } from '#content/puzzles/puzzle.ts';
import type { SearchProgress } from '#simulation/simulator/search.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { proveInSlices, proveTrapInSlices, type ProofResult } from '#simulation/puzzles/prove.ts';

/** A trap is a tempting strategy that's meant to fail. `proof` is the result of searching with only that strategy. */
export interface TrapProof {
  readonly trap: PuzzleTrap;
  readonly proof: ProofResult;
}

export interface RoundProof {
  readonly proof: ProofResult;
  readonly traps: readonly TrapProof[];
  /** The summary to store in the puzzle's file. Absent if a search gave up, or if a trap reaches the goal. */
  readonly truth?: Truth;
}

export interface ProvingOptions {
  /** The number of states after which a search gives up. */
  readonly limit: number;
  readonly onProgress?: (progress: SearchProgress) => void;
}

/**
 * Searches for a round's goal and tries each of its traps. The caller stores the result's `truth` in the puzzle's file.
 */
export function proveRound(game: Game, round: Pick<Round, 'goal' | 'traps'>, options: ProvingOptions): RoundProof {
  const { limit, onProgress = () => undefined } = options;
  // `slice` is the number of states between progress reports.
  const searchOptions = { limit, slice: 20_000 };
  const proof = searchToEnd(proveInSlices(game, round.goal, searchOptions), onProgress);
  const traps = round.traps.map((trap) => ({
    trap,
    proof: searchToEnd(proveTrapInSlices(game, round.goal, trap, searchOptions), onProgress),
  }));
  const isProven = proof.kind !== 'unknown' && traps.every((trapProof) => trapProof.proof.kind === 'impossible');
  return isProven ? { proof, traps, truth: buildTruth(game, proof, traps) } : { proof, traps };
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

function buildTruth(
  game: Game,
  proof: Exclude<ProofResult, { kind: 'unknown' }>,
  trapProofs: readonly TrapProof[],
): Truth {
  const searchStats = {
    states: proof.states,
    ...(trapProofs.length > 0 && {
      traps: Object.fromEntries(trapProofs.map((trapProof) => [trapProof.trap.id, trapProof.proof.states])),
    }),
  };
  if (proof.kind === 'possible') {
    return { kind: 'possible', par: proof.path.length, path: [...proof.path], ...searchStats };
  }
  const { depth, digest = '' } = proof;
  return { kind: 'impossible', depth, digest, bounds: [...game.bounds], ...searchStats };
}

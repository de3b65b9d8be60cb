import { useRef, useState } from 'preact/hooks';
import { hasMultiMoveTaps } from '#simulation/puzzles/guide/taps.ts';
import { pathStartsWith, type MovePath } from '#simulation/puzzles/play.ts';
import { toSolverFailure } from '#view/figures/proof/use-proof.ts';
import { isRoundImpossible } from '#simulation/puzzles/judge.ts';
import { MAX_PROOF_STATES } from '#simulation/puzzles/prove.ts';
import type { PathOutcome } from '#device/services/simulation/search-service.ts';
import { useServices } from '#device/services/services.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { getSolutionPath } from '#simulation/puzzles/attempt.ts';
import type { PuzzleStageProps } from '../stage-props.ts';

/** `never` means that the goal isn't reachable from any position in the round. */
export type GoalReachability = PathOutcome | { readonly kind: 'never' };

/** After this long, the search is stopped without an answer. */
const SEARCH_TIMEOUT_MS = 2_000;

/**
 * Finds out whether the goal is reachable from the player's position. `answer` is `null` until `findPath` has finished,
 * and again after any move.
 */
export function usePathToGoal({ roundInPlay: { round }, attempt }: PuzzleStageProps) {
  const { searches } = useServices();
  const { indexes: playedPath } = attempt.play.replay;
  // `after` holds the moves that had been made when the question was asked.
  const [result, setResult] = useState<{ readonly after: MovePath; readonly reachability: GoalReachability } | null>(
    null,
  );
  const [isSearching, setSearching] = useState(false);
  const latestPath = useRef(playedPath);
  latestPath.current = playedPath;
  /** Finds and announces the answer. Resolves to `null` if the player has moved in the meantime. */
  const findPath = async (describeOutcome: (outcome: GoalReachability) => string): Promise<GoalReachability | null> => {
    const outcome = findStoredAnswer() ?? (await search());
    if (latestPath.current !== playedPath) return null;
    setResult({ after: playedPath, reachability: outcome });
    announce(describeOutcome(outcome));
    return outcome;
  };
  /**
   * Answers without a search if the round is impossible, or if the player is still on a stored solution. Otherwise,
   * returns `null`.
   */
  const findStoredAnswer = (): GoalReachability | null => {
    if (isRoundImpossible(round)) return { kind: 'never' };
    const guidedPath = hasMultiMoveTaps(round.guide) ? round.guideProof?.path : undefined;
    const path = [guidedPath, getSolutionPath(round)].find(
      (candidate) => candidate && pathStartsWith(candidate, playedPath),
    );
    return path ? { kind: 'open', path: path.slice(playedPath.length) } : null;
  };
  const search = async (): Promise<PathOutcome> => {
    setSearching(true);
    const controller = new AbortController();
    const { signal } = controller;
    const timer = setTimeout(() => controller.abort(), SEARCH_TIMEOUT_MS);
    const request = { system: round.system, goal: round.goal, limit: MAX_PROOF_STATES, made: playedPath };
    const outcome = await searches.findPath(request, { signal, onProgress: () => undefined }).catch(toSolverFailure);
    clearTimeout(timer);
    setSearching(false);
    return outcome;
  };
  return { answer: result?.after === playedPath ? result.reachability : null, isSearching, findPath };
}

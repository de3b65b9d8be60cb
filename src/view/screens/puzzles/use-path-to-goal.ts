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
import type { PuzzleStageProps } from './stage-props.ts';

/** `never`: no position of the round leads to the goal. */
export type GoalReachability = PathOutcome | { readonly kind: 'never' };

/** After this time, the search says that it does not know. */
const PATIENCE_MS = 2_000;

/** Whether the goal can be reached from the player’s position, and whether that search is still running. A move makes the answer old. */
export function usePathToGoal({ roundInPlay: { round }, attempt }: PuzzleStageProps) {
  const { searches } = useServices();
  const { indexes } = attempt.play.replay;
  const [found, setFound] = useState<{ readonly after: MovePath; readonly outlook: GoalReachability } | null>(null);
  const [isSearching, setSearching] = useState(false);
  const latest = useRef(indexes);
  latest.current = indexes;
  const findPath = async (told: (outcome: GoalReachability) => string): Promise<GoalReachability | null> => {
    const outcome = known() ?? (await search());
    if (latest.current !== indexes) return null;
    setFound({ after: indexes, outlook: outcome });
    announce(told(outcome));
    return outcome;
  };
  /** What has been proven already needs no search. */
  const known = (): GoalReachability | null => {
    if (isRoundImpossible(round)) return { kind: 'never' };
    const byTaps = hasMultiMoveTaps(round.guide) ? round.guideProof?.path : undefined;
    const path = [byTaps, getSolutionPath(round)].find((each) => each && pathStartsWith(each, indexes));
    return path ? { kind: 'open', path: path.slice(indexes.length) } : null;
  };
  const search = async (): Promise<PathOutcome> => {
    setSearching(true);
    const patience = new AbortController();
    const { signal } = patience;
    const timer = setTimeout(() => patience.abort(), PATIENCE_MS);
    const question = { system: round.system, goal: round.goal, limit: MAX_PROOF_STATES, made: indexes };
    const outcome = await searches.findPath(question, { signal, onProgress: () => undefined }).catch(toSolverFailure);
    clearTimeout(timer);
    setSearching(false);
    return outcome;
  };
  return { answer: found?.after === indexes ? found.outlook : null, isSearching, findPath };
}

/** Explains the moves of a solved round, using the player's own path where possible and a shortest path otherwise. */
import type { ProvenRound } from '#content/compiled.ts';
import type { MovePath } from '#simulation/puzzles/play.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { interpolateObservations, compileCondition } from '#simulation/puzzles/game-condition.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { getSolutionPath } from '#simulation/puzzles/attempt.ts';

export interface ExplainedStep {
  /** The move as a sentence, without a full stop. */
  readonly move: string;
  /** Why the move was needed, if the round explains it. */
  readonly why: string | undefined;
  /** The parts of the goal that this move reached. */
  readonly reached: readonly string[];
}

interface ExplainedPaths {
  /** The player's own path. Empty if they have none, or if it's longer than the stored solution. */
  readonly own: readonly ExplainedStep[];
  /** The stored shortest solution. Empty if `own` is shown and already includes all of its explanations. */
  readonly stored: readonly ExplainedStep[];
}

export function explainSolutionPaths(game: Game, round: ProvenRound, ownPath: MovePath): ExplainedPaths {
  const storedSteps = listPathSteps(game, round, getSolutionPath(round));
  const explainedStoredSteps = explainStoredPath(game, round);
  const explanations = explainedStoredSteps.map(({ why }) => why);
  if (ownPath.length === 0 || ownPath.length > storedSteps.length) return { own: [], stored: explainedStoredSteps };
  // A move's explanation is only true in the position where the stored path makes that move.
  const ownSteps = listPathSteps(game, round, ownPath).map(({ step, position }) => {
    const matchIndex = storedSteps.findIndex(
      (stored) => stored.position === position && stored.step.move === step.move,
    );
    return { ...step, why: explanations[matchIndex] };
  });
  const coversAllExplanations = explanations.every(
    (why) => why === undefined || ownSteps.some((step) => step.why === why),
  );
  return { own: ownSteps, stored: coversAllExplanations ? [] : explainedStoredSteps };
}

const explainStoredPath = (game: Game, round: ProvenRound): readonly ExplainedStep[] =>
  listPathSteps(game, round, getSolutionPath(round)).map(({ step }) => ({
    ...step,
    why: round.why?.find(({ of }) => of === step.move)?.text,
  }));

/** Lists a path's moves as unexplained steps, each with the key of the position it's made from. */
function listPathSteps(game: Game, { parts }: ProvenRound, path: MovePath) {
  const { states, moves } = replayAll(game.system, path).replay;
  return moves.map((move, index) => {
    const before = states[index];
    const after = states[index + 1];
    const reachedParts = parts.filter(
      ({ when }) => compileCondition(when, game)(after) && !compileCondition(when, game)(before),
    );
    const step: ExplainedStep = {
      move: game.describeMove(before, move),
      why: undefined,
      reached: reachedParts.map(({ text }) => interpolateObservations(text, game, after)),
    };
    return { step, position: game.system.key(before) };
  });
}

/** Explains the moves of a solved round: those of the player as far as possible, and otherwise those of a shortest path. */
import type { ProvenRound } from '#content/compiled.ts';
import type { MovePath } from '#simulation/puzzles/play.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { interpolateObservations, compileCondition } from '#simulation/puzzles/game-condition.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { getSolutionPath } from '#simulation/puzzles/attempt.ts';

export interface ExplainedStep {
  /** The move as a sentence without its full stop. */
  readonly move: string;
  readonly why: string | undefined;
  /** The parts of the goal that the move has reached. */
  readonly reached: readonly string[];
}

interface ExplainedPaths {
  /** The player’s own path. Empty if a shorter one exists. */
  readonly own: readonly ExplainedStep[];
  /** The stored path. Empty if everything that there is to say about it has been said about the player’s own path. */
  readonly stored: readonly ExplainedStep[];
}

export function explainSolutionPaths(game: Game, round: ProvenRound, ownPath: MovePath): ExplainedPaths {
  const stored = movesOf(game, round, getSolutionPath(round));
  const explained = storedPath(game, round);
  const whys = explained.map(({ why }) => why);
  if (ownPath.length === 0 || ownPath.length > stored.length) return { own: [], stored: explained };
  // What was written about a move is only true in the position in which the stored path makes it.
  const own = movesOf(game, round, ownPath).map(({ step, position }) => {
    const alike = stored.findIndex((other) => other.position === position && other.step.move === step.move);
    return { ...step, why: whys[alike] };
  });
  const isAllTold = whys.every((why) => why === undefined || own.some((step) => step.why === why));
  return { own, stored: isAllTold ? [] : explained };
}

const storedPath = (game: Game, round: ProvenRound): readonly ExplainedStep[] =>
  movesOf(game, round, getSolutionPath(round)).map(({ step }) => ({
    ...step,
    why: round.why?.find(({ of }) => of === step.move)?.text,
  }));

/** The moves of a path, each with the key of the position in which it is made. */
function movesOf(game: Game, { parts }: ProvenRound, path: MovePath) {
  const { states, moves } = replayAll(game.system, path).replay;
  return moves.map((move, index) => {
    const before = states[index];
    const after = states[index + 1];
    const reached = parts.filter(
      ({ when }) => compileCondition(when, game)(after) && !compileCondition(when, game)(before),
    );
    const step: ExplainedStep = {
      move: game.describeMove(before, move),
      why: undefined,
      reached: reached.map(({ text }) => interpolateObservations(text, game, after)),
    };
    return { step, position: game.system.key(before) };
  });
}

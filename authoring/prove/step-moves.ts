/**
 * Solves a lesson step's `move` action, in which the learner has to reach a goal in at most `ask.moves` moves. It tries
 * every sequence.
 */
import { failed, ok, type Result } from '#base/result.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { listArrivedMessages } from '#view/figures/game-replay/final-board.ts';
import { listBoardMoves } from '#simulation/puzzles/board-moves.ts';
import {
  findMistakeFeedback,
  computeStepGoalStatus,
  buildStepBoard,
  createStepPlay,
} from '#view/figures/game-replay/step-play.ts';
import { listFactNames } from '#view/figures/board-model/node-tags.ts';
import { findConditionErrors, compileCondition } from '#simulation/puzzles/game-condition.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { createGameSync } from '../loaded-protocols.ts';
import { memoiseByObject } from '../memoise.ts';

type MoveList = NonNullable<StepActionOf<'move'>['solution']>;

interface PlayedPath {
  readonly state: unknown;
  readonly moves: MoveList;
}

interface LosingPath {
  readonly moves: MoveList;
  /** The feedback that the step gives for this mistake, if any. */
  readonly reply?: string | undefined;
}

/** Anything with more paths than this should be a puzzle rather than a step. */
const MAX_PATHS = 3000;

/** Returns a shortest solution, or an error that explains why the step wouldn't work. */
export const solveMoveStep = memoiseByObject((ask: StepActionOf<'move'>): Result<MoveList, string> => {
  const gameResult = createGameSync(ask.system);
  if (!gameResult.ok) return failed(`system.${gameResult.error.path}: ${gameResult.error.reason}`);
  const game = gameResult.value;
  const openingPath = resolveOpeningPath(game, ask);
  const state = lastState(replayAll(game.system, openingPath).replay);
  // `openingPath` stops at the first move in `start` that can't be played.
  const unplayableMove = ask.start?.[openingPath.length];
  if (unplayableMove !== undefined) {
    return failed(`“${unplayableMove}” cannot be done here; what can: ${describePossibleMoves(game, state)}`);
  }
  const [conditionError] = findConditionErrors(ask.goal, game, state);
  if (conditionError !== undefined) return failed(conditionError);
  const isGoal = compileCondition(ask.goal, game);
  if (isGoal(state)) return failed('the goal is reached before the reader has moved');
  const allPaths = enumeratePaths(game, isGoal, { state, moves: [] }, ask.moves);
  if (allPaths.length > MAX_PATHS) {
    return failed(`there are more than ${MAX_PATHS} ways, so give the reader fewer moves`);
  }
  const winningPaths = allPaths.filter((played) => isGoal(played.state));
  // If two solutions are equally short, prefer the one that involves fewer nodes, because it's easier to follow.
  const [shortest] = winningPaths.toSorted(
    (a, b) =>
      a.moves.length - b.moves.length || countReceivers(game, openingPath, a) - countReceivers(game, openingPath, b),
  );
  if (!shortest) {
    return failed(`no way reaches the goal in time; the first moves: ${describePossibleMoves(game, state)}`);
  }
  const losingPath = allPaths.find((played) => !isGoal(played.state));
  if (!losingPath) return failed('every way reaches the goal, so the reader decides nothing');
  const path = [...openingPath, ...shortest.moves.map(({ index }) => index)];
  const visitedStates = [...replayAll(game.system, path).replay.states, losingPath.state];
  const factsError = findShownFactsError(ask, game, visitedStates);
  return factsError === null ? ok(shortest.moves) : failed(factsError);
});

/**
 * Finds a shortest sequence of the board's moves after which the goal can't be reached in time. `moves` is empty if
 * there's no such sequence, or if `solveMoveStep` fails.
 */
export const findLosingMoves = memoiseByObject((ask: StepActionOf<'move'>): LosingPath => {
  const game = createGameSync(ask.system);
  const solution = solveMoveStep(ask);
  if (!game.ok || !solution.ok) return { moves: [] };
  const play = createStepPlay(game.value, { ...ask, solution: solution.value });
  const queue: MoveList[] = [[]];
  // Breadth-first search: the loop also visits the entries that are pushed on to the queue.
  for (const prefix of queue) {
    const playedIndexes = prefix.map(({ index }) => index);
    for (const { index, sentence } of buildStepBoard(play, playedIndexes).moves) {
      const status = computeStepGoalStatus(play, [...playedIndexes, index]);
      if (status === 'open') queue.push([...prefix, { index, sentence }]);
      else if (status !== 'won') {
        return { moves: [...prefix, { index, sentence }], reply: findMistakeFeedback(play, [...playedIndexes, index]) };
      }
    }
  }
  return { moves: [] };
});

/** Counts the distinct nodes that receive a message after the opening moves. */
function countReceivers(game: Game, openingPath: readonly number[], played: PlayedPath): number {
  const { replay } = replayAll(game.system, [...openingPath, ...played.moves.map(({ index }) => index)]);
  const replayAfterOpening = {
    ...replay,
    states: replay.states.slice(openingPath.length),
    moves: replay.moves.slice(openingPath.length),
  };
  return new Set(listArrivedMessages(game, replayAfterOpening).map(({ to }) => to)).size;
}

/**
 * Returns an error if the step has both `shows` and `hides`, or if `shows` names a fact that's in none of the states.
 */
function findShownFactsError(
  { shows, hides }: StepActionOf<'move'>,
  game: Game,
  states: readonly unknown[],
): string | null {
  if (shows === undefined) return null;
  if (hides !== undefined) return 'a step names either the facts that it shows or those that it hides';
  const factNames = new Set(states.flatMap((state) => game.board(state).nodes.flatMap(listFactNames)));
  const unknownFact = shows.find((name) => !factNames.has(name));
  return unknownFact === undefined
    ? null
    : `shows: there is no fact “${unknownFact}”; there are ${[...factNames].join(', ')}`;
}

/**
 * Lists every path that reaches the goal, gets stuck or uses up `maxMoves`. It stops early once there are more than
 * `MAX_PATHS`.
 */
function enumeratePaths(
  game: Game,
  isGoal: (state: unknown) => boolean,
  initialPath: PlayedPath,
  maxMoves: number,
): readonly PlayedPath[] {
  const extendPath = (played: PlayedPath): readonly PlayedPath[] => {
    const systemMoves = game.system.moves(played.state);
    const boardMoves = isGoal(played.state) ? [] : listBoardMoves(game, played.state, isGoal);
    if (boardMoves.length === 0) return [played];
    return boardMoves.map(({ index, sentence }) => ({
      state: game.system.apply(played.state, systemMoves[index]),
      moves: [...played.moves, { index, sentence }],
    }));
  };
  let paths: readonly PlayedPath[] = [initialPath];
  for (let moveCount = 0; moveCount < maxMoves && paths.length <= MAX_PATHS; moveCount++) {
    paths = paths.flatMap(extendPath);
  }
  return paths;
}

const describePossibleMoves = (game: Game, state: unknown): string =>
  game.system
    .moves(state)
    .map((move) => game.describeMove(state, move))
    .join('; ');

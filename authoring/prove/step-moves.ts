/** Tries every way to spend the few moves of a step. */
import { failed, ok, type Result } from '#base/result.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { listArrivedMessages } from '#view/figures/play/final-board.ts';
import { listBoardMoves } from '#simulation/puzzles/board-moves.ts';
import {
  findMistakeFeedback,
  computeStepGoalStatus,
  buildStepBoard,
  createStepPlay,
} from '#view/figures/play/step-play.ts';
import { listFactNames } from '#view/figures/board/node-tags.ts';
import { findConditionErrors, compileCondition } from '#simulation/puzzles/game-condition.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { createGameSync } from '../loaded-protocols.ts';
import { memoiseByObject } from '../memoise.ts';

type Solution = NonNullable<StepActionOf<'move'>['solution']>;

interface Way {
  readonly state: unknown;
  readonly moves: Solution;
}

interface Miss {
  readonly moves: Solution;
  readonly reply?: string | undefined;
}

/** More ways than this are a puzzle, and no longer a step. */
const MOST_WAYS = 3000;

/** A shortest way to the goal, or why the step would not work. */
export const solveMoveStep = memoiseByObject((ask: StepActionOf<'move'>): Result<Solution, string> => {
  const loaded = createGameSync(ask.system);
  if (!loaded.ok) return failed(`system.${loaded.error.path}: ${loaded.error.reason}`);
  const game = loaded.value;
  const start = resolveOpeningPath(game, ask);
  const state = lastState(replayAll(game.system, start).replay);
  const stuck = ask.start?.[start.length];
  if (stuck !== undefined) return failed(`“${stuck}” cannot be done here; what can: ${possibleIn(game, state)}`);
  const [unknown] = findConditionErrors(ask.goal, game, state);
  if (unknown !== undefined) return failed(unknown);
  const isGoal = compileCondition(ask.goal, game);
  if (isGoal(state)) return failed('the goal is reached before the reader has moved');
  const ends = endsOf(game, isGoal, { state, moves: [] }, ask.moves);
  if (ends.length > MOST_WAYS) return failed(`there are more than ${MOST_WAYS} ways, so give the reader fewer moves`);
  const solved = ends.filter((way) => isGoal(way.state));
  // Of two equally short ways, the one that involves fewer nodes is easier to follow.
  const [shortest] = solved.toSorted(
    (one, other) =>
      one.moves.length - other.moves.length || receiversIn(game, start, one) - receiversIn(game, start, other),
  );
  if (!shortest) return failed(`no way reaches the goal in time; the first moves: ${possibleIn(game, state)}`);
  const missed = ends.find((way) => !isGoal(way.state));
  if (!missed) return failed('every way reaches the goal, so the reader decides nothing');
  const path = [...start, ...shortest.moves.map(({ index }) => index)];
  const seen = [...replayAll(game.system, path).replay.states, missed.state];
  const wrongFacts = showsError(ask, game, seen);
  return wrongFacts === null ? ok(shortest.moves) : failed(wrongFacts);
});

/** A shortest way on the board that puts the goal out of reach. It has no moves if the step would not work. */
export const findLosingMoves = memoiseByObject((ask: StepActionOf<'move'>): Miss => {
  const game = createGameSync(ask.system);
  const solution = solveMoveStep(ask);
  if (!game.ok || !solution.ok) return { moves: [] };
  const play = createStepPlay(game.value, { ...ask, solution: solution.value });
  const open: Solution[] = [[]];
  for (const way of open) {
    const made = way.map(({ index }) => index);
    for (const { index, sentence } of buildStepBoard(play, made).moves) {
      const standing = computeStepGoalStatus(play, [...made, index]);
      if (standing === 'open') open.push([...way, { index, sentence }]);
      else if (standing !== 'won') {
        return { moves: [...way, { index, sentence }], reply: findMistakeFeedback(play, [...made, index]) };
      }
    }
  }
  return { moves: [] };
});

function receiversIn(game: Game, start: readonly number[], way: Way): number {
  const { replay } = replayAll(game.system, [...start, ...way.moves.map(({ index }) => index)]);
  const own = { ...replay, states: replay.states.slice(start.length), moves: replay.moves.slice(start.length) };
  return new Set(listArrivedMessages(game, own).map(({ to }) => to)).size;
}

function showsError({ shows, hides }: StepActionOf<'move'>, game: Game, states: readonly unknown[]): string | null {
  if (shows === undefined) return null;
  if (hides !== undefined) return 'a step names either the facts that it shows or those that it hides';
  const names = new Set(states.flatMap((state) => game.board(state).nodes.flatMap(listFactNames)));
  const unknown = shows.find((name) => !names.has(name));
  return unknown === undefined ? null : `shows: there is no fact “${unknown}”; there are ${[...names].join(', ')}`;
}

function endsOf(game: Game, isGoal: (state: unknown) => boolean, first: Way, moves: number): readonly Way[] {
  const onwards = (way: Way): readonly Way[] => {
    const steps = game.system.moves(way.state);
    const possible = isGoal(way.state) ? [] : listBoardMoves(game, way.state, isGoal);
    if (possible.length === 0) return [way];
    return possible.map(({ index, sentence }) => ({
      state: game.system.apply(way.state, steps[index]),
      moves: [...way.moves, { index, sentence }],
    }));
  };
  let ways: readonly Way[] = [first];
  for (let made = 0; made < moves && ways.length <= MOST_WAYS; made++) ways = ways.flatMap(onwards);
  return ways;
}

const possibleIn = (game: Game, state: unknown): string =>
  game.system
    .moves(state)
    .map((step) => game.describeMove(state, step))
    .join('; ');

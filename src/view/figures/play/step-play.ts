/** The rules of a step with moves: what its board shows and offers, and when its goal is won or lost. */
import { getSolutionMoveIndexes } from '#content/actions/move.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { compileCondition } from '#simulation/puzzles/game-condition.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { createMoveFilter } from '#simulation/puzzles/puzzle-restrictions.ts';
import type { MovePath } from '#simulation/puzzles/play.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import type { BoardMessage, MoveHandle } from '#simulation/simulator/board.ts';
import { lastState, replayAll, type Replay } from '#simulation/simulator/replay.ts';
import { buildReplayBoard } from './replay-board.ts';
import { listBoardMoves, type BoardMove } from '#simulation/puzzles/board-moves.ts';

export interface StepPlay {
  readonly game: Game;
  readonly ask: StepActionOf<'move'>;
  /** The moves that are already made when the step opens. */
  readonly start: MovePath;
  readonly isGoal: (state: unknown) => boolean;
  /** The keys of the messages that the solution uses. */
  readonly needed: readonly string[];
}

export function createStepPlay(whole: Game, ask: StepActionOf<'move'>): StepPlay {
  const start = resolveOpeningPath(whole, ask);
  const { states, moves } = replayAll(whole.system, [...start, ...getSolutionMoveIndexes(ask)]).replay;
  const needed = keysIn(
    moves.flatMap((move, index) => (index < start.length ? [] : whole.handles(states[index], move))),
  );
  // A step tells in its own words how the requests lie in time, and one that names its facts shows no others.
  const board: Game['board'] = (state) => {
    const { nodes, notes = [], ...rest } = whole.board(state);
    return { ...rest, nodes: nodes.map(({ timing: _told, ...node }) => node), notes: ask.shows ? [] : notes };
  };
  return { game: { ...whole, board }, ask, start, isGoal: compileCondition(ask.goal, whole), needed };
}

const keysIn = (handles: readonly MoveHandle[]): readonly string[] =>
  handles.flatMap((handle) => (handle.on === 'message' ? [handle.key] : []));

/** `made` are the reader's own moves. */
export const replayStepMoves = ({ game, start }: StepPlay, made: MovePath): Replay<unknown, unknown> =>
  replayAll(game.system, [...start, ...made]).replay;

export type StepBoard = ReturnType<typeof buildReplayBoard> & { readonly moves: readonly BoardMove[] };

/** It leaves out the messages that can change nothing or are stuck. The newest comes last. */
export function buildStepBoard(play: StepPlay, made: MovePath): StepBoard {
  const { game, isGoal, needed } = play;
  const replay = replayStepMoves(play, made);
  const { state, ...board } = buildReplayBoard(game, replay);
  const moves = listBoardMoves(game, lastState(replay), isGoal);
  const movable = keysIn(moves.flatMap(({ handles }) => handles));
  const matters = ({ key, isIdle, age }: BoardMessage): boolean =>
    needed.includes(key) || (!isIdle && (age === 0 || movable.includes(key)));
  const messages = state.messages.filter(matters).toSorted((one, other) => (other.age ?? 0) - (one.age ?? 0));
  return {
    ...board,
    ...(made.length === 0 && { before: undefined, lastMove: undefined }),
    state: { ...state, messages },
    moves: moves.filter(({ handles }) => keysIn(handles).every((key) => messages.some((shown) => shown.key === key))),
  };
}

/** `tooLong`: a way to the goal is left, but it takes more moves than the reader still has. */
export type StepGoalStatus = 'won' | 'open' | 'tooLong' | 'lost';

export function computeStepGoalStatus(play: StepPlay, made: MovePath): StepGoalStatus {
  const { game, ask, isGoal } = play;
  const { moves, apply, key } = game.system;
  let states = [lastState(replayStepMoves(play, made))];
  if (states.some(isGoal)) return 'won';
  const left = ask.moves - made.length;
  // The move before still had a way, so after a move that was only wasted, the goal is one move too far.
  for (let distance = 1; distance <= left + 1; distance++) {
    const next = states.filter(game.isWithin).flatMap((state) => moves(state).map((move) => apply(state, move)));
    if (next.some(isGoal)) return distance <= left ? 'open' : 'tooLong';
    states = [...new Map(next.map((state) => [key(state), state])).values()];
  }
  return 'lost';
}

/** The step's own reply to the last move, if that has lost the goal and was not only wasted. */
export function findMistakeFeedback(play: StepPlay, made: MovePath): string | undefined {
  const last = replayStepMoves(play, made).moves.at(-1);
  const mistake = play.ask.mistakes?.find(({ moves }) => createMoveFilter(moves, play.game.listMoveNames)(last));
  return mistake && computeStepGoalStatus(play, made) === 'lost' ? mistake.why : undefined;
}

/** The rules of a step with moves: what its board shows and offers, and when its goal is won or lost. */
import { movesOfSolution } from '#content/actions/move.ts';
import type { AskOf } from '#content/lessons/step.ts';
import { testOf } from '#simulation/puzzles/game-condition.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { allowing } from '#simulation/puzzles/puzzle-restrictions.ts';
import type { MovePath } from '#simulation/puzzles/play.ts';
import { startOf } from '#simulation/puzzles/round-paths.ts';
import type { BoardMessage, Handle } from '#simulation/simulator/board.ts';
import { lastState, replayAll, type Replay } from '#simulation/simulator/replay.ts';
import { boardOfReplay } from './replay-board.ts';
import { boardMoves, type BoardMove } from '#simulation/puzzles/board-moves.ts';

export interface StepPlay {
  readonly game: Game;
  readonly ask: AskOf<'move'>;
  /** The moves that are already made when the step opens. */
  readonly start: MovePath;
  readonly isGoal: (state: unknown) => boolean;
  /** The keys of the messages that the solution uses. */
  readonly needed: readonly string[];
}

export function stepPlay(whole: Game, ask: AskOf<'move'>): StepPlay {
  const start = startOf(whole, ask);
  const { states, moves } = replayAll(whole.system, [...start, ...movesOfSolution(ask)]).replay;
  const needed = keysIn(
    moves.flatMap((move, index) => (index < start.length ? [] : whole.handles(states[index], move))),
  );
  // A step tells in its own words how the requests lie in time, and one that names its facts shows no others.
  const board: Game['board'] = (state) => {
    const { nodes, notes = [], ...rest } = whole.board(state);
    return { ...rest, nodes: nodes.map(({ timing: _told, ...node }) => node), notes: ask.shows ? [] : notes };
  };
  return { game: { ...whole, board }, ask, start, isGoal: testOf(ask.goal, whole), needed };
}

const keysIn = (handles: readonly Handle[]): readonly string[] =>
  handles.flatMap((handle) => (handle.on === 'message' ? [handle.key] : []));

/** `made` are the reader's own moves. */
export const replayOf = ({ game, start }: StepPlay, made: MovePath): Replay<unknown, unknown> =>
  replayAll(game.system, [...start, ...made]).replay;

export type StepBoard = ReturnType<typeof boardOfReplay> & { readonly moves: readonly BoardMove[] };

/** It leaves out the messages that can change nothing or are stuck. The newest comes last. */
export function stepBoard(play: StepPlay, made: MovePath): StepBoard {
  const { game, isGoal, needed } = play;
  const replay = replayOf(play, made);
  const { state, ...board } = boardOfReplay(game, replay);
  const moves = boardMoves(game, lastState(replay), isGoal);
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
export type Standing = 'won' | 'open' | 'tooLong' | 'lost';

export function standingAfter(play: StepPlay, made: MovePath): Standing {
  const { game, ask, isGoal } = play;
  const { moves, apply, key } = game.system;
  let states = [lastState(replayOf(play, made))];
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
export function replyTo(play: StepPlay, made: MovePath): string | undefined {
  const last = replayOf(play, made).moves.at(-1);
  const mistake = play.ask.mistakes?.find(({ moves }) => allowing(moves, play.game.namesOf)(last));
  return mistake && standingAfter(play, made) === 'lost' ? mistake.why : undefined;
}

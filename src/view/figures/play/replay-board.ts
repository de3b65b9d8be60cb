import type { Game } from '#simulation/puzzles/game.ts';
import { lastState, type Replay } from '#simulation/simulator/replay.ts';
import type { BoardMessage, BoardState, ForbiddenMove, MoveHandle } from '#simulation/simulator/board.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { World } from '#simulation/simulator/world.ts';

export interface ReplayBoard {
  readonly state: BoardState;
  readonly before: BoardState | undefined;
  readonly lastMove: MoveHandle | undefined;
  readonly forbidden: readonly ForbiddenMove[] | undefined;
}

/** What the board shows after the moves of a replay. */
export function buildReplayBoard(game: Game, replay: Replay<unknown, unknown>): ReplayBoard {
  const { states, moves } = replay;
  const state = lastState(replay);
  const count = moves.length;
  // In a game written by hand, a move that is made on two nodes is one of them telling the other.
  const trails = moves.flatMap((step, index): [number, number][] => {
    const [from, to] = game.picture.kind === 'steps' ? game.handles(states[index], step) : [];
    return from?.on === 'node' && to?.on === 'node' ? [[from.node, to.node]] : [];
  });
  const board = game.board(state);
  return {
    state: { ...board, messages: withAges(board.messages, game, states), ...(trails.length > 0 && { trails }) },
    before: count === 0 ? undefined : game.board(states[count - 1]),
    lastMove: count === 0 ? undefined : game.handles(states[count - 1], moves[count - 1])[0],
    forbidden: game.forbidden?.(state),
  };
}

function withAges(messages: readonly BoardMessage[], game: Game, states: readonly unknown[]): readonly BoardMessage[] {
  if (messages.length === 0) return messages;
  // The packets of a world are read directly, because a whole board for each earlier state would slow down every move.
  const waiting = states.map((state): readonly { readonly key: string }[] =>
    game.picture.kind === 'worlds' ? (state as World<AnyProtocol>).network : game.board(state).messages,
  );
  return messages.map((message) => {
    const sentAt = waiting.findLastIndex((then) => then.every(({ key }) => key !== message.key)) + 1;
    return { ...message, age: states.length - 1 - sentAt };
  });
}

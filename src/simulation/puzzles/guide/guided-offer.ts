/** Decides which moves and messages the board shows. All others are under More. */
import type { Guide, NamedAction } from '#content/puzzles/puzzle-guide.ts';
import type { BoardMessage, BoardState, Handle } from '#simulation/simulator/board.ts';
import type { RoundInPlay } from '../round-in-play.ts';
import { boardMoves, type BoardMove } from '../board-moves.ts';
import { testOf } from '../game-condition.ts';
import { deliveryWords, fitsAny, guidedBoard } from './guided-board.ts';
import { isPossible, type Choice } from './taps.ts';

export interface GuidedOffer {
  /** With only the messages that are shown. */
  readonly board: BoardState;
  readonly moves: readonly BoardMove[];
  /** The named actions that are possible now. */
  readonly actions: readonly NamedAction[];
  /** All single moves, including those under More. */
  readonly allMoves: readonly BoardMove[];
}

/** The move with the index `hinted` is shown in any case. */
export function offerAt(play: RoundInPlay, guide: Guide | undefined, state: unknown, hinted?: number): GuidedOffer {
  const { game, round } = play;
  const board = guidedBoard(play, state);
  const allMoves = boardMoves(game, state, testOf(round.goal, game));
  if (game.picture.kind !== 'worlds') return { board, moves: allMoves, allMoves, actions: [] };
  const [hint] = allMoves.find(({ index }) => index === hinted)?.handles ?? [];
  const isShown = (message: BoardMessage): boolean =>
    (hint?.on === 'message' && hint.key === message.key) ||
    !(message.isIdle || fitsAny(deliveryWords(message, board), guide?.more));
  const shown: BoardState = { ...board, messages: board.messages.filter(isShown) };
  const named = guide?.actions?.flatMap(({ moves }) => moves);
  const moves = allMoves.filter(({ index, sentence, handles: [handle] }) => {
    if (index === hinted || !handle) return true;
    const isNamed = isRecovery(handle) && fitsAny(sentence, named);
    return hasButton(handle, guide, shown) && !isNamed && !fitsAny(sentence, guide?.more);
  });
  return {
    board: shown,
    moves,
    allMoves,
    actions: (guide?.actions ?? []).filter((each) => isPossible(play, state, each)),
  };
}

export const choicesIn = ({ actions, moves }: GuidedOffer): readonly Choice[] => [
  ...actions.map((action): Choice => ({ kind: 'action', action })),
  ...moves.map(({ index }): Choice => ({ kind: 'move', index })),
];

/** Whether moves of this kind belong on the `board`, whose messages are those that are shown. */
export function hasButton(handle: Handle, { actions, faults }: Guide = {}, board: BoardState): boolean {
  if (handle.on === 'board' || isRecovery(handle)) return true;
  if (handle.on === 'message' && !board.messages.some(({ key }) => key === handle.key)) return false;
  const { kind } = handle;
  if (kind === 'request' || kind === 'fire' || kind === 'tick') return actions === undefined;
  return kind === 'deliver' || (faults?.some((fault) => fault === kind) ?? true);
}

const isRecovery = (handle: Handle): boolean =>
  handle.on === 'node' && (handle.kind === 'restart' || handle.kind === 'resume' || handle.kind === 'heal');

/** Decides which moves and messages the board shows. The rest go under "More". */
import type { Guide, NamedAction } from '#content/puzzles/puzzle-guide.ts';
import type { BoardMessage, BoardState, MoveHandle } from '#simulation/simulator/board.ts';
import type { RoundInPlay } from '../round-in-play.ts';
import { listBoardMoves, type BoardMove } from '../board-moves.ts';
import { compileCondition } from '../game-condition.ts';
import { describeDelivery, matchesAnyPhrase, buildGuidedBoard } from './guided-board.ts';
import { isActionPossible, type TapChoice } from './taps.ts';

export interface GuidedOffer {
  /** The board, with only its visible messages. */
  readonly board: BoardState;
  /** The moves that the board shows. */
  readonly moves: readonly BoardMove[];
  /** The named actions that are currently possible. */
  readonly actions: readonly NamedAction[];
  /** All single moves, including those under "More". */
  readonly allMoves: readonly BoardMove[];
}

/**
 * Applies the guide to the board and its moves. A hand-written game shows everything. The move at `hintedIndex` is
 * always shown.
 */
export function buildGuidedOffer(
  roundInPlay: RoundInPlay,
  guide: Guide | undefined,
  state: unknown,
  hintedIndex?: number,
): GuidedOffer {
  const { game, round } = roundInPlay;
  const board = buildGuidedBoard(roundInPlay, state);
  const allMoves = listBoardMoves(game, state, compileCondition(round.goal, game));
  if (game.picture.kind !== 'worlds') return { board, moves: allMoves, allMoves, actions: [] };
  const [hintHandle] = allMoves.find(({ index }) => index === hintedIndex)?.handles ?? [];
  const isVisible = (message: BoardMessage): boolean =>
    (hintHandle?.on === 'message' && hintHandle.key === message.key) ||
    !(message.isIdle || matchesAnyPhrase(describeDelivery(message, board), guide?.more));
  const visibleBoard: BoardState = { ...board, messages: board.messages.filter(isVisible) };
  const actionPhrases = guide?.actions?.flatMap(({ moves }) => moves);
  const moves = allMoves.filter(({ index, sentence, handles: [handle] }) => {
    if (index === hintedIndex || !handle) return true;
    // A restart, resume or heal that's part of a named action doesn't need its own button.
    const isCoveredByAction = isRecovery(handle) && matchesAnyPhrase(sentence, actionPhrases);
    return (
      hasBoardButton(handle, guide, visibleBoard) && !isCoveredByAction && !matchesAnyPhrase(sentence, guide?.more)
    );
  });
  return {
    board: visibleBoard,
    moves,
    allMoves,
    actions: (guide?.actions ?? []).filter((action) => isActionPossible(roundInPlay, state, action)),
  };
}

export const listTapChoices = ({ actions, moves }: GuidedOffer): readonly TapChoice[] => [
  ...actions.map((action): TapChoice => ({ kind: 'action', action })),
  ...moves.map(({ index }): TapChoice => ({ kind: 'move', index })),
];

/**
 * Whether this kind of move gets a button on the board. `board` must contain only the visible messages.
 * - Moves for the whole board, recoveries and deliveries of visible messages always do.
 * - Requests, timers and ticks only do if the guide has no named actions.
 * - A fault does if the guide lists it in `faults`, or has no such list.
 */
export function hasBoardButton(handle: MoveHandle, { actions, faults }: Guide = {}, board: BoardState): boolean {
  if (handle.on === 'board' || isRecovery(handle)) return true;
  if (handle.on === 'message' && !board.messages.some(({ key }) => key === handle.key)) return false;
  const { kind } = handle;
  if (kind === 'request' || kind === 'fire' || kind === 'tick') return actions === undefined;
  return kind === 'deliver' || (faults?.some((fault) => fault === kind) ?? true);
}

const isRecovery = (handle: MoveHandle): boolean =>
  handle.on === 'node' && (handle.kind === 'restart' || handle.kind === 'resume' || handle.kind === 'heal');

/** Decides which moves and messages the board shows. All others are under More. */
import type { Guide, NamedAction } from '#content/puzzles/puzzle-guide.ts';
import type { BoardMessage, BoardState, MoveHandle } from '#simulation/simulator/board.ts';
import type { RoundInPlay } from '../round-in-play.ts';
import { listBoardMoves, type BoardMove } from '../board-moves.ts';
import { compileCondition } from '../game-condition.ts';
import { describeDelivery, matchesAnyPhrase, buildGuidedBoard } from './guided-board.ts';
import { isActionPossible, type TapChoice } from './taps.ts';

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
export function buildGuidedOffer(
  play: RoundInPlay,
  guide: Guide | undefined,
  state: unknown,
  hinted?: number,
): GuidedOffer {
  const { game, round } = play;
  const board = buildGuidedBoard(play, state);
  const allMoves = listBoardMoves(game, state, compileCondition(round.goal, game));
  if (game.picture.kind !== 'worlds') return { board, moves: allMoves, allMoves, actions: [] };
  const [hint] = allMoves.find(({ index }) => index === hinted)?.handles ?? [];
  const isShown = (message: BoardMessage): boolean =>
    (hint?.on === 'message' && hint.key === message.key) ||
    !(message.isIdle || matchesAnyPhrase(describeDelivery(message, board), guide?.more));
  const shown: BoardState = { ...board, messages: board.messages.filter(isShown) };
  const named = guide?.actions?.flatMap(({ moves }) => moves);
  const moves = allMoves.filter(({ index, sentence, handles: [handle] }) => {
    if (index === hinted || !handle) return true;
    const isNamed = isRecovery(handle) && matchesAnyPhrase(sentence, named);
    return hasBoardButton(handle, guide, shown) && !isNamed && !matchesAnyPhrase(sentence, guide?.more);
  });
  return {
    board: shown,
    moves,
    allMoves,
    actions: (guide?.actions ?? []).filter((each) => isActionPossible(play, state, each)),
  };
}

export const listTapChoices = ({ actions, moves }: GuidedOffer): readonly TapChoice[] => [
  ...actions.map((action): TapChoice => ({ kind: 'action', action })),
  ...moves.map(({ index }): TapChoice => ({ kind: 'move', index })),
];

/** Whether moves of this kind belong on the `board`, whose messages are those that are shown. */
export function hasBoardButton(handle: MoveHandle, { actions, faults }: Guide = {}, board: BoardState): boolean {
  if (handle.on === 'board' || isRecovery(handle)) return true;
  if (handle.on === 'message' && !board.messages.some(({ key }) => key === handle.key)) return false;
  const { kind } = handle;
  if (kind === 'request' || kind === 'fire' || kind === 'tick') return actions === undefined;
  return kind === 'deliver' || (faults?.some((fault) => fault === kind) ?? true);
}

const isRecovery = (handle: MoveHandle): boolean =>
  handle.on === 'node' && (handle.kind === 'restart' || handle.kind === 'resume' || handle.kind === 'heal');

/**
 * Works out which moves a round's board offers in the player's position, and turns a tap on the board into an action.
 *
 * A round's optional guide chooses its buttons. The guide can add named actions, which are buttons that stand for a
 * sequence of moves.
 */
import { useMemo } from 'preact/hooks';
import type { Guide } from '#content/puzzles/puzzle-guide.ts';
import type { MoveOffer } from '#view/figures/timeline/move-offer.ts';
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import type { BoardMove } from '#simulation/puzzles/board-moves.ts';
import { compileCondition } from '#simulation/puzzles/game-condition.ts';
import { hasBoardButton, buildGuidedOffer } from '#simulation/puzzles/guide/guided-offer.ts';
import { getActiveGuide, type TapChoice } from '#simulation/puzzles/guide/taps.ts';
import { findRemainingDeliveries } from '#simulation/puzzles/remaining-deliveries.ts';
import type { MoveHandle } from '#simulation/simulator/board.ts';
import { lastState } from '#simulation/simulator/replay.ts';
import type { PuzzleStageProps } from '../stage-props.ts';

export interface RoundOffer extends MoveOffer {
  /** Every legal move, including those that only the More dialog offers. */
  readonly allMoves: readonly BoardMove[];
}

export interface RoundBoard extends RoundOffer {
  readonly guide: Guide | undefined;
  /** The index of the move that a hint points at. */
  readonly shown: number | undefined;
  readonly onMove: (index: number) => void;
  /**
   * Delivers the remaining messages. Only set if there's no guide, several deliveries remain, and the player has
   * nothing left to decide.
   */
  readonly deliverRest: (() => void) | undefined;
}

/**
 * The board identifies every button by a move index. Named actions get indexes from this number up, which is more moves
 * than any position has.
 */
const FIRST_ACTION_INDEX = 1000;

export function useRoundBoard(
  { model, roundInPlay, attempt }: PuzzleStageProps,
  hint: TapChoice | undefined,
): RoundBoard {
  const { game, round } = roundInPlay;
  const { replay } = attempt.play;
  const state = lastState(replay);
  const guide = getActiveGuide(roundInPlay, replay.indexes);
  const hintedIndex = hint && getChoiceIndex(hint, guide);
  const offer = useMemo(() => buildRoundOffer(roundInPlay, guide, state, hintedIndex), [replay, hintedIndex]);
  // A guide groups moves in its own way, so it doesn't get a "Deliver the rest" button.
  const remainingDeliveries = useMemo(
    () => (guide ? [] : findRemainingDeliveries(game, state, compileCondition(round.goal, game))),
    [replay],
  );
  const getChoiceAt = (index: number): TapChoice => {
    const action = guide?.actions?.[index - FIRST_ACTION_INDEX];
    return action ? { kind: 'action', action } : { kind: 'move', index };
  };
  return {
    ...offer,
    guide,
    shown: hintedIndex,
    // Apply the hint's own choice, because it may be a single move without the chain that normally follows it.
    onMove: (index) => model.apply(hint && index === hintedIndex ? hint : getChoiceAt(index)),
    deliverRest:
      remainingDeliveries.length > 0
        ? () => model.apply({ kind: 'singleMoves', moves: remainingDeliveries })
        : undefined,
  };
}

/** Returns the move index of the button that stands for this choice. */
function getChoiceIndex(choice: TapChoice, guide: Guide | undefined): number | undefined {
  if (choice.kind === 'action') return FIRST_ACTION_INDEX + (guide?.actions?.indexOf(choice.action) ?? 0);
  return choice.kind === 'move' ? choice.index : choice.moves[0];
}

/** Returns the board for a game state, with the moves and named actions on offer and those that are forbidden. */
export function buildRoundOffer(
  roundInPlay: RoundInPlay,
  guide: Guide | undefined,
  state: unknown,
  hintedIndex?: number,
): RoundOffer {
  const { board, moves, actions, allMoves } = buildGuidedOffer(roundInPlay, guide, state, hintedIndex);
  const namedActions = (guide?.actions ?? []).map((action, actionIndex) => {
    const handle: MoveHandle = { on: 'board', verb: action.label };
    return { action, handle, index: FIRST_ACTION_INDEX + actionIndex, isPossible: actions.includes(action) };
  });
  return {
    state: board,
    allMoves,
    moves: [
      ...namedActions.flatMap(({ action, handle, index, isPossible }) =>
        isPossible ? { index, sentence: action.label, handles: [handle] } : [],
      ),
      ...moves,
    ],
    forbidden: [
      ...namedActions.flatMap(({ action, handle, isPossible }) => (isPossible ? [] : { handle, rule: action.whyNot })),
      ...(roundInPlay.game.forbidden?.(state) ?? []).filter(({ handle }) => hasBoardButton(handle, guide, board)),
    ],
  };
}

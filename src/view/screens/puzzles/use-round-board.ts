/** Works out what a round's board offers in the player's position, and turns a tap on it into an action. */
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
import type { PuzzleStageProps } from './stage-props.ts';

export interface RoundOffer extends MoveOffer {
  /** All single moves, including those under More. */
  readonly allMoves: readonly BoardMove[];
}

export interface RoundBoard extends RoundOffer {
  readonly guide: Guide | undefined;
  /** The index of the move that a hint points at. */
  readonly shown: number | undefined;
  readonly onMove: (index: number) => void;
  /** Absent while something is left to decide. */
  readonly deliverRest: (() => void) | undefined;
}

/** The board numbers the named actions from here, which is beyond the moves of any position. */
const FIRST_ACTION = 1000;

export function useRoundBoard(
  { model, roundInPlay, attempt }: PuzzleStageProps,
  hint: TapChoice | undefined,
): RoundBoard {
  const { game, round } = roundInPlay;
  const { replay } = attempt.play;
  const state = lastState(replay);
  const guide = getActiveGuide(roundInPlay, replay.indexes);
  const shown = hint && indexOf(hint, guide);
  const offer = useMemo(() => buildRoundOffer(roundInPlay, guide, state, shown), [replay, shown]);
  // A guide has its own bundles.
  const rest = useMemo(
    () => (guide ? [] : findRemainingDeliveries(game, state, compileCondition(round.goal, game))),
    [replay],
  );
  const choiceAt = (index: number): TapChoice => {
    const action = guide?.actions?.[index - FIRST_ACTION];
    return action ? { kind: 'action', action } : { kind: 'move', index };
  };
  return {
    ...offer,
    guide,
    shown,
    // A hint may mean a move without its chain.
    onMove: (index) => model.apply(hint && index === shown ? hint : choiceAt(index)),
    deliverRest: rest.length > 0 ? () => model.apply({ kind: 'singleMoves', moves: rest }) : undefined,
  };
}

function indexOf(choice: TapChoice, guide: Guide | undefined): number | undefined {
  if (choice.kind === 'action') return FIRST_ACTION + (guide?.actions?.indexOf(choice.action) ?? 0);
  return choice.kind === 'move' ? choice.index : choice.moves[0];
}

export function buildRoundOffer(
  play: RoundInPlay,
  guide: Guide | undefined,
  state: unknown,
  hinted?: number,
): RoundOffer {
  const { board, moves, actions, allMoves } = buildGuidedOffer(play, guide, state, hinted);
  const named = (guide?.actions ?? []).map((action, place) => {
    const handle: MoveHandle = { on: 'board', verb: action.label };
    return { action, handle, index: FIRST_ACTION + place, isPossible: actions.includes(action) };
  });
  return {
    state: board,
    allMoves,
    moves: [
      ...named.flatMap(({ action, handle, index, isPossible }) =>
        isPossible ? { index, sentence: action.label, handles: [handle] } : [],
      ),
      ...moves,
    ],
    forbidden: [
      ...named.flatMap(({ action, handle, isPossible }) => (isPossible ? [] : { handle, rule: action.whyNot })),
      ...(play.game.forbidden?.(state) ?? []).filter(({ handle }) => hasBoardButton(handle, guide, board)),
    ],
  };
}

import type { Round } from '#content/puzzles/puzzle.ts';
import { buildGameLayout, withoutReservedSpace, type FixedLayout } from '#view/figures/board/fixed-layout.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import type { BoardState } from '#simulation/simulator/board.ts';
import { replayAll, type Replay } from '#simulation/simulator/replay.ts';
import { buildFinalBoard } from './final-board.ts';

export interface ClaimBoard {
  readonly replay: Replay<unknown, unknown>;
  readonly state: BoardState;
  readonly fixedLayout: FixedLayout;
}

/**
 * Builds the board for the question that's asked after the player claims that a round is impossible. It shows the end
 * of the player's run if there is one, or else the end of the round's example attempt (its `nearMiss`).
 */
export function buildClaimBoard(
  game: Game,
  round: Round,
  puzzleHiddenFacts: readonly string[] | undefined,
  playerReplay?: Replay<unknown, unknown>,
): ClaimBoard {
  const path = playerReplay?.indexes ?? resolveNearMissPath(game, round);
  const { replay } = replayAll(game.system, path);
  const { state } = buildFinalBoard(game, replay, round.claim.evidence);
  return {
    replay,
    // Idle messages can't change anything, so they aren't offered as targets.
    state: { ...state, messages: state.messages.filter(({ isIdle }) => !isIdle) },
    fixedLayout: withoutReservedSpace(buildGameLayout(game, path, round.claim.hides ?? puzzleHiddenFacts)),
  };
}

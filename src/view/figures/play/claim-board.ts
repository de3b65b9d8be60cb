import type { Round } from '#content/puzzles/puzzle.ts';
import { buildGameScenery, withoutReservedSpace, type Scenery } from '#view/figures/stage/scenery.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import type { BoardState } from '#simulation/simulator/board.ts';
import { replayAll, type Replay } from '#simulation/simulator/replay.ts';
import { buildFinalBoard } from './final-board.ts';

export interface ClaimBoard {
  readonly replay: Replay<unknown, unknown>;
  readonly state: BoardState;
  readonly scenery: Scenery;
}

/** The board on which a claim asks its question: the end of the player's `own` run, or of the example attempt. `hides` are those of the puzzle. */
export function buildClaimBoard(
  game: Game,
  round: Round,
  hides: readonly string[] | undefined,
  own?: Replay<unknown, unknown>,
): ClaimBoard {
  const path = own?.indexes ?? resolveNearMissPath(game, round);
  const { replay } = replayAll(game.system, path);
  const { state } = buildFinalBoard(game, replay, round.claim?.evidence);
  return {
    replay,
    // A message that no longer matters is no target.
    state: { ...state, messages: state.messages.filter(({ isIdle }) => !isIdle) },
    scenery: withoutReservedSpace(buildGameScenery(game, path, round.claim?.hides ?? hides)),
  };
}

import { createMoveNarrator } from '#simulation/narration/narrate.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { replacePhrasesDeep } from '#simulation/puzzles/story-wording.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { lastState, type Replay } from '#simulation/simulator/replay.ts';
import type { World } from '#simulation/simulator/world.ts';

/**
 * Describes the decision that the last move caused and the reason for it, or else the move itself, without a final full
 * stop. Returns an empty string before the first move.
 *
 * If the board hasn't changed, the description says so, because otherwise the tap would seem to have been ignored.
 */
export function describeLastMove(game: Game, replay: Replay<unknown, unknown>): string {
  const lastMove = replay.moves.at(-1);
  if (lastMove === undefined) return '';
  const before = replay.states.at(-2);
  const after = lastState(replay);
  const { decision, sentence, names } = narrateMove(game, before, lastMove, after);
  if (decision !== undefined) return decision;
  const board = game.board(after);
  if (JSON.stringify(game.board(before)) !== JSON.stringify(board)) return sentence;
  const [handle] = game.handles(before, lastMove);
  const actor = handle?.on === 'node' ? handle.node : undefined;
  return board.messages.some(({ from }) => from === actor)
    ? `${sentence}. Nothing changes, and what ${names[actor ?? 0]} sent before is still on its way`
    : `${sentence}. Nothing changes`;
}

interface MoveNarration {
  readonly decision: string | undefined;
  readonly sentence: string;
  readonly names: readonly string[];
}

function narrateMove(
  { picture, explainMove, describeMove, names }: Game,
  before: unknown,
  gameMove: unknown,
  after: unknown,
): MoveNarration {
  if (picture.kind === 'steps') {
    return {
      decision: explainMove?.(before, gameMove, after) ?? undefined,
      sentence: describeMove(before, gameMove),
      names,
    };
  }
  const narrator = createMoveNarrator(picture.config, picture.variant);
  const world = before as World<AnyProtocol>;
  const move = gameMove as Move<AnyProtocol>;
  const narration: MoveNarration = {
    decision: narrator.decision(world, move)?.text,
    sentence: narrator.sentence(world, move),
    names: narrator.names,
  };
  return replacePhrasesDeep(narration, picture.variant.words);
}

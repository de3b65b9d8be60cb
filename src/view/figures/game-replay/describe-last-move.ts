import { isDeepEqual } from '#base/deep-equal.ts';
import { createMoveNarrator } from '#simulation/narration/narrate.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { replacePhrasesDeep } from '#simulation/puzzles/story-wording.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { lastState, type Replay } from '#simulation/simulator/replay.ts';
import type { World } from '#simulation/simulator/world.ts';

/**
 * Describes the last move, without a final full stop. Returns an empty string before the first move.
 *
 * If the game can explain the move, such as what a node decided and why, this returns that explanation. Otherwise, it
 * describes the move itself, and adds "Nothing changes" if the board is the same, so that the tap doesn't seem to have
 * been ignored.
 */
export function describeLastMove(game: Game, replay: Replay<unknown, unknown>): string {
  const lastMove = replay.moves.at(-1);
  if (lastMove === undefined) return '';
  const before = replay.states.at(-2);
  const after = lastState(replay);
  const { decision, sentence, names } = narrateMove(game, before, lastMove, after);
  if (decision !== undefined) return decision;
  const board = game.board(after);
  if (!isDeepEqual(game.board(before), board)) return sentence;
  const [handle] = game.listMoveHandles(before, lastMove);
  const actingNodeIndex = handle?.on === 'node' ? handle.node : undefined;
  return board.messages.some(({ from }) => from === actingNodeIndex)
    ? `${sentence}. Nothing changes, and what ${names[actingNodeIndex ?? 0]} sent before is still on its way`
    : `${sentence}. Nothing changes`;
}

interface MoveNarration {
  readonly decision: string | undefined;
  readonly sentence: string;
  /** The nodes' names, by index. */
  readonly names: readonly string[];
}

function narrateMove(
  { picture, explainMove, describeMove, names }: Game,
  before: unknown,
  gameMove: unknown,
  after: unknown,
): MoveNarration {
  // A hand-written game (`steps`) describes its own moves. A protocol's moves need the simulator's narrator.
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
    decision: narrator.explainDecision(world, move)?.text,
    sentence: narrator.describeMove(world, move),
    names: narrator.names,
  };
  return replacePhrasesDeep(narration, picture.variant.words);
}

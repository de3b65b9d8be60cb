import { createMoveNarrator } from '#simulation/narration/narrate.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { replacePhrasesDeep } from '#simulation/puzzles/story-wording.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { lastState, type Replay } from '#simulation/simulator/replay.ts';
import type { World } from '#simulation/simulator/world.ts';

/**
 * What the last move made a node decide and why, or else the move itself, without the full stop. Empty before the first
 * move. If the board looks the same as before, the player is told so, because the tap would seem to have been lost.
 */
export function describeLastMove(game: Game, replay: Replay<unknown, unknown>): string {
  const step = replay.moves.at(-1);
  if (step === undefined) return '';
  const before = replay.states.at(-2);
  const after = lastState(replay);
  const { decision, sentence, names } = wordsOf(game, before, step, after);
  if (decision !== undefined) return decision;
  const board = game.board(after);
  if (JSON.stringify(game.board(before)) !== JSON.stringify(board)) return sentence;
  const [handle] = game.handles(before, step);
  const actor = handle?.on === 'node' ? handle.node : undefined;
  return board.messages.some(({ from }) => from === actor)
    ? `${sentence}. Nothing changes, and what ${names[actor ?? 0]} sent before is still on its way`
    : `${sentence}. Nothing changes`;
}

interface MoveWords {
  readonly decision: string | undefined;
  readonly sentence: string;
  readonly names: readonly string[];
}

function wordsOf(
  { picture, explainMove, describeMove, names }: Game,
  before: unknown,
  step: unknown,
  after: unknown,
): MoveWords {
  if (picture.kind === 'steps') {
    return { decision: explainMove?.(before, step, after) ?? undefined, sentence: describeMove(before, step), names };
  }
  const narrator = createMoveNarrator(picture.config, picture.variant);
  const world = before as World<AnyProtocol>;
  const move = step as Move<AnyProtocol>;
  const told: MoveWords = {
    decision: narrator.decision(world, move)?.text,
    sentence: narrator.sentence(world, move),
    names: narrator.names,
  };
  return replacePhrasesDeep(told, picture.variant.words);
}

import type { BoardMessage, BoardState } from '#simulation/simulator/board.ts';
import type { RoundInPlay } from '../round-in-play.ts';
import { matchPhrase } from '../phrases.ts';

/**
 * Builds the game's board, except that messages listed in the guide's `keeps` are never marked as idle (unable to
 * change anything), so that they stay visible.
 */
export function buildGuidedBoard({ game, round }: RoundInPlay, state: unknown): BoardState {
  const board = game.board(state);
  const keeps = round.guide?.keeps;
  if (!keeps) return board;
  const messages = board.messages.map((message) =>
    message.isIdle && matchesAnyPhrase(describeDelivery(message, board), keeps)
      ? { ...message, isIdle: false }
      : message,
  );
  return { ...board, messages };
}

/** Returns the sentence for delivering a message, even if it can't be delivered right now. */
export const describeDelivery = ({ noun, to }: BoardMessage, { nodes }: BoardState): string =>
  `${noun} reaches ${nodes[to]?.name}`;

export const matchesAnyPhrase = (sentence: string, phrases: readonly string[] = []): boolean =>
  phrases.some((phrase) => matchPhrase(sentence, phrase));

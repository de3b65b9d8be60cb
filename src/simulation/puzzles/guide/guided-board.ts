import type { BoardMessage, BoardState } from '#simulation/simulator/board.ts';
import type { RoundInPlay } from '../round-in-play.ts';
import { matchPhrase } from '../phrases.ts';

/** The game's board, on which the messages that the guide `keeps` still matter. */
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

/** The sentence of a message's delivery, even while that isn't possible. */
export const describeDelivery = ({ noun, to }: BoardMessage, { nodes }: BoardState): string =>
  `${noun} reaches ${nodes[to]?.name}`;

export const matchesAnyPhrase = (sentence: string, phrases: readonly string[] = []): boolean =>
  phrases.some((phrase) => matchPhrase(sentence, phrase));

import type { CardText } from './own-card.ts';

/** The question and the answer of an own card together. Even if JSON escapes every character, they fit into one event. */
export const MAX_CARD_CHARACTERS = 40_000;

/** JSON writes a line break with two characters, but most other control characters with six, so those count thrice. */
export const measureStoredLength = (text: string): number =>
  Math.max(text.length, Math.ceil(JSON.stringify(text).length / 2) - 1);

/** The length that the limit applies to. */
export const measureCardLength = ({ prompt, answer }: Pick<CardText, 'prompt' | 'answer'>): number =>
  measureStoredLength(prompt + answer);

/** A longer formula is shown as it was typed. */
export const MAX_FORMULA_CHARACTERS = 5000;

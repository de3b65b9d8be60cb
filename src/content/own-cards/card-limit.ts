import type { CardText } from './own-card.ts';

/**
 * The limit for an own card's prompt and answer combined, as measured by `measureCardLength`. A card within it fits in
 * one event, even after JSON escaping.
 */
export const MAX_CARD_CHARACTERS = 40_000;

/**
 * Returns the larger of the text's length and half its length as JSON (the `- 1` removes the two quotes). For that
 * half, a line break (two characters in JSON) counts as one, and a control character such as `\u0001` (six) as three.
 */
export const measureStoredLength = (text: string): number =>
  Math.max(text.length, Math.ceil(JSON.stringify(text).length / 2) - 1);

/** Returns the length to compare with `MAX_CARD_CHARACTERS`. */
export const measureCardLength = ({ prompt, answer }: Pick<CardText, 'prompt' | 'answer'>): number =>
  measureStoredLength(prompt + answer);

/** A formula that's longer than this is shown as source instead of being rendered. */
export const MAX_FORMULA_CHARACTERS = 5000;

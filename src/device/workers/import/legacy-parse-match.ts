/** Recognises stored cards that releases up to 1.1.0 misread, by dropping symbols or truncating the card. */
import { stripOverlines } from '#study/card-files/html-effects.ts';
import type { ComparableText } from './normalise-text.ts';

/** Removes whitespace and the characters that those releases mistook for markup or labels, or escaped differently. */
const stripAmbiguousMarkup = (text: string): string => text.replaceAll(/^A: |<\/?mark>|==|\[\[|\]\]|[“”\\\s]/gm, '');

/**
 * Reduces text to what those releases would have kept. They never produced checkboxes, radio buttons or overlines, so a
 * stored card that has one was parsed correctly.
 */
const toLegacyText = (text: string): string => stripAmbiguousMarkup(stripOverlines(text).replaceAll(/[☑☐◉○]/g, ''));

/** Those releases ended a card at a "C: " or "Tags: " line, and a cell at any pipe. */
const LEGACY_END_PATTERN = /\n(?:C|Tags): |\|/;

/** A quiz question's options may have been parsed as its answer, so both sides are compared as one string. */
const joinSides = ({ prompt, answer }: ComparableText): string => `${prompt}\n${answer}`;

/** Returns the part of a card that every release was able to read, stripped of markup and whitespace for comparison. */
export const toLegacyComparisonKey = (text: ComparableText): string =>
  toLegacyText(joinSides(text).split(LEGACY_END_PATTERN, 1)[0] ?? '');

/** Whether the row starts with the stored card's text. A better parser only ever adds text. */
export const extendsStoredText = (row: ComparableText, stored: ComparableText): boolean =>
  toLegacyText(joinSides(row)).startsWith(stripAmbiguousMarkup(joinSides(stored)));

/** Whether `stored` is what those releases would have made of `text`. */
export const isLegacyParseOf = (stored: string, text: string): boolean =>
  stripAmbiguousMarkup(stored) === toLegacyText(text);

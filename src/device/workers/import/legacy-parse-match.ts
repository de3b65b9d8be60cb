/** Recognises what releases up to 1.1.0 made of a card whose signs they dropped, or which they cut short. */
import { stripOverlines } from '#study/card-files/html-effects.ts';
import type { ComparableText } from './normalise-text.ts';

/** Those releases took some of these signs for marks or labels, and escaped fewer signs. */
const withoutMarks = (text: string): string => text.replaceAll(/^A: |<\/?mark>|==|\[\[|\]\]|[“”\\\s]/gm, '');

/** They never drew a box or an overline, so a stored text that has one was read rightly. */
const asOnceRead = (text: string): string => withoutMarks(stripOverlines(text).replaceAll(/[☑☐◉○]/g, ''));

/** They ended a card at these lines, and a cell at any bar. */
const FORMER_END = /\n(?:C|Tags): |\|/;

/** The options of a quiz may have been read as its answer, so both sides count as one text. */
const bothSidesOf = ({ prompt, answer }: ComparableText): string => `${prompt}\n${answer}`;

/** What every release has read of a card. */
export const toLegacyComparisonKey = (text: ComparableText): string =>
  asOnceRead(bothSidesOf(text).split(FORMER_END, 1)[0] ?? '');

/** Whether a row only has more than a stored text, since a better reader takes nothing away. */
export const extendsStoredText = (row: ComparableText, stored: ComparableText): boolean =>
  asOnceRead(bothSidesOf(row)).startsWith(withoutMarks(bothSidesOf(stored)));

export const isLegacyParseOf = (stored: string, words: string): boolean => withoutMarks(stored) === asOnceRead(words);

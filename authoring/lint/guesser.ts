import { getCorrectOptionIds } from '#study/assessment/kinds/options.ts';
import type { Item, ItemOption } from '#content/questions/item.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { extractMeaningfulWords } from '../meaningful-words.ts';
import { getItemOptions } from './item-parts.ts';

/**
 * How a reader without any knowledge ranks an option. The reader picks the option with the highest rank, and chooses at
 * random between equals.
 */
export type GuessingStrategy = (option: ItemOption, item: Item) => number;

/**
 * The share of questions that such a reader answers correctly, from 0 to 1. Only items with exactly one right option
 * count, and the result is `null` if there are none.
 */
export function computeGuesserScore(items: readonly Item[], strategy: GuessingStrategy): number | null {
  const scores = items.flatMap((item) => {
    const options = getSingleChoiceOptions(item);
    if (options.length === 0) return [];
    const ranks = options.map((option) => strategy(option, item));
    const picked = options.filter((_, index) => ranks[index] === Math.max(...ranks));
    return [picked.filter((option) => option.isRight === true).length / picked.length];
  });
  return scores.length === 0 ? null : scores.reduce((sum, score) => sum + score, 0) / scores.length;
}

/** The opposite strategy. It stands for a reader who notices that a bank was written to defeat the original one. */
export const invertStrategy =
  (strategy: GuessingStrategy): GuessingStrategy =>
  (option, item) =>
    -strategy(option, item);

export const rankByLength: GuessingStrategy = (option) => markupToPlainText(option.text).length;

/** Picks the option that shares the most words with the text that teaches it. */
export const createFamiliarWordsStrategy =
  (wordsTaughtWith: (item: Item) => ReadonlySet<string>): GuessingStrategy =>
  (option, item) =>
    [...extractMeaningfulWords([option.text])].filter((word) => wordsTaughtWith(item).has(word)).length;

/**
 * The share of items in which no option is longer than the right one, or `null` if there are no items with a single
 * right option.
 */
export function computeLongestCorrectShare(items: readonly Item[]): number | null {
  const isLongest = items.flatMap((item) => {
    const options = getSingleChoiceOptions(item);
    if (options.length === 0) return [];
    const longest = Math.max(...options.map((option) => markupToPlainText(option.text).length));
    return [options.some((option) => option.isRight === true && markupToPlainText(option.text).length === longest)];
  });
  return isLongest.length === 0 ? null : isLongest.filter(Boolean).length / isLongest.length;
}

/** The options of an item with exactly one right option. For any other item, there are none. */
export function getSingleChoiceOptions(item: Item): readonly ItemOption[] {
  const options = getItemOptions(item);
  return getCorrectOptionIds(options).length === 1 ? options : [];
}

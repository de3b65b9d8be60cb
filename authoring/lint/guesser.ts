import { rightIds } from '#study/assessment/kinds/options.ts';
import type { Item, Option } from '#content/questions/item.ts';
import { plainText } from '#content/text/markup.ts';
import { meaningfulWords } from '../meaningful-words.ts';
import { optionsOf } from './item-parts.ts';

/**
 * How a reader without any knowledge ranks an option. The reader picks the option with the highest rank, and chooses at
 * random between equals.
 */
export type GuessingStrategy = (option: Option, item: Item) => number;

/**
 * The share of questions that such a reader answers correctly, from 0 to 1. Only items with exactly one right option
 * count, and the result is `null` if there are none.
 */
export function guesserScore(items: readonly Item[], strategy: GuessingStrategy): number | null {
  const scores = items.flatMap((item) => {
    const options = optionsWithOneRight(item);
    if (options.length === 0) return [];
    const ranks = options.map((option) => strategy(option, item));
    const picked = options.filter((_, index) => ranks[index] === Math.max(...ranks));
    return [picked.filter((option) => option.isRight === true).length / picked.length];
  });
  return scores.length === 0 ? null : scores.reduce((sum, score) => sum + score, 0) / scores.length;
}

/** The opposite strategy. It stands for a reader who notices that a bank was written to defeat the original one. */
export const opposite =
  (strategy: GuessingStrategy): GuessingStrategy =>
  (option, item) =>
    -strategy(option, item);

export const likesLongOptions: GuessingStrategy = (option) => plainText(option.text).length;

/** Picks the option that shares the most words with the text that teaches it. */
export const likesFamiliarWords =
  (wordsTaughtWith: (item: Item) => ReadonlySet<string>): GuessingStrategy =>
  (option, item) =>
    [...meaningfulWords([option.text])].filter((word) => wordsTaughtWith(item).has(word)).length;

/**
 * The share of items in which no option is longer than the right one, or `null` if there are no items with a single
 * right option.
 */
export function longestIsRightShare(items: readonly Item[]): number | null {
  const isLongest = items.flatMap((item) => {
    const options = optionsWithOneRight(item);
    if (options.length === 0) return [];
    const longest = Math.max(...options.map((option) => plainText(option.text).length));
    return [options.some((option) => option.isRight === true && plainText(option.text).length === longest)];
  });
  return isLongest.length === 0 ? null : isLongest.filter(Boolean).length / isLongest.length;
}

/** The options of an item with exactly one right option. For any other item, there are none. */
export function optionsWithOneRight(item: Item): readonly Option[] {
  const options = optionsOf(item);
  return rightIds(options).length === 1 ? options : [];
}

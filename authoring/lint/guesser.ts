import { getCorrectOptionIds } from '#study/assessment/kinds/options.ts';
import type { Item, ItemOption } from '#content/questions/item.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { extractMeaningfulWords } from '../meaningful-words.ts';
import { getItemOptions } from './item-parts.ts';

/**
 * Ranks an option as a learner who knows nothing about the subject might. This guesser picks the highest-ranked option,
 * and breaks ties at random.
 */
export type GuessingStrategy<Question = Item> = (option: GuessedOption, question: Question) => number;

type GuessedOption = Pick<ItemOption, 'text' | 'isRight'>;

/**
 * Returns the proportion of items that a guesser is expected to answer correctly, from 0 to 1. Only items with exactly
 * one correct option count, and the result is `null` if no item qualifies.
 */
export function computeGuesserScore(items: readonly Item[], strategy: GuessingStrategy): number | null {
  const scores = items.flatMap((item) => {
    const options = getSingleChoiceOptions(item);
    return options.length === 0 ? [] : [computeGuessChance(options, item, strategy)];
  });
  return scores.length === 0 ? null : scores.reduce((sum, score) => sum + score, 0) / scores.length;
}

/** Returns the chance that a guesser picks a correct one of a question's options, from 0 to 1. */
export function computeGuessChance<Question>(
  options: readonly GuessedOption[],
  question: Question,
  strategy: GuessingStrategy<Question>,
): number {
  const ranks = options.map((option) => strategy(option, question));
  const topOptions = options.filter((_, index) => ranks[index] === Math.max(...ranks));
  return topOptions.filter((option) => option.isRight === true).length / topOptions.length;
}

/** Reverses a strategy, to model a learner who notices that the questions were written to defeat the original one. */
export const invertStrategy =
  <Question>(strategy: GuessingStrategy<Question>): GuessingStrategy<Question> =>
  (option, question) =>
    -strategy(option, question);

export const rankByLength: GuessingStrategy<unknown> = (option) => markupToPlainText(option.text).length;

/** Ranks an option by the number of words that it shares with some other text, such as its lesson. */
export const createFamiliarWordsStrategy =
  <Question = Item>(getFamiliarWords: (question: Question) => ReadonlySet<string>): GuessingStrategy<Question> =>
  (option, question) =>
    [...extractMeaningfulWords([option.text])].filter((word) => getFamiliarWords(question).has(word)).length;

/**
 * Returns the proportion of items whose correct option is the longest (or joint longest), or `null` if no item has
 * exactly one correct option.
 */
export function computeLongestCorrectShare(items: readonly Item[]): number | null {
  const isCorrectLongestByItem = items.flatMap((item) => {
    const options = getSingleChoiceOptions(item);
    if (options.length === 0) return [];
    const maxLength = Math.max(...options.map((option) => markupToPlainText(option.text).length));
    return [options.some((option) => option.isRight === true && markupToPlainText(option.text).length === maxLength)];
  });
  return isCorrectLongestByItem.length === 0
    ? null
    : isCorrectLongestByItem.filter(Boolean).length / isCorrectLongestByItem.length;
}

/** Returns the item's options if exactly one of them is correct, and an empty list otherwise. */
export function getSingleChoiceOptions(item: Item): readonly ItemOption[] {
  const options = getItemOptions(item);
  return getCorrectOptionIds(options).length === 1 ? options : [];
}

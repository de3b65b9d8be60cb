/**
 * If "Both" is hardly ever the correct answer (the key), or nearly always is, learners can answer without reading the
 * question.
 */
import type { Item } from '#content/questions/item.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { getCheckFolderLocation } from '../course.ts';
import { issueIf } from '../issue.ts';
import { isInAmountRange, formatAmountRange, type AmountRange } from './amounts.ts';
import { getSingleChoiceOptions } from './guesser.ts';
import type { LintRule } from './lint-index.ts';

const GIVEAWAY_WORDS = ['Both', 'Neither', 'Either'] as const;

export interface AnswerKeyCount {
  readonly word: string;
  /** The IDs of the questions in which an option that starts with this word is correct. */
  readonly correctItemIds: readonly string[];
  /** The IDs of the questions that offer such an option, but in which it's wrong. */
  readonly wrongItemIds: readonly string[];
  /** The expected number of questions in which the word would be correct if every key were chosen at random. */
  readonly expectedByChance: number;
}

/**
 * Reports a module's check if one of these words is the key too rarely or too often. This only applies to a strict
 * course. Each check is counted separately, so that a balanced one can't hide an unbalanced one.
 */
export const checkAnswerKeyBalance: LintRule = ({ track, modules }) =>
  (track.value.isStrict ? modules : []).flatMap((module) =>
    countAnswerKeys(module.items.map(({ value }) => value)).flatMap((count) => {
      const { correctItemIds, wrongItemIds } = count;
      const reason = `${describeAnswerKeyCount(count)}. It is right in: ${formatIds(correctItemIds)}. It is wrong in: ${formatIds(wrongItemIds)}`;
      return issueIf(
        !isInAmountRange(correctItemIds.length, computeFairRange(count)),
        getCheckFolderLocation(module),
        '',
        reason,
      );
    }),
  );

/** Counts how often each of `GIVEAWAY_WORDS` is the key in these single-choice questions. Twins count separately. */
export const countAnswerKeys = (items: readonly Item[]): readonly AnswerKeyCount[] =>
  GIVEAWAY_WORDS.map((word) => countKeysForWord(word, items));

function countKeysForWord(word: string, items: readonly Item[]): AnswerKeyCount {
  // Matches an option that starts with the word, possibly after a preposition: "Both servers" or "On both".
  const openingPattern = new RegExp(`^(?:(?:in|on|at|from|with|to|for) )?${word}\\b`, 'i');
  const occurrences = items.flatMap((item) => {
    const options = getSingleChoiceOptions(item);
    const matchingOptions = options.filter(({ text }) => openingPattern.test(markupToPlainText(text)));
    if (matchingOptions.length === 0) return [];
    return [
      {
        id: item.id,
        isKey: matchingOptions.some(({ isRight }) => isRight),
        chance: matchingOptions.length / options.length,
      },
    ];
  });
  return {
    word,
    correctItemIds: occurrences.filter(({ isKey }) => isKey).map(({ id }) => id),
    wrongItemIds: occurrences.filter(({ isKey }) => !isKey).map(({ id }) => id),
    // Without rounding, a sum of thirds can just miss an integer, which would shift the ends of the fair range.
    expectedByChance: Number(occurrences.reduce((sum, { chance }) => sum + chance, 0).toFixed(6)),
  };
}

/** The range is 0.5 to 1.5 times the count expected by chance. Rounding outwards gives a small bank some slack. */
const computeFairRange = ({ expectedByChance }: AnswerKeyCount): AmountRange => ({
  least: Math.floor(expectedByChance / 2),
  most: Math.ceil(expectedByChance * 1.5),
});

export function describeAnswerKeyCount(count: AnswerKeyCount): string {
  const { word, correctItemIds, wrongItemIds, expectedByChance } = count;
  const frequencyText = `${correctItemIds.length} of the ${correctItemIds.length + wrongItemIds.length} questions and twins that offer it`;
  return `“${word}” is the key in ${frequencyText}; chance says ${expectedByChance.toFixed(1)}, so ${formatAmountRange(computeFairRange(count))} would be fair`;
}

const formatIds = (ids: readonly string[]): string => ids.join(', ') || 'none';

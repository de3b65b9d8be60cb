/** If "Both" is hardly ever the key, or nearly always, learners can answer without reading the question. */
import type { Item } from '#content/questions/item.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { getCheckFolderLocation } from '../course.ts';
import { issueIf } from '../issue.ts';
import { isInAmountRange, formatAmountRange, type AmountRange } from './amounts.ts';
import { getSingleChoiceOptions } from './guesser.ts';
import type { LintRule } from './lint-index.ts';

const WORDS = ['Both', 'Neither', 'Either'] as const;

export interface AnswerKeyCount {
  readonly word: string;
  /** The ids of the questions in which an option with this word is right, and of those in which it is wrong. */
  readonly rightIn: readonly string[];
  readonly wrongIn: readonly string[];
  /** How often it would be right if every key were drawn by lot. */
  readonly byChance: number;
}

/** Each check of a strict course is counted by itself, because a fair one must not make up for an unfair one. */
export const checkAnswerKeyBalance: LintRule = ({ track, modules }) =>
  (track.value.isStrict ? modules : []).flatMap((module) =>
    countAnswerKeys(module.items.map(({ value }) => value)).flatMap((count) => {
      const { rightIn, wrongIn } = count;
      const reason = `${describeAnswerKeyCount(count)}. It is right in: ${named(rightIn)}. It is wrong in: ${named(wrongIn)}`;
      return issueIf(!isInAmountRange(rightIn.length, fairRange(count)), getCheckFolderLocation(module), '', reason);
    }),
  );

/** A twin counts as a question of its own. */
export const countAnswerKeys = (items: readonly Item[]): readonly AnswerKeyCount[] =>
  WORDS.map((word) => keyCount(word, items));

function keyCount(word: string, items: readonly Item[]): AnswerKeyCount {
  const opening = new RegExp(`^(?:(?:in|on|at|from|with|to|for) )?${word}\\b`, 'i');
  const offers = items.flatMap((item) => {
    const options = getSingleChoiceOptions(item);
    const worded = options.filter(({ text }) => opening.test(markupToPlainText(text)));
    if (worded.length === 0) return [];
    return [{ id: item.id, isKey: worded.some(({ isRight }) => isRight), chance: worded.length / options.length }];
  });
  return {
    word,
    rightIn: offers.filter(({ isKey }) => isKey).map(({ id }) => id),
    wrongIn: offers.filter(({ isKey }) => !isKey).map(({ id }) => id),
    // Without rounding, a sum of thirds can miss a whole number, which would move the ends of the range.
    byChance: Number(offers.reduce((sum, { chance }) => sum + chance, 0).toFixed(6)),
  };
}

/** From half of what chance says to one and a half times as much. Rounding outwards leaves room in a small bank. */
const fairRange = ({ byChance }: AnswerKeyCount): AmountRange => ({
  least: Math.floor(byChance / 2),
  most: Math.ceil(byChance * 1.5),
});

export function describeAnswerKeyCount(count: AnswerKeyCount): string {
  const { word, rightIn, wrongIn, byChance } = count;
  const share = `${rightIn.length} of the ${rightIn.length + wrongIn.length} questions and twins that offer it`;
  return `“${word}” is the key in ${share}; chance says ${byChance.toFixed(1)}, so ${formatAmountRange(fairRange(count))} would be fair`;
}

const named = (ids: readonly string[]): string => ids.join(', ') || 'none';

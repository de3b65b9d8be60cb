/** The `multiple` kind: a multi-select question with several correct options. */
import type { ItemOf } from '#content/questions/item.ts';
import type { ItemAuthoring, ItemRules } from '../item-rules.ts';
import { isCorrectOption, getCorrectOptionIds, shuffleItemOptions } from './options.ts';
import { sampleCorrectOption, sampleWrongOption } from './samples.ts';

interface MultiSelectAnswer {
  readonly chosen: readonly string[];
}

export const multiSelectRules: ItemRules<ItemOf<'multiple'>, MultiSelectAnswer> = {
  arrange: ({ options }, random) => ({ parts: shuffleItemOptions(options, random) }),
  /** The fraction of the correct options that were selected. Each wrong selection cancels a correct one, down to 0. */
  score: ({ options }, { chosen }) => {
    const chosenIds = [...new Set(chosen)];
    const correctCount = chosenIds.filter((id) => isCorrectOption(options, id)).length;
    return Math.max(0, (correctCount - (chosenIds.length - correctCount)) / getCorrectOptionIds(options).length);
  },
};

export const multiSelectItemAuthoring: ItemAuthoring<ItemOf<'multiple'>, MultiSelectAnswer> = {
  sample: {
    options: [
      sampleCorrectOption('right-1'),
      sampleWrongOption('wrong-1'),
      sampleCorrectOption('right-2'),
      sampleWrongOption('wrong-2'),
      sampleCorrectOption('right-3'),
    ],
  },
  /**
   * The screen asks for as many selections as there are correct options, so an incorrect answer swaps one correct
   * option for a wrong one.
   */
  answer: ({ options }, isRight) => {
    const correctIds = getCorrectOptionIds(options);
    const wrongIds = options.map(({ id }) => id).filter((id) => !correctIds.includes(id));
    return { chosen: isRight ? correctIds : [...correctIds.slice(1), ...wrongIds.slice(0, 1)] };
  },
  hasMultipleCorrect: true,
  findErrors: ({ options }) => {
    const correctCount = getCorrectOptionIds(options).length;
    const isValid = correctCount >= 2 && correctCount < options.length;
    return isValid ? [] : [{ path: 'options', reason: 'at least two options are right and at least one is wrong' }];
  },
};

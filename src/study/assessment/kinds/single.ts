import type { ItemOf } from '#content/questions/item.ts';
import type { ItemAuthoring, ItemRules } from '../item-rules.ts';
import { findFirstOptionId, isCorrectOption, type SingleChoiceAnswer, shuffleItemOptions } from './options.ts';
import { sampleCorrectOption, sampleWrongOption } from './samples.ts';

/** `predict` items use these rules too, because their run doesn't affect shuffling or marking. */
export const singleRules: ItemRules<ItemOf<'single' | 'predict'>, SingleChoiceAnswer> = {
  arrange: ({ options }, random) => ({ parts: shuffleItemOptions(options, random) }),
  score: ({ options }, { chosen }) => (isCorrectOption(options, chosen) ? 1 : 0),
};

export const singleItemAuthoring: ItemAuthoring<ItemOf<'single'>, SingleChoiceAnswer> = {
  sample: {
    options: [sampleWrongOption('wrong-1'), sampleCorrectOption('right'), sampleWrongOption('wrong-2')],
  },
  answer: ({ options }, isRight) => ({ chosen: findFirstOptionId(options, isRight) }),
};

import type { ItemOf } from '#content/questions/item.ts';
import type { ForAuthors, ItemRules } from '../item-rules.ts';
import { firstOption, isRightOption, type OneChosen, shownOptions } from './options.ts';
import { right, wrong } from './samples.ts';

/** A prediction has the same rules, because its run only adds something to look at. */
export const singleRules: ItemRules<ItemOf<'single' | 'predict'>, OneChosen> = {
  arrange: ({ options }, random) => ({ parts: shownOptions(options, random) }),
  score: ({ options }, { chosen }) => (isRightOption(options, chosen) ? 1 : 0),
};

export const singleForAuthors: ForAuthors<ItemOf<'single'>, OneChosen> = {
  sample: {
    options: [wrong('wrong-1'), right('right'), wrong('wrong-2')],
  },
  answer: ({ options }, isRight) => ({ chosen: firstOption(options, isRight) }),
};

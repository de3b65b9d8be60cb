import type { ItemOf } from '#content/questions/item.ts';
import type { ForAuthors, ItemRules } from '../item-rules.ts';
import { firstOption, type OneChosen } from './options.ts';
import { right, sampleRun, wrong } from './samples.ts';
import { singleRules } from './single.ts';

export const predictRules: ItemRules<ItemOf<'predict'>, OneChosen> = singleRules;

export const predictForAuthors: ForAuthors<ItemOf<'predict'>, OneChosen> = {
  sample: {
    run: sampleRun,
    shownBefore: 1,
    options: [wrong('wrong-1'), right('right'), wrong('wrong-2')],
  },
  answer: ({ options }, isRight) => ({ chosen: firstOption(options, isRight) }),
  errors: ({ shownBefore, run }) =>
    shownBefore < run.events.length ? [] : [{ path: 'shownBefore', reason: 'nothing is left to predict' }],
};

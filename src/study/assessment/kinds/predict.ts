/** A `predict` item shows the start of a run, and asks the learner to choose what happens next. */
import type { ItemOf } from '#content/questions/item.ts';
import type { ItemAuthoring, ItemRules } from '../item-rules.ts';
import { findFirstOptionId, type SingleChoiceAnswer } from './options.ts';
import { sampleCorrectOption, sampleRun, sampleWrongOption } from './samples.ts';
import { singleRules } from './single.ts';

export const predictItemRules: ItemRules<ItemOf<'predict'>, SingleChoiceAnswer> = singleRules;

export const predictItemAuthoring: ItemAuthoring<ItemOf<'predict'>, SingleChoiceAnswer> = {
  sample: {
    run: sampleRun,
    shownBefore: 1,
    options: [sampleWrongOption('wrong-1'), sampleCorrectOption('right'), sampleWrongOption('wrong-2')],
  },
  answer: ({ options }, isRight) => ({ chosen: findFirstOptionId(options, isRight) }),
  findErrors: ({ shownBefore, run }) =>
    shownBefore < run.events.length ? [] : [{ path: 'shownBefore', reason: 'nothing is left to predict' }],
};

import type { ItemOf } from '#content/questions/item.ts';
import type { ItemAuthoring, ItemRules } from '../item-rules.ts';
import { isCorrectOption, getCorrectOptionIds, shuffleItemOptions } from './options.ts';
import { sampleCorrectOption, sampleWrongOption } from './samples.ts';

interface SeveralChosen {
  readonly chosen: readonly string[];
}

export const multipleRules: ItemRules<ItemOf<'multiple'>, SeveralChosen> = {
  arrange: ({ options }, random) => ({ parts: shuffleItemOptions(options, random) }),
  /** Each wrong option cancels a right one, so selecting everything gains nothing. */
  score: ({ options }, { chosen }) => {
    const picks = [...new Set(chosen)];
    const hits = picks.filter((id) => isCorrectOption(options, id)).length;
    return Math.max(0, (hits - (picks.length - hits)) / getCorrectOptionIds(options).length);
  },
};

export const multipleItemAuthoring: ItemAuthoring<ItemOf<'multiple'>, SeveralChosen> = {
  sample: {
    options: [
      sampleCorrectOption('right-1'),
      sampleWrongOption('wrong-1'),
      sampleCorrectOption('right-2'),
      sampleWrongOption('wrong-2'),
      sampleCorrectOption('right-3'),
    ],
  },
  /** The screen asks for as many options as are right, so a wrong answer has as many too. */
  answer: ({ options }, isRight) => {
    const right = getCorrectOptionIds(options);
    const wrong = options.map(({ id }) => id).filter((id) => !right.includes(id));
    return { chosen: isRight ? right : [...right.slice(1), ...wrong.slice(0, 1)] };
  },
  hasMultipleCorrect: true,
  errors: ({ options }) => {
    const right = getCorrectOptionIds(options).length;
    const isSound = right >= 2 && right < options.length;
    return isSound ? [] : [{ path: 'options', reason: 'at least two options are right and at least one is wrong' }];
  },
};

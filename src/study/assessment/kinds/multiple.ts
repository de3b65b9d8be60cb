import type { ItemOf } from '#content/questions/item.ts';
import type { ForAuthors, ItemRules } from '../item-rules.ts';
import { isRightOption, rightIds, shownOptions } from './options.ts';
import { right, wrong } from './samples.ts';

interface SeveralChosen {
  readonly chosen: readonly string[];
}

export const multipleRules: ItemRules<ItemOf<'multiple'>, SeveralChosen> = {
  arrange: ({ options }, random) => ({ parts: shownOptions(options, random) }),
  /** Each wrong option cancels a right one, so selecting everything gains nothing. */
  score: ({ options }, { chosen }) => {
    const picks = [...new Set(chosen)];
    const hits = picks.filter((id) => isRightOption(options, id)).length;
    return Math.max(0, (hits - (picks.length - hits)) / rightIds(options).length);
  },
};

export const multipleForAuthors: ForAuthors<ItemOf<'multiple'>, SeveralChosen> = {
  sample: {
    options: [right('right-1'), wrong('wrong-1'), right('right-2'), wrong('wrong-2'), right('right-3')],
  },
  /** The screen asks for as many options as are right, so a wrong answer has as many too. */
  answer: ({ options }, isRight) => {
    const right = rightIds(options);
    const wrong = options.map(({ id }) => id).filter((id) => !right.includes(id));
    return { chosen: isRight ? right : [...right.slice(1), ...wrong.slice(0, 1)] };
  },
  hasSeveralRight: true,
  errors: ({ options }) => {
    const right = rightIds(options).length;
    const isSound = right >= 2 && right < options.length;
    return isSound ? [] : [{ path: 'options', reason: 'at least two options are right and at least one is wrong' }];
  },
};

import type { ActionRules } from './action-rules.ts';
import type { StepActionOf } from '#content/lessons/step.ts';

/** The question is the same block as in a text, which stores the typed answer and grades its card. */
export const ownWordsRules: ActionRules<StepActionOf<'own-words'>, never> = {
  marking: null,
  describe: ({ points }) => ({ answer: '', points }),
  asBlock: (ask, id) => ({ ...ask, id }),
};

import type { ActionRules } from './action-rules.ts';
import type { StepActionOf } from '#content/lessons/step.ts';

/** The step uses the same block as an article does. That block saves the typed answer and grades its card. */
export const ownWordsRules: ActionRules<StepActionOf<'own-words'>, never> = {
  marking: null,
  describe: ({ points }) => ({ answer: '', points }),
  asBlock: (ask, id) => ({ ...ask, id }),
};

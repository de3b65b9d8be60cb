import type { ActionRules } from './action-rules.ts';
import type { StepActionOf } from '#content/lessons/step.ts';

/**
 * An own-words step is shown with the same block as in an article. That block saves the typed answer and grades the
 * question's card.
 */
export const ownWordsRules: ActionRules<StepActionOf<'own-words'>, never> = {
  marking: null,
  describe: ({ points }) => ({ answer: '', points }),
  asBlock: (ask, id) => ({ ...ask, id }),
};

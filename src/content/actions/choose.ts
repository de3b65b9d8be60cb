import type { ActionRules } from './action-rules.ts';
import type { AskOf } from '#content/lessons/step.ts';
import { changesOfOptions, markingOfOptions, type Picked, rightOptionsInWords } from './options.ts';

export const chooseRules: ActionRules<AskOf<'choose'>, Picked> = {
  marking: markingOfOptions(
    ({ options }) => options,
    ({ isSeveral }) => isSeveral === true,
  ),
  changes: ({ options }) => changesOfOptions(options),
  told: ({ options }) => ({ answer: rightOptionsInWords(options, 'and') }),
};

import type { ActionRules } from './action-rules.ts';
import type { AskOf } from '#content/lessons/step.ts';
import { markingOfOptions, type Picked, rightOptionsInWords } from './options.ts';

export const predictRules: ActionRules<AskOf<'predict'>, Picked> = {
  marking: markingOfOptions(({ options }) => options),
  told: ({ options, title, run }) => ({ answer: rightOptionsInWords(options, 'and'), diagram: { title, run } }),
};

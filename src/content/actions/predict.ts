import type { ActionRules } from './action-rules.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { createOptionMarking, type PickedIds, describeCorrectOptions } from './options.ts';

export const predictRules: ActionRules<StepActionOf<'predict'>, PickedIds> = {
  marking: createOptionMarking(({ options }) => options),
  describe: ({ options, title, run }) => ({ answer: describeCorrectOptions(options, 'and'), diagram: { title, run } }),
};

import type { ActionRules } from './action-rules.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { listOptionPictureChanges, createOptionMarking, type PickedIds, describeCorrectOptions } from './options.ts';

export const chooseRules: ActionRules<StepActionOf<'choose'>, PickedIds> = {
  marking: createOptionMarking(
    ({ options }) => options,
    ({ isSeveral }) => isSeveral === true,
  ),
  changes: ({ options }) => listOptionPictureChanges(options),
  describe: ({ options }) => ({ answer: describeCorrectOptions(options, 'and') }),
};

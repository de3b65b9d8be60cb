import type { ActionRules, StepOption } from './action-rules.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { listOptionPictureChanges, createOptionMarking, type PickedIds, describeCorrectOptions } from './options.ts';

export const pointRules: ActionRules<StepActionOf<'point'>, PickedIds> = {
  marking: createOptionMarking(targetsToOptions, ({ isSeveral }) => isSeveral === true),
  changes: (ask) => listOptionPictureChanges(targetsToOptions(ask)),
  targets: ({ targets }) => targets,
  describe: (ask) => ({ answer: describeCorrectOptions(targetsToOptions(ask), 'and') }),
};

export function targetsToOptions({ targets }: StepActionOf<'point'>): readonly StepOption[] {
  return targets.map((target) => ({ ...target, text: target.name }));
}

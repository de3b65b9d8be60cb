import type { ActionRules, StepOption } from './action-rules.ts';
import type { AskOf } from '#content/lessons/step.ts';
import { changesOfOptions, markingOfOptions, type Picked, rightOptionsInWords } from './options.ts';

export const pointRules: ActionRules<AskOf<'point'>, Picked> = {
  marking: markingOfOptions(targetsAsOptions, ({ isSeveral }) => isSeveral === true),
  changes: (ask) => changesOfOptions(targetsAsOptions(ask)),
  targets: ({ targets }) => targets,
  told: (ask) => ({ answer: rightOptionsInWords(targetsAsOptions(ask), 'and') }),
};

export function targetsAsOptions({ targets }: AskOf<'point'>): readonly StepOption[] {
  return targets.map((target) => ({ ...target, text: target.name }));
}

/** The registry of step actions. To add one, see docs/how-to/add-a-step-action.md. */
import type { ActionRules } from './action-rules.ts';
import { chooseRules } from './choose.ts';
import { dialRules } from './dial.ts';
import { moveRules } from './move.ts';
import { ownWordsRules } from './own-words.ts';
import { pointRules } from './point.ts';
import { predictRules } from './predict.ts';
import type { ActionKind, StepAction, StepActionOf } from '#content/lessons/step.ts';

/** An action's rules, with any answer type. */
type RulesFor<Action extends StepAction> = Omit<ActionRules<Action, never>, 'marking'> & {
  readonly marking: object | null;
};

const actionRules = {
  choose: chooseRules,
  point: pointRules,
  dial: dialRules,
  predict: predictRules,
  move: moveRules,
  'own-words': ownWordsRules,
} satisfies { readonly [Kind in ActionKind]: RulesFor<StepActionOf<Kind>> };

/** The type of a learner's answer to this kind of action. */
export type ActionAnswer<Kind extends ActionKind> = ReturnType<
  NonNullable<(typeof actionRules)[Kind & keyof typeof actionRules]['marking']>['solution']
>;

export const getActionRules = ({ kind }: StepAction) => actionRules[kind] as ActionRules<StepAction, unknown>;

/** The actions that a step can ask for. docs/how-to/add-a-step-action.md says how to add one. */
import type { ActionRules } from './action-rules.ts';
import { chooseRules } from './choose.ts';
import { dialRules } from './dial.ts';
import { moveRules } from './move.ts';
import { ownWordsRules } from './own-words.ts';
import { pointRules } from './point.ts';
import { predictRules } from './predict.ts';
import type { ActionKind, StepAction, StepActionOf } from '#content/lessons/step.ts';

/** The rules of an action, whatever its answer is. */
type RulesFor<Asked extends StepAction> = Omit<ActionRules<Asked, never>, 'marking'> & {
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

/** What a reader answers in a step of this kind. */
export type ActionAnswer<Kind extends ActionKind> = ReturnType<
  NonNullable<(typeof actionRules)[Kind & keyof typeof actionRules]['marking']>['solution']
>;

export const getActionRules = ({ kind }: StepAction) => actionRules[kind] as ActionRules<StepAction, unknown>;

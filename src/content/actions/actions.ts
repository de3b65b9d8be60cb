/** The registry of step actions. To add one, see docs/how-to/add-a-step-action.md. */
import type { ActionRules } from './action-rules.ts';
import { chooseRules } from './choose.ts';
import { dialRules } from './dial.ts';
import { moveRules } from './move.ts';
import { ownWordsRules } from './own-words.ts';
import { pointRules } from './point.ts';
import { predictRules } from './predict.ts';
import type { ActionKind, StepAction, StepActionOf } from '#content/lessons/step.ts';

/**
 * Type-checks all of an action's rules except `marking`, whose answer type differs for each action. `ActionAnswer`
 * infers that type.
 */
type RulesFor<Action extends StepAction> = Omit<ActionRules<Action, never>, 'marking'> & {
  readonly marking: object | null;
};

const actionRules = {
  // Pick from a list of options.
  choose: chooseRules,
  // Tap a part of the picture.
  point: pointRules,
  // Set a dial to one of its positions.
  dial: dialRules,
  // Pick how a partly shown run continues.
  predict: predictRules,
  // Play moves on a simulated cluster.
  move: moveRules,
  // Type an answer, and then assess it yourself.
  'own-words': ownWordsRules,
} satisfies { readonly [Kind in ActionKind]: RulesFor<StepActionOf<Kind>> };

/** The type of a learner's answer to this kind of action. */
export type ActionAnswer<Kind extends ActionKind> = ReturnType<
  NonNullable<(typeof actionRules)[Kind & keyof typeof actionRules]['marking']>['solution']
>;

/**
 * Returns the rules for the action's kind. Only call them with that same action, because the cast hides the link
 * between a kind and its rules from the compiler.
 */
export const getActionRules = ({ kind }: StepAction) => actionRules[kind] as ActionRules<StepAction, unknown>;

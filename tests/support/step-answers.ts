import { getActionAuthoring } from '#authoring/actions.ts';
import { getActionRules } from '#content/actions/actions.ts';
import type { StepAction } from '#content/lessons/step.ts';

/** Builds a correct or incorrect answer to a step's action. Returns `undefined` if the action isn't marked. */
export const buildStepAnswer = (ask: StepAction, isRight: boolean): unknown =>
  isRight ? getActionRules(ask).marking?.solution(ask) : getActionAuthoring(ask).wrongAnswers?.(ask)[0];

import { getActionAuthoring } from '#authoring/actions.ts';
import { getActionRules } from '#content/actions/actions.ts';
import type { StepAction } from '#content/lessons/step.ts';

/** A right or a wrong answer, or nothing if the action is not marked. */
export const buildStepAnswer = (ask: StepAction, isRight: boolean): unknown =>
  isRight ? getActionRules(ask).marking?.solution(ask) : getActionAuthoring(ask).wrongAnswers?.(ask)[0];

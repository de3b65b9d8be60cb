import { actionOf } from '#authoring/actions.ts';
import { rulesOf } from '#content/actions/actions.ts';
import type { Ask } from '#content/lessons/step.ts';

/** A right or a wrong answer, or nothing if the action is not marked. */
export const answerTo = (ask: Ask, isRight: boolean): unknown =>
  isRight ? rulesOf(ask).marking?.solution(ask) : actionOf(ask).wrongAnswers?.(ask)[0];

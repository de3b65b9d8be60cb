import type { StepOption } from '#content/actions/action-rules.ts';
import { getActionRules } from '#content/actions/actions.ts';
import type { StepAction } from '#content/lessons/step.ts';

/** The options, targets or positions of a question, or none if its answer is not picked from a list. */
export const listAskOptions = (ask: StepAction): readonly StepOption[] =>
  getActionRules(ask).marking?.options?.(ask) ?? [];

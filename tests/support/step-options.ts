import type { StepOption } from '#content/actions/action-rules.ts';
import { getActionRules } from '#content/actions/actions.ts';
import type { StepAction } from '#content/lessons/step.ts';

/** Returns a question's options, targets or positions. The list is empty if the answer isn't picked from a list. */
export const listAskOptions = (ask: StepAction): readonly StepOption[] =>
  getActionRules(ask).marking?.options?.(ask) ?? [];

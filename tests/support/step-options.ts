import type { StepOption } from '#content/actions/action-rules.ts';
import { rulesOf } from '#content/actions/actions.ts';
import type { Ask } from '#content/lessons/step.ts';

/** The options, targets or positions of a question, or none if its answer is not picked from a list. */
export const optionsOfAsk = (ask: Ask): readonly StepOption[] => rulesOf(ask).marking?.options?.(ask) ?? [];

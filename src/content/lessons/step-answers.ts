/** Helpers for reading a step with any kind of action. Pages can load them without loading the schemas. */
import { getActionRules } from '#content/actions/actions.ts';
import type { StepAction, Step } from './step.ts';

/** Returns the correct answer as a sentence, or an empty string if learners assess their own answer. */
export const describeStepAnswer = (ask: StepAction): string => getActionRules(ask).describe(ask).answer;

/** Whether the step marks the learner's answer. */
export const hasStepVerdict = ({ ask }: Step): boolean => ask !== undefined && getActionRules(ask).marking !== null;

/** Returns the step as prose: its facts, its question and answer, and its explanation. */
export const getStepTexts = ({ text, ask, why }: Step): readonly string[] =>
  [text, ask && `${ask.prompt} ${describeStepAnswer(ask)}`.trimEnd(), why].flatMap((passage) => passage ?? []);

/**
 * Finds the first step that has this ID, or that lists it in `replaces` (the IDs of released blocks that the step took
 * over from).
 */
export const findStepById = <StepType extends Step>(
  steps: readonly StepType[] | undefined,
  id: string,
): StepType | undefined => steps?.find((step) => step.id === id || step.replaces?.includes(id));

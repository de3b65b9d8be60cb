/** What pages read from a step, whatever its action is. They load this without the schemas. */
import { getActionRules } from '#content/actions/actions.ts';
import type { StepAction, Step } from './step.ts';

/** The right answer with a full stop. */
export const describeStepAnswer = (ask: StepAction): string => getActionRules(ask).describe(ask).answer;

/** Whether the step gives a verdict on what the reader does. */
export const hasStepVerdict = ({ ask }: Step): boolean => ask !== undefined && getActionRules(ask).marking !== null;

/** The step as running text: its facts, its question with the answer, and the reason. */
export const getStepTexts = ({ text, ask, why }: Step): readonly string[] =>
  [text, ask && `${ask.prompt} ${describeStepAnswer(ask)}`.trimEnd(), why].flatMap((each) => each ?? []);

/** The step that has this id, or that stands for a released block with it. */
export const findStepById = <Named extends Step>(steps: readonly Named[] | undefined, id: string): Named | undefined =>
  steps?.find((step) => step.id === id || step.replaces?.includes(id));

/** Puts each action's sample into the fixture, for the contract tests that every action has to pass. */
import { getActionAuthoring, authoringByActionKind } from '#authoring/actions.ts';
import { getActionRules } from '#content/actions/actions.ts';
import type { StepAction, Step } from '#content/lessons/step.ts';
import type { CourseFixture } from './fixture.ts';
import { convertToSteps } from './steps-fixture.ts';

export const sampleAsks: readonly StepAction[] = Object.values(authoringByActionKind).map(({ sample }) => sample);
/** The samples of the actions whose answers are graded as correct or incorrect. */
export const markedSampleAsks: readonly StepAction[] = sampleAsks.filter((ask) => getActionRules(ask).marking);

export const SAMPLE_WHY = 'Every reader learns this.';

/**
 * Wraps the action in a step, with a picture if the action needs or wants one, and a text and explanation if it's
 * graded.
 */
export const buildSampleStep = (ask: StepAction): Step => ({
  id: 'sample',
  screen: 3,
  ...(['needed', 'wanted'].includes(getActionAuthoring(ask).picture) && {
    picture: { basedOn: 'how-many', meaning: 'North faces South.' },
  }),
  ...(getActionRules(ask).marking && { text: 'These are the facts [@harbour-1999].', why: SAMPLE_WHY }),
  ask: structuredClone(ask),
});

/** Returns a fixture edit that converts the section to steps and replaces the last one with the sample. */
export const withSampleStep =
  (ask: StepAction) =>
  (fixture: CourseFixture): void => {
    convertToSteps(fixture);
    fixture.section.steps?.splice(-1, 1, buildSampleStep(ask));
  };

export function getLastSampleStep({
  steps = [],
}: {
  readonly steps?: readonly Step[] | undefined;
}): Step & { ask: StepAction } {
  const step = steps.at(-1);
  if (!step?.ask) throw new Error('The section does not end with a sample.');
  return { ...step, ask: step.ask };
}

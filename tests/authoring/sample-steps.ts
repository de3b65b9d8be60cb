/** Puts the sample of each action into the fixture, for the tests that every action has to pass. */
import { actionOf, actionsForAuthors } from '#authoring/actions.ts';
import { rulesOf } from '#content/actions/actions.ts';
import type { Ask, Step } from '#content/lessons/step.ts';
import type { Fixture } from './fixture.ts';
import { inSteps } from './steps-fixture.ts';

export const samples: readonly Ask[] = Object.values(actionsForAuthors).map(({ sample }) => sample);
export const markedSamples: readonly Ask[] = samples.filter((ask) => rulesOf(ask).marking);

export const SAMPLE_WHY = 'Every reader learns this.';

export const stepWith = (ask: Ask): Step => ({
  id: 'sample',
  screen: 3,
  ...(['needed', 'wanted'].includes(actionOf(ask).picture) && {
    picture: { basedOn: 'how-many', meaning: 'North faces South.' },
  }),
  ...(rulesOf(ask).marking && { text: 'These are the facts [@harbour-1999].', why: SAMPLE_WHY }),
  ask: structuredClone(ask),
});

/** Makes the sample the last step of the fixture's section. */
export const withSample =
  (ask: Ask) =>
  (fixture: Fixture): void => {
    inSteps(fixture);
    fixture.section.steps?.splice(-1, 1, stepWith(ask));
  };

export function lastStepOf({ steps = [] }: { readonly steps?: readonly Step[] | undefined }): Step & { ask: Ask } {
  const step = steps.at(-1);
  if (!step?.ask) throw new Error('The section does not end with a sample.');
  return { ...step, ask: step.ask };
}

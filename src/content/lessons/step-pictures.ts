/** Builds a step's pictures by applying its picture changes in order. */
import { getActionRules } from '#content/actions/actions.ts';
import { applyPictureChange, isStructuredPicture } from '#content/figures/picture-changes.ts';
import type { StepPicture } from '#content/figures/picture.ts';
import type { Step } from './step.ts';

/**
 * Returns the picture that a step opens with. If the picture is `basedOn` an earlier step, it's applied as a change to
 * that step's opening picture.
 */
export function buildOpeningPicture(steps: readonly Step[], { id, picture }: Step): StepPicture | undefined {
  if (!picture || isStructuredPicture(picture)) return picture;
  const earlierSteps = steps.slice(
    0,
    steps.findIndex((step) => step.id === id),
  );
  const baseStep = earlierSteps.find((step) => step.id === picture.basedOn);
  const basePicture = baseStep && buildOpeningPicture(earlierSteps, baseStep);
  if (!basePicture) return picture;
  const changedPicture = applyPictureChange(basePicture, picture);
  // `applyPictureChange` ignores `places` and `height`, so they're overridden here.
  if (changedPicture.kind === 'network') return { ...changedPicture, places: picture.places ?? changedPicture.places };
  return isStructuredPicture(changedPicture)
    ? changedPicture
    : { ...changedPicture, height: picture.height ?? changedPicture.height };
}

/** Returns the picture that a step shows after the correct answer. */
export const buildAnsweredPicture = (openingPicture: StepPicture, { ask, after }: Step): StepPicture =>
  applyPictureChange(applyPictureChange(openingPicture, ask && getActionRules(ask).describe(ask).change), after);

/**
 * Lists the pictures that a step can show: its opening picture, one for each change that its action can make, and the
 * picture after the correct answer.
 */
export function listPictureStates(openingPicture: StepPicture, step: Step): readonly StepPicture[] {
  const changes = (step.ask && getActionRules(step.ask).changes?.(step.ask)) ?? [];
  return [
    openingPicture,
    ...changes.map((change) => applyPictureChange(openingPicture, change)),
    buildAnsweredPicture(openingPicture, step),
  ];
}

/** Puts the pictures of a step together from the changes that lead to them. */
import { getActionRules } from '#content/actions/actions.ts';
import { applyPictureChange, isStructuredPicture } from '#content/figures/picture-changes.ts';
import type { StepPicture } from '#content/figures/picture.ts';
import type { Step } from './step.ts';

/** The picture with which a step opens. */
export function buildOpeningPicture(steps: readonly Step[], { id, picture }: Step): StepPicture | undefined {
  if (!picture || isStructuredPicture(picture)) return picture;
  const earlier = steps.slice(
    0,
    steps.findIndex((step) => step.id === id),
  );
  const base = earlier.find((step) => step.id === picture.basedOn);
  const before = base && buildOpeningPicture(earlier, base);
  if (!before) return picture;
  const changed = applyPictureChange(before, picture);
  if (changed.kind === 'network') return { ...changed, places: picture.places ?? changed.places };
  return isStructuredPicture(changed) ? changed : { ...changed, height: picture.height ?? changed.height };
}

/** The picture of a step after the right answer. */
export const buildAnsweredPicture = (opening: StepPicture, { ask, after }: Step): StepPicture =>
  applyPictureChange(applyPictureChange(opening, ask && getActionRules(ask).describe(ask).change), after);

/** Every picture that a step can show, beginning with the one that it opens with. */
export function listPictureStates(opening: StepPicture, step: Step): readonly StepPicture[] {
  const changes = (step.ask && getActionRules(step.ask).changes?.(step.ask)) ?? [];
  return [
    opening,
    ...changes.map((change) => applyPictureChange(opening, change)),
    buildAnsweredPicture(opening, step),
  ];
}

/** Puts the pictures of a step together from the changes that lead to them. */
import { rulesOf } from '#content/actions/actions.ts';
import { changedPicture, hasKind } from '#content/figures/picture-changes.ts';
import type { StepPicture } from '#content/figures/picture.ts';
import type { Step } from './step.ts';

/** The picture with which a step opens. */
export function openingPicture(steps: readonly Step[], { id, picture }: Step): StepPicture | undefined {
  if (!picture || hasKind(picture)) return picture;
  const earlier = steps.slice(
    0,
    steps.findIndex((step) => step.id === id),
  );
  const base = earlier.find((step) => step.id === picture.basedOn);
  const before = base && openingPicture(earlier, base);
  if (!before) return picture;
  const changed = changedPicture(before, picture);
  if (changed.kind === 'network') return { ...changed, places: picture.places ?? changed.places };
  return hasKind(changed) ? changed : { ...changed, height: picture.height ?? changed.height };
}

/** The picture of a step after the right answer. */
export const answeredPicture = (opening: StepPicture, { ask, after }: Step): StepPicture =>
  changedPicture(changedPicture(opening, ask && rulesOf(ask).told(ask).change), after);

/** Every picture that a step can show, beginning with the one that it opens with. */
export function statesOfPicture(opening: StepPicture, step: Step): readonly StepPicture[] {
  const changes = (step.ask && rulesOf(step.ask).changes?.(step.ask)) ?? [];
  return [opening, ...changes.map((change) => changedPicture(opening, change)), answeredPicture(opening, step)];
}

/** Recovers the parts of an invalid picture that can still be checked, so that one error doesn't hide the others. */
import { isStructuredPicture, getPartLists } from '#content/figures/picture-changes.ts';
import { picture as pictureSchema, type StructuredPicture, type StepPicture } from '#content/figures/picture.ts';
import { isTableOrLogs } from '#view/figures/pictures/lay-out-picture.ts';
import { preventsPictureLayout } from '../parse-gaps.ts';
import { salvageValue } from '../parse/salvage.ts';
import { findSemanticErrors } from './semantic-errors.ts';

/** Removes the values that the picture's kind doesn't allow. Returns `undefined` if the layout needs one of them. */
export function salvagePicture(picture: StepPicture): StepPicture | undefined {
  if (!isStructuredPicture(picture)) return picture;
  const { value, gaps: removedValues } = salvageValue(pictureSchema, picture);
  // `preventsPictureLayout` expects a path within a step, so add the `.picture` prefix.
  return removedValues.some((gap) => preventsPictureLayout({ ...gap, path: `.picture.${gap.path}` }))
    ? undefined
    : value;
}

/** The lists whose parts refer to other parts. */
const REFERRING_LISTS = ['events', 'spans', 'marks', 'wires', 'zones'];

/**
 * Removes one part at a time, such as a wire to a missing node, until there are no semantic errors. Returns `undefined`
 * if no single removal helps. Tables, logs and pixel pictures are returned unchanged. `states` lists every version of
 * the picture that the step can show.
 */
export function removeContradictoryParts(
  picture: StepPicture,
  states: readonly StructuredPicture[],
): StepPicture | undefined {
  if (!isStructuredPicture(picture) || isTableOrLogs(picture)) return picture;
  const errorCount = findSemanticErrors(picture, states).length;
  if (errorCount === 0) return picture;
  const candidates = [...getPartLists(picture)]
    .filter(([list]) => REFERRING_LISTS.includes(list))
    .flatMap(([list, parts]) => parts.map((_, index) => ({ ...picture, [list]: parts.toSpliced(index, 1) })));
  // Also try removing `most`, the top of the scale, in case a value exceeds it.
  const improvedPicture = [...candidates, { ...picture, most: undefined } as StructuredPicture].find(
    (candidate) => findSemanticErrors(candidate, states).length < errorCount,
  );
  return improvedPicture && removeContradictoryParts(improvedPicture, states);
}

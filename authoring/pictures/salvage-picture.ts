/** Recovers the parts of an invalid picture that can still be checked, so that one error doesn't hide the others. */
import { isStructuredPicture, getPartLists } from '#content/figures/picture-changes.ts';
import { picture as pictureSchema, type Picture, type StepPicture } from '#content/figures/picture.ts';
import { isTableOrLogs } from '#view/figures/pictures/lay-out-picture.ts';
import { preventsPictureLayout } from '../parse-gaps.ts';
import { salvageValue } from '../parse/salvage.ts';
import { findSemanticErrors } from './semantic-errors.ts';

/**
 * Removes the values that the picture's kind doesn't allow. Returns `undefined` if it can't be laid out without them.
 */
export function salvagePicture(picture: StepPicture): StepPicture | undefined {
  if (!isStructuredPicture(picture)) return picture;
  const { value, gaps } = salvageValue(pictureSchema, picture);
  return gaps.some((gap) => preventsPictureLayout({ ...gap, path: `.picture.${gap.path}` })) ? undefined : value;
}

/** The lists whose parts refer to other parts. */
const REFERRING_LISTS = ['events', 'spans', 'marks', 'wires', 'zones'];

/**
 * Removes inconsistent parts, such as a wire to a missing node, until the rest can be laid out. Returns `undefined` if
 * that isn't possible.
 */
export function removeContradictoryParts(picture: StepPicture, states: readonly Picture[]): StepPicture | undefined {
  if (!isStructuredPicture(picture) || isTableOrLogs(picture)) return picture;
  const errorCount = findSemanticErrors(picture, states).length;
  if (errorCount === 0) return picture;
  const withOnePartRemoved = [...getPartLists(picture)]
    .filter(([list]) => REFERRING_LISTS.includes(list))
    .flatMap(([list, parts]) => parts.map((_, index) => ({ ...picture, [list]: parts.toSpliced(index, 1) })));
  // Also try removing `most`, the top of the scale, in case a value exceeds it.
  const improvedPicture = [...withOnePartRemoved, { ...picture, most: undefined } as Picture].find(
    (candidate) => findSemanticErrors(candidate, states).length < errorCount,
  );
  return improvedPicture && removeContradictoryParts(improvedPicture, states);
}

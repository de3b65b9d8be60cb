/** Finds what can still be examined of a faulty picture, so that one fault does not hide the others. */
import { isStructuredPicture, getPartLists } from '#content/figures/picture-changes.ts';
import { picture as pictureSchema, type Picture, type StepPicture } from '#content/figures/picture.ts';
import { isTableOrLogs } from '#view/figures/pictures/lay-out-picture.ts';
import { preventsPictureLayout } from '../parse-gaps.ts';
import { salvageValue } from '../parse/salvage.ts';
import { findSemanticErrors } from './semantic-errors.ts';

/** The picture without the values that its kind does not allow, unless it cannot do without them. */
export function salvagePicture(picture: StepPicture): StepPicture | undefined {
  if (!isStructuredPicture(picture)) return picture;
  const { value, gaps } = salvageValue(pictureSchema, picture);
  return gaps.some((gap) => preventsPictureLayout({ ...gap, path: `.picture.${gap.path}` })) ? undefined : value;
}

/** The lists whose parts refer to other parts. */
const REFERRING_LISTS = ['events', 'spans', 'marks', 'wires', 'zones'];

/** The picture without the parts that contradict it, such as a wire to nowhere, if the rest can then be laid out. */
export function removeContradictoryParts(picture: StepPicture, states: readonly Picture[]): StepPicture | undefined {
  if (!isStructuredPicture(picture) || isTableOrLogs(picture)) return picture;
  const errors = findSemanticErrors(picture, states).length;
  if (errors === 0) return picture;
  const smaller = [...getPartLists(picture)]
    .filter(([list]) => REFERRING_LISTS.includes(list))
    .flatMap(([list, parts]) => parts.map((_, index) => ({ ...picture, [list]: parts.toSpliced(index, 1) })));
  const better = [...smaller, { ...picture, most: undefined } as Picture].find(
    (each) => findSemanticErrors(each, states).length < errors,
  );
  return better && removeContradictoryParts(better, states);
}

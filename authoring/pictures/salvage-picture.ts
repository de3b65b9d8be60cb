/** Finds what can still be examined of a faulty picture, so that one fault does not hide the others. */
import { hasKind, listsOf } from '#content/figures/picture-changes.ts';
import { picture as pictureSchema, type Picture, type StepPicture } from '#content/figures/picture.ts';
import { isTable } from '#view/figures/pictures/lay-out-picture.ts';
import { breaksPicture } from '../parse-gaps.ts';
import { salvage } from '../parse/salvage.ts';
import { meaningErrors } from './semantic-errors.ts';

/** The picture without the values that its kind does not allow, unless it cannot do without them. */
export function wellFormed(picture: StepPicture): StepPicture | undefined {
  if (!hasKind(picture)) return picture;
  const { value, gaps } = salvage(pictureSchema, picture);
  return gaps.some((gap) => breaksPicture({ ...gap, path: `.picture.${gap.path}` })) ? undefined : value;
}

/** The lists whose parts refer to other parts. */
const REFERRING_LISTS = ['events', 'spans', 'marks', 'wires', 'zones'];

/** The picture without the parts that contradict it, such as a wire to nowhere, if the rest can then be laid out. */
export function withoutContradictions(picture: StepPicture, states: readonly Picture[]): StepPicture | undefined {
  if (!hasKind(picture) || isTable(picture)) return picture;
  const errors = meaningErrors(picture, states).length;
  if (errors === 0) return picture;
  const smaller = [...listsOf(picture)]
    .filter(([list]) => REFERRING_LISTS.includes(list))
    .flatMap(([list, parts]) => parts.map((_, index) => ({ ...picture, [list]: parts.toSpliced(index, 1) })));
  const better = [...smaller, { ...picture, most: undefined } as Picture].find(
    (each) => meaningErrors(each, states).length < errors,
  );
  return better && withoutContradictions(better, states);
}

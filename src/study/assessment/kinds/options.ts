/** What the kinds with options have in common. */
import { type Random, shuffled } from '#base/random.ts';
import type { Option } from '#content/questions/item.ts';
import type { ShownPart } from '../item-rules.ts';
import { withReferringLast } from '../last-options.ts';

/** An answer that consists of one option. */
export interface OneChosen {
  readonly chosen: string;
}

/** Leaves out whether the part is right, and why. */
export const shownPart = ({ id, text }: ShownPart): ShownPart => ({ id, text });

export const shownOptions = (options: readonly ShownPart[], random: Random): readonly ShownPart[] =>
  withReferringLast(shuffled(options.map(shownPart), random));

type MarkedOption = Pick<Option, 'id' | 'isRight'>;

export const rightIds = (options: readonly MarkedOption[]): readonly string[] =>
  options.filter(({ isRight }) => isRight === true).map(({ id }) => id);

export const isRightOption = (options: readonly MarkedOption[], chosen: string | undefined): boolean =>
  options.some(({ id, isRight }) => id === chosen && isRight === true);

/** The id of the first option that is right, or of the first one that is wrong. */
export const firstOption = (options: readonly MarkedOption[], isRight: boolean): string =>
  options.find((option) => (option.isRight === true) === isRight)?.id ?? '';

/** The share of values, from 0 to 1, for which the condition is true. */
export const shareOf = <Value>(values: readonly Value[], isTrue: (value: Value, index: number) => boolean): number =>
  values.filter(isTrue).length / values.length;

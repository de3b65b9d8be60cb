/** What the kinds with options have in common. */
import { type Random, shuffle } from '#base/random.ts';
import type { ItemOption } from '#content/questions/item.ts';
import type { ItemChoice } from '../item-rules.ts';
import { moveReferringOptionsLast } from '../last-options.ts';

/** An answer that consists of one option. */
export interface SingleChoiceAnswer {
  readonly chosen: string;
}

/** Leaves out whether the part is right, and why. */
export const toItemChoice = ({ id, text }: ItemChoice): ItemChoice => ({ id, text });

export const shuffleItemOptions = (options: readonly ItemChoice[], random: Random): readonly ItemChoice[] =>
  moveReferringOptionsLast(shuffle(options.map(toItemChoice), random));

type MarkedOption = Pick<ItemOption, 'id' | 'isRight'>;

export const getCorrectOptionIds = (options: readonly MarkedOption[]): readonly string[] =>
  options.filter(({ isRight }) => isRight === true).map(({ id }) => id);

export const isCorrectOption = (options: readonly MarkedOption[], chosen: string | undefined): boolean =>
  options.some(({ id, isRight }) => id === chosen && isRight === true);

/** The id of the first option that is right, or of the first one that is wrong. */
export const findFirstOptionId = (options: readonly MarkedOption[], isRight: boolean): string =>
  options.find((option) => (option.isRight === true) === isRight)?.id ?? '';

/** The share of values, from 0 to 1, for which the condition is true. */
export const computeFractionMatching = <Value>(
  values: readonly Value[],
  isTrue: (value: Value, index: number) => boolean,
): number => values.filter(isTrue).length / values.length;

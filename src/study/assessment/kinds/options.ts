/** Helpers shared by the kinds of item that have options. */
import { type Random, shuffle } from '#base/random.ts';
import type { ItemOption } from '#content/questions/item.ts';
import type { ItemChoice } from '../item-rules.ts';
import { moveReferringOptionsLast } from '../last-options.ts';

/** An answer that consists of one option. */
export interface SingleChoiceAnswer {
  readonly chosen: string;
}

/** Copies only `id` and `text`, dropping the fields that would reveal the answer. */
export const toItemChoice = ({ id, text }: ItemChoice): ItemChoice => ({ id, text });

/** Shuffles the options, but puts any that refer to the others, such as “Neither”, last. */
export const shuffleItemOptions = (options: readonly ItemChoice[], random: Random): readonly ItemChoice[] =>
  moveReferringOptionsLast(shuffle(options.map(toItemChoice), random));

type MarkedOption = Pick<ItemOption, 'id' | 'isRight'>;

export const getCorrectOptionIds = (options: readonly MarkedOption[]): readonly string[] =>
  options.filter(({ isRight }) => isRight === true).map(({ id }) => id);

export const isCorrectOption = (options: readonly MarkedOption[], chosenId: string | undefined): boolean =>
  options.some(({ id, isRight }) => id === chosenId && isRight === true);

/**
 * Returns the ID of the first correct option, or of the first wrong one if `isRight` is false, or '' if there's none.
 */
export const findFirstOptionId = (options: readonly MarkedOption[], isRight: boolean): string =>
  options.find((option) => (option.isRight === true) === isRight)?.id ?? '';

/** Returns the fraction of `values` that satisfy `predicate`, from 0 to 1. */
export const computeFractionWhere = <Value>(
  values: readonly Value[],
  predicate: (value: Value, index: number) => boolean,
): number => values.filter(predicate).length / values.length;

import type { SingleChoiceAnswer } from '#study/assessment/kinds/options.ts';
import type { ItemOf } from '#content/questions/item.ts';
import type { ItemRenderer } from '../item-renderer.ts';
import { singleChoiceBehaviour, SingleChoiceOptions, getOptionReasons, getCorrectOptionTexts } from './one-option.tsx';

export const singleRenderer: ItemRenderer<ItemOf<'single'>, SingleChoiceAnswer> = {
  ...singleChoiceBehaviour,
  getCorrectAnswer: ({ options }) => getCorrectOptionTexts(options),
  reasons: ({ options }, { chosen }) => getOptionReasons(options, chosen),
  Answer: SingleChoiceOptions,
};

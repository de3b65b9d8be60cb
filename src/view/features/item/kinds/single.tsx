import type { OneChosen } from '#study/assessment/kinds/options.ts';
import type { ItemOf } from '#content/questions/item.ts';
import type { DrawnKind } from '../item-renderer.ts';
import { oneOption, Options, optionReasons, rightTexts } from './one-option.tsx';

export const drawnSingle: DrawnKind<ItemOf<'single'>, OneChosen> = {
  ...oneOption,
  rightAnswer: ({ options }) => rightTexts(options),
  reasons: ({ options }, { chosen }) => optionReasons(options, chosen),
  Answer: Options,
};

import type { ItemAnswer } from '#study/assessment/item-kinds.ts';
import { getCorrectOptionIds } from '#study/assessment/kinds/options.ts';
import type { ItemOf } from '#content/questions/item.ts';
import { CheckboxList, toggleOptionId } from '#view/ui/answers/checkbox-list.tsx';
import type { ItemRenderer } from '../item-renderer.ts';
import { renderOptions, getOptionReasons, getCorrectOptionTexts } from './one-option.tsx';

/** A multi-select item. The answer is complete once as many options are selected as there are correct ones. */
export const multipleRenderer: ItemRenderer<ItemOf<'multiple'>, ItemAnswer<'multiple'>> = {
  getCorrectAnswer: ({ options }) => getCorrectOptionTexts(options),
  reasons: ({ options }, { chosen }) => getOptionReasons(options, chosen),
  Answer: ({ item, shown, draft, onChange, isAnswered, labelledBy }) => {
    const correctIds = getCorrectOptionIds(item.options);
    return (
      <CheckboxList
        labelledBy={labelledBy}
        options={renderOptions(item.options, shown)}
        chosen={draft.chosen}
        onChoose={(chosen) => onChange({ chosen })}
        count={correctIds.length}
        right={isAnswered ? correctIds : undefined}
        hasDigitShortcuts
      />
    );
  },
  draftToAnswer: ({ chosen }, { options }) =>
    chosen.length === getCorrectOptionIds(options).length ? { chosen } : undefined,
  applyRowTap: ({ chosen }, option) => ({ chosen: toggleOptionId(chosen, option) }),
};

import type { AnswerTo } from '#study/assessment/item-kinds.ts';
import { rightIds } from '#study/assessment/kinds/options.ts';
import type { ItemOf } from '#content/questions/item.ts';
import { CheckboxList, toggled } from '#view/ui/answers/checkbox-list.tsx';
import type { DrawnKind } from '../item-renderer.ts';
import { drawnOptions, optionReasons, rightTexts } from './one-option.tsx';

export const drawnMultiple: DrawnKind<ItemOf<'multiple'>, AnswerTo<'multiple'>> = {
  rightAnswer: ({ options }) => rightTexts(options),
  reasons: ({ options }, { chosen }) => optionReasons(options, chosen),
  Answer: ({ item, shown, draft, onChange, isAnswered, labelledBy }) => {
    const right = rightIds(item.options);
    return (
      <CheckboxList
        labelledBy={labelledBy}
        options={drawnOptions(item.options, shown)}
        chosen={draft.chosen}
        onChoose={(chosen) => onChange({ chosen })}
        count={right.length}
        right={isAnswered ? right : undefined}
        hasKeys
      />
    );
  },
  answerIn: ({ chosen }, { options }) => (chosen.length === rightIds(options).length ? { chosen } : undefined),
  press: ({ chosen }, option) => ({ chosen: toggled(chosen, option) }),
};

/** Helpers for the item kinds that have options, especially those that are answered by choosing just one. */
import { type SingleChoiceAnswer, getCorrectOptionIds } from '#study/assessment/kinds/options.ts';
import type { ArrangedChoices } from '#study/assessment/item-rules.ts';
import type { ItemOf, ItemOption } from '#content/questions/item.ts';
import { Prose } from '#view/figures/prose.tsx';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import type { AnswerDraft } from '../answer-draft.ts';
import type { AnswerProps, WrongAnswerReasons } from '../item-renderer.ts';

export const getCorrectOptionTexts = (options: readonly ItemOption[]): readonly string[] =>
  options.filter(({ isRight }) => isRight).map(({ text }) => text);

/** Returns the wrong options that were chosen, and the explanations of the correct ones that weren't. */
export const getOptionReasons = (options: readonly ItemOption[], chosen: readonly string[]): WrongAnswerReasons => ({
  mistakes: options.filter(({ id, isRight }) => !isRight && chosen.includes(id)),
  corrections: options.filter(({ id, isRight }) => isRight && !chosen.includes(id)).map(({ why }) => why),
});

/** The renderer members that all single-choice kinds share. */
export const singleChoiceBehaviour = {
  draftToAnswer: ({ chosen: [chosen] }: AnswerDraft): SingleChoiceAnswer | undefined =>
    chosen === undefined ? undefined : { chosen },
  applyRowTap: (_: AnswerDraft, option: string) => ({ chosen: [option] }),
};

export function SingleChoiceOptions({
  item,
  shown,
  draft,
  onChange,
  isAnswered,
  labelledBy,
}: AnswerProps<ItemOf<'single'> | ItemOf<'predict'>>) {
  return (
    <OptionList
      labelledBy={labelledBy}
      options={renderOptions(item.options, shown)}
      chosen={draft.chosen[0] ?? null}
      onChoose={(id) => onChange({ chosen: [id] })}
      right={isAnswered ? getCorrectOptionIds(item.options) : undefined}
      hasDigitShortcuts
    />
  );
}

/** Sorts an item's options, steps or spots into the order in which they're displayed. */
export const sortByDisplayOrder = <Choice extends { readonly id: string }>(
  choices: readonly Choice[],
  displayOrder: readonly { readonly id: string }[],
) => displayOrder.flatMap(({ id }) => choices.filter((choice) => choice.id === id));

/** Returns the options in this attempt's order, with their text and explanations rendered as elements. */
export const renderOptions = (options: readonly ItemOption[], { parts }: Pick<ArrangedChoices, 'parts'>) =>
  sortByDisplayOrder(options, parts).map(({ id, text, why }) => ({
    id,
    text: <Prose text={text} />,
    why: <Prose text={why} />,
  }));

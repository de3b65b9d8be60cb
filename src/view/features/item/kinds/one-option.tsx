/** What the kinds that are answered with one option have in common. */
import { type SingleChoiceAnswer, getCorrectOptionIds } from '#study/assessment/kinds/options.ts';
import type { ArrangedChoices } from '#study/assessment/item-rules.ts';
import type { ItemOf, ItemOption } from '#content/questions/item.ts';
import { Prose } from '#view/figures/prose.tsx';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import type { AnswerDraft } from '../answer-draft.ts';
import type { AnswerProps, WrongAnswerReasons } from '../item-renderer.ts';

export const getCorrectOptionTexts = (options: readonly ItemOption[]): readonly string[] =>
  options.filter(({ isRight }) => isRight).map(({ text }) => text);

export const getOptionReasons = (options: readonly ItemOption[], chosen: readonly string[]): WrongAnswerReasons => ({
  mistakes: options.filter(({ id, isRight }) => !isRight && chosen.includes(id)),
  corrections: options.filter(({ id, isRight }) => isRight && !chosen.includes(id)).map(({ why }) => why),
});

export const singleChoiceBehaviour = {
  answerIn: ({ chosen: [chosen] }: AnswerDraft): SingleChoiceAnswer | undefined =>
    chosen === undefined ? undefined : { chosen },
  press: (_: AnswerDraft, option: string) => ({ chosen: [option] }),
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

/** Puts the parts of an item into the order in which they are shown. */
export const sortByDisplayOrder = <Part extends { readonly id: string }>(
  parts: readonly Part[],
  shown: readonly { readonly id: string }[],
) => shown.flatMap(({ id }) => parts.filter((part) => part.id === id));

/** The options in the order of this attempt, with their text and reasons as elements. */
export const renderOptions = (options: readonly ItemOption[], { parts }: Pick<ArrangedChoices, 'parts'>) =>
  sortByDisplayOrder(options, parts).map(({ id, text, why }) => ({
    id,
    text: <Prose text={text} />,
    why: <Prose text={why} />,
  }));

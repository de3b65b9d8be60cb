/** What the kinds that are answered with one option have in common. */
import { type OneChosen, rightIds } from '#study/assessment/kinds/options.ts';
import type { ShownParts } from '#study/assessment/item-rules.ts';
import type { ItemOf, Option } from '#content/questions/item.ts';
import { Prose } from '#view/figures/prose.tsx';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import type { AnswerDraft } from '../answer-draft.ts';
import type { AnswerProps, Reasons } from '../item-renderer.ts';

export const rightTexts = (options: readonly Option[]): readonly string[] =>
  options.filter(({ isRight }) => isRight).map(({ text }) => text);

export const optionReasons = (options: readonly Option[], chosen: readonly string[]): Reasons => ({
  mistakes: options.filter(({ id, isRight }) => !isRight && chosen.includes(id)),
  corrections: options.filter(({ id, isRight }) => isRight && !chosen.includes(id)).map(({ why }) => why),
});

export const oneOption = {
  answerIn: ({ chosen: [chosen] }: AnswerDraft): OneChosen | undefined =>
    chosen === undefined ? undefined : { chosen },
  press: (_: AnswerDraft, option: string) => ({ chosen: [option] }),
};

export function Options({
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
      options={drawnOptions(item.options, shown)}
      chosen={draft.chosen[0] ?? null}
      onChoose={(id) => onChange({ chosen: [id] })}
      right={isAnswered ? rightIds(item.options) : undefined}
      hasKeys
    />
  );
}

/** Puts the parts of an item into the order in which they are shown. */
export const arranged = <Part extends { readonly id: string }>(
  parts: readonly Part[],
  shown: readonly { readonly id: string }[],
) => shown.flatMap(({ id }) => parts.filter((part) => part.id === id));

/** The options in the order of this attempt, with their text and reasons as elements. */
export const drawnOptions = (options: readonly Option[], { parts }: Pick<ShownParts, 'parts'>) =>
  arranged(options, parts).map(({ id, text, why }) => ({ id, text: <Prose text={text} />, why: <Prose text={why} /> }));

import type { ItemAnswer } from '#study/assessment/item-kinds.ts';
import { findTrap, numericRules } from '#study/assessment/kinds/numeric.ts';
import type { ItemOf } from '#content/questions/item.ts';
import { appendUnit } from '#content/questions/append-unit.ts';
import { Prose } from '#view/figures/prose.tsx';
import { AnsweredOptions } from '#view/ui/answers/answered-options.tsx';
import { NumberField } from '#view/ui/controls/number-field.tsx';
import { parseNumberInput } from '#view/ui/controls/number-input.ts';
import type { AnswerProps, ItemRenderer } from '../item-renderer.ts';

export const numericRenderer: ItemRenderer<ItemOf<'numeric'>, ItemAnswer<'numeric'>> = {
  Answer: NumericAnswer,
  getCorrectAnswer: ({ answer, unit }) => [appendUnit(formatNumber(answer), unit)],
  reasons: (item, { typed }) => {
    const value = parseNumberInput(typed, { unit: item.unit });
    const mistakes =
      value === undefined
        ? []
        : [{ text: appendUnit(formatNumber(value), item.unit), why: findTrap(item, value)?.why }];
    return { mistakes, corrections: [item.why] };
  },
  draftToAnswer: ({ typed }, { unit }) => {
    const value = parseNumberInput(typed, { unit });
    return value === undefined ? undefined : { value };
  },
};

function formatNumber(number: number): string {
  // The first call to `toLocaleString` takes as long as the rest of the tap handler, and most answers are small
  // integers that don't need it.
  if (Number.isInteger(number) && Math.abs(number) < 1000) return String(number);
  return number.toLocaleString('en-GB', { maximumSignificantDigits: 12 });
}

/**
 * A number field. Once the question is answered, it shows the correct number instead and, if the learner made a common
 * mistake, explains it.
 */
function NumericAnswer({ item, draft, onChange, onSubmit, isAnswered }: AnswerProps<ItemOf<'numeric'>>) {
  const value = parseNumberInput(draft.typed, { unit: item.unit });
  if (isAnswered && value !== undefined) return <NumericExplanation item={item} value={value} />;
  return (
    <NumberField
      label="Your answer"
      isLabelShown={false}
      takesDigits
      unit={item.unit}
      value={draft.typed}
      onInput={(typed) => onChange({ typed })}
      onSubmit={onSubmit}
      error={draft.typed.trim() !== '' && value === undefined ? 'Enter a number.' : undefined}
    />
  );
}

interface NumericExplanationProps {
  readonly item: ItemOf<'numeric'>;
  readonly value: number;
}

/** Shows the correct number and, if the learner's `value` is wrong, that number too, as answered options. */
function NumericExplanation({ item, value }: NumericExplanationProps) {
  const { answer, tolerance, unit, why } = item;
  const formatWithUnit = (number: number) => appendUnit(formatNumber(number), unit);
  const correctOption = { id: 'answer', value: answer, why };
  const isCorrect = numericRules.score(item, { value }) === 1;
  const typedOption = { id: 'typed', value, why: findTrap(item, value)?.why };
  const options = isCorrect ? [correctOption] : [correctOption, typedOption];
  const toleranceNote = tolerance > 0 ? `, give or take ${formatNumber(tolerance)}` : '';
  return (
    <AnsweredOptions
      options={options.map((option) => ({
        id: option.id,
        text: (
          <Prose
            text={option.id === 'answer' ? `${formatWithUnit(answer)}${toleranceNote}` : formatWithUnit(option.value)}
          />
        ),
        why: option.why !== undefined && <Prose text={option.why} />,
      }))}
      chosen={[(isCorrect ? correctOption : typedOption).id]}
      right={['answer']}
      chosenNote={isCorrect && value !== answer ? `You answered ${formatNumber(value)}.` : undefined}
    />
  );
}

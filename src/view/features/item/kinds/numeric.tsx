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
  rightAnswer: ({ answer, unit }) => [appendUnit(formatted(answer), unit)],
  reasons: (item, { typed }) => {
    const value = parseNumberInput(typed, { unit: item.unit });
    const mistakes =
      value === undefined ? [] : [{ text: appendUnit(formatted(value), item.unit), why: findTrap(item, value)?.why }];
    return { mistakes, corrections: [item.why] };
  },
  answerIn: ({ typed }, { unit }) => {
    const value = parseNumberInput(typed, { unit });
    return value === undefined ? undefined : { value };
  },
};

function formatted(number: number): string {
  // The first use of a locale takes as long as the rest of the tap, and most answers are small counts that need none.
  if (Number.isInteger(number) && Math.abs(number) < 1000) return String(number);
  return number.toLocaleString('en-GB', { maximumSignificantDigits: 12 });
}

/**
 * A field for a number. Once the question is answered, it shows the right number and explains the mistake behind the
 * learner's own, if it is a common one.
 */
function NumericAnswer({ item, draft, onChange, onSubmit, isAnswered }: AnswerProps<ItemOf<'numeric'>>) {
  const value = parseNumberInput(draft.typed, { unit: item.unit });
  if (isAnswered && value !== undefined) return <NumericReasons item={item} value={value} />;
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

interface NumericReasonsProps {
  readonly item: ItemOf<'numeric'>;
  readonly value: number;
}

function NumericReasons({ item, value }: NumericReasonsProps) {
  const { answer, tolerance, unit, why } = item;
  const words = (number: number) => appendUnit(formatted(number), unit);
  const right = { id: 'answer', value: answer, why };
  const isRight = numericRules.score(item, { value }) === 1;
  const typed = { id: 'typed', value, why: findTrap(item, value)?.why };
  const options = isRight ? [right] : [right, typed];
  const range = tolerance > 0 ? `, give or take ${formatted(tolerance)}` : '';
  return (
    <AnsweredOptions
      options={options.map((option) => ({
        id: option.id,
        text: <Prose text={option.id === 'answer' ? `${words(answer)}${range}` : words(option.value)} />,
        why: option.why !== undefined && <Prose text={option.why} />,
      }))}
      chosen={[(isRight ? right : typed).id]}
      right={['answer']}
      chosenNote={isRight && value !== answer ? `You answered ${formatted(value)}.` : undefined}
    />
  );
}

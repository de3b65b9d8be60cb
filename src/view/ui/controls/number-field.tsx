import type { ComponentChildren } from 'preact';
import { useEffect, useId } from 'preact/hooks';
import { useShortcuts } from './shortcuts.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import fieldStyles from './number-field.module.css';
import optionStyles from '#view/ui/answers/option.module.css';
import { describeAmbiguousNumber } from './number-input.ts';
import { enterKeyProps } from './enter-key.ts';

interface NumberFieldProps {
  /** Whether digits typed anywhere on the page go into this field. */
  readonly takesDigits?: boolean;
  readonly label: ComponentChildren;
  /** Pass `false` to hide the label visually, if a heading already shows the question. */
  readonly isLabelShown?: boolean;
  readonly unit: string;
  /** The raw text, which may not be a valid number. */
  readonly value: string;
  readonly onInput: (value: string) => void;
  /** Called when Enter is pressed. Without it, Enter has its default behaviour. */
  readonly onSubmit?: (() => void) | undefined;
  /** A validation error from the caller. It replaces the warning about an ambiguous number. */
  readonly error?: string | undefined;
}

/** A field for a number. It's a text input, because with `type="number"` the scroll wheel could change an answer. */
export function NumberField(props: NumberFieldProps) {
  const { label, isLabelShown = true, takesDigits, unit, value, onInput, onSubmit, error } = props;
  const id = useId();
  const ambiguityWarning = describeAmbiguousNumber(value, { unit });
  const note = error ?? ambiguityWarning;
  useEffect(() => {
    if (ambiguityWarning) announce(ambiguityWarning);
  }, [ambiguityWarning]);
  // Typing a digit focuses the field. It isn't focused on load, because a screen reader would then skip the question.
  const createDigitHandler = (digit: number) => (): void => {
    onInput(`${value}${digit}`);
    document.getElementById(id)?.focus();
  };
  useShortcuts(
    takesDigits ? Object.fromEntries(Array.from({ length: 10 }, (_, digit) => [digit, createDigitHandler(digit)])) : {},
  );
  return (
    <div class="stack roomy">
      <label class={isLabelShown ? optionStyles.legend : 'hidden-text'} for={id}>
        {label}
      </label>
      <div class={fieldStyles.field}>
        <input
          id={id}
          type="text"
          inputMode="decimal"
          autoComplete="off"
          value={value}
          {...(onSubmit && enterKeyProps('go', onSubmit))}
          aria-invalid={error !== undefined}
          aria-describedby={`${id}-unit ${id}-error`}
          onInput={(event) => onInput(event.currentTarget.value)}
        />
        <span id={`${id}-unit`}>{unit}</span>
      </div>
      <p class="quiet" id={`${id}-error`} hidden={note === undefined}>
        {note}
      </p>
    </div>
  );
}

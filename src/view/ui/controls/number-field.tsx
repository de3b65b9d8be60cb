import type { ComponentChildren } from 'preact';
import { useEffect, useId } from 'preact/hooks';
import { useShortcuts } from './shortcuts.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import field from './number-field.module.css';
import styles from '#view/ui/answers/option.module.css';
import { describeAmbiguousNumber } from './number-input.ts';
import { enterKeyProps } from './enter-key.ts';
import { scrollFieldIntoView } from './scroll-field-into-view.ts';

interface NumberFieldProps {
  /** Whether typing a digit anywhere on the page goes into this field. */
  readonly takesDigits?: boolean;
  readonly label: ComponentChildren;
  /** False if a heading already asks the question, so that the label need not repeat it. */
  readonly isLabelShown?: boolean;
  readonly unit: string;
  /** The text as it was typed, which may not be a number. */
  readonly value: string;
  readonly onInput: (value: string) => void;
  /** What Enter does. Without it, Enter only ends the change of the field. */
  readonly onSubmit?: (() => void) | undefined;
  /** Shown if the text is not a number. */
  readonly error?: string | undefined;
}

/** A text field for a number. A field of type `number` would let a scroll wheel change an answer by accident. */
export function NumberField(props: NumberFieldProps) {
  const { label, isLabelShown = true, takesDigits, unit, value, onInput, onSubmit, error } = props;
  const id = useId();
  const ambiguity = describeAmbiguousNumber(value, { unit });
  const note = error ?? ambiguity;
  useEffect(() => void (ambiguity && announce(ambiguity)), [ambiguity]);
  // The field doesn't take the focus by itself, because a screen reader would then skip the question.
  const startWith = (digit: number) => (): void => {
    onInput(`${value}${digit}`);
    document.getElementById(id)?.focus();
  };
  useShortcuts(
    takesDigits ? Object.fromEntries(Array.from({ length: 10 }, (_, digit) => [digit, startWith(digit)])) : {},
  );
  return (
    <div class="stack roomy">
      <label class={isLabelShown ? styles.legend : 'hidden-text'} for={id}>
        {label}
      </label>
      <div class={field.field}>
        <input
          id={id}
          type="text"
          onFocus={scrollFieldIntoView}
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

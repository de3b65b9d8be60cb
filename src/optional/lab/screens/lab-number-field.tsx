import { useId, useState } from 'preact/hooks';
import { describeAmbiguousNumber, formatNumberInput, parseNumberInput } from '#view/ui/controls/number-input.ts';
import styles from './lab-fields.module.css';
import type { NumericRange } from '#optional/lab/rules/lab-settings.ts';

interface LabNumberFieldProps {
  readonly label: string;
  readonly value: number;
  readonly range: NumericRange;
  readonly isInteger?: boolean;
  readonly onChange: (value: number) => void;
}

/** A field for a number within a range. A valid value is committed on blur or when Enter is pressed. */
export function LabNumberField({ label, value, range: [min, max], isInteger = false, onChange }: LabNumberFieldProps) {
  const id = useId();
  // The typed text. `of` is the value that it was typed over, so the draft is ignored while `value` is different.
  const [draft, setDraft] = useState<{ readonly of: number; readonly text: string } | null>(null);
  const text = draft?.of === value ? draft.text : formatNumberInput(value);
  const number = parseNumberInput(text) ?? Number.NaN;
  const ambiguity = describeAmbiguousNumber(text);
  const isValid = number >= min && number <= max && (!isInteger || Number.isInteger(number));
  return (
    <div class={styles.field}>
      <label class={styles.label} for={id}>
        {label}
      </label>
      <input
        id={id}
        class={styles.number}
        type="text"
        inputMode="decimal"
        autoComplete="off"
        value={text}
        aria-invalid={!isValid}
        aria-describedby={isValid && !ambiguity ? undefined : `${id}-error`}
        onInput={(event) => setDraft({ of: value, text: event.currentTarget.value })}
        onChange={() => isValid && number !== value && onChange(number)}
      />
      {(!isValid || ambiguity) && (
        <p class="quiet" id={`${id}-error`}>
          {[ambiguity, !isValid && `${isInteger ? 'Enter a whole number' : 'Enter a number'} from ${min} to ${max}.`]
            .filter(Boolean)
            .join(' ')}
        </p>
      )}
    </div>
  );
}

interface LabRangeFieldProps {
  readonly legend: string;
  readonly value: NumericRange;
  readonly range: NumericRange;
  readonly onChange: (value: NumericRange) => void;
}

/** Fields for a minimum and a maximum. If one is moved past the other, the other moves with it. */
export function LabRangeField({ legend, value: [min, max], range, onChange }: LabRangeFieldProps) {
  return (
    <fieldset class={styles.span}>
      <legend class={styles.label}>{legend}</legend>
      <LabNumberField
        label="Minimum"
        value={min}
        range={range}
        onChange={(newMin) => onChange([newMin, Math.max(newMin, max)])}
      />
      <LabNumberField
        label="Maximum"
        value={max}
        range={range}
        onChange={(newMax) => onChange([Math.min(min, newMax), newMax])}
      />
    </fieldset>
  );
}

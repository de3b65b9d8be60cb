import { useId, useState } from 'preact/hooks';
import { describeAmbiguousNumber, formatNumberInput, parseNumberInput } from '#view/ui/controls/number-input.ts';
import styles from './lab-fields.module.css';
import type { NumericRange } from '#simulation/lab/lab-settings.ts';

interface LabNumberProps {
  readonly label: string;
  readonly value: number;
  readonly range: NumericRange;
  readonly isInteger?: boolean;
  readonly onChange: (value: number) => void;
}

/** A number between two others, taken when the field is left or Enter is pressed. */
export function LabNumberField({ label, value, range: [least, most], isInteger = false, onChange }: LabNumberProps) {
  const id = useId();
  const [draft, setDraft] = useState<{ readonly of: number; readonly text: string } | null>(null);
  const text = draft?.of === value ? draft.text : formatNumberInput(value);
  const number = parseNumberInput(text) ?? Number.NaN;
  const ambiguity = describeAmbiguousNumber(text);
  const isFine = number >= least && number <= most && (!isInteger || Number.isInteger(number));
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
        aria-invalid={!isFine}
        aria-describedby={isFine && !ambiguity ? undefined : `${id}-error`}
        onInput={(event) => setDraft({ of: value, text: event.currentTarget.value })}
        onChange={() => isFine && number !== value && onChange(number)}
      />
      {(!isFine || ambiguity) && (
        <p class="quiet" id={`${id}-error`}>
          {[ambiguity, !isFine && `${isInteger ? 'Enter a whole number' : 'Enter a number'} from ${least} to ${most}.`]
            .filter(Boolean)
            .join(' ')}
        </p>
      )}
    </div>
  );
}

interface LabSpanProps {
  readonly legend: string;
  readonly value: NumericRange;
  readonly range: NumericRange;
  readonly onChange: (value: NumericRange) => void;
}

/** The least and the most of something; whichever is changed, the other makes room. */
export function LabRangeField({ legend, value: [least, most], range, onChange }: LabSpanProps) {
  return (
    <fieldset class={styles.span}>
      <legend class={styles.label}>{legend}</legend>
      <LabNumberField
        label="Minimum"
        value={least}
        range={range}
        onChange={(next) => onChange([next, Math.max(next, most)])}
      />
      <LabNumberField
        label="Maximum"
        value={most}
        range={range}
        onChange={(next) => onChange([Math.min(least, next), next])}
      />
    </fieldset>
  );
}

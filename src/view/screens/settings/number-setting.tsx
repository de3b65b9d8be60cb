import { NumberField } from '#view/ui/controls/number-field.tsx';
import { parseNumberInput } from '#view/ui/controls/number-input.ts';
import { useDraftValue } from './use-draft-value.ts';
import styles from './settings-screen.module.css';

interface NumberSettingProps {
  readonly label: string;
  readonly unit: string;
  readonly min: number;
  readonly max: number;
  readonly value: number;
  readonly onChange: (value: number) => void;
}

/** A field for an integer within a range. The value is saved on blur or Enter, not after each digit. */
export function NumberSetting({ label, unit, min, max, value, onChange }: NumberSettingProps) {
  const [draftText, setDraftText] = useDraftValue(value, String);
  const parseValidNumber = (text: string): number | undefined => {
    const number = parseNumberInput(text, { unit });
    return number !== undefined && Number.isInteger(number) && number >= min && number <= max ? number : undefined;
  };
  const saveIfValid = (event: Event) => {
    const number = event.target instanceof HTMLInputElement ? parseValidNumber(event.target.value) : undefined;
    if (number !== undefined && number !== value) onChange(number);
  };
  const error = `Enter a whole number from ${min} to ${max}. Until then it stays at ${value}.`;
  return (
    <div class={styles.number} onChange={saveIfValid}>
      <NumberField
        label={label}
        unit={unit}
        value={draftText}
        onInput={setDraftText}
        error={parseValidNumber(draftText) === undefined ? error : undefined}
      />
    </div>
  );
}

import { useId } from 'preact/hooks';
import type { Deck } from '#content/compiled.ts';
import styles from '#view/ui/controls/select.module.css';

interface SelectFieldProps {
  readonly label: string;
  readonly value: string;
  readonly options: readonly (readonly [value: string, label: string])[];
  readonly onChange: (value: string) => void;
}

export function SelectField({ label, value, options, onChange }: SelectFieldProps) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <select id={id} class={styles.select} value={value} onChange={(event) => onChange(event.currentTarget.value)}>
        {options.map(([optionValue, optionLabel]) => (
          <option key={optionValue} value={optionValue}>
            {optionLabel}
          </option>
        ))}
      </select>
    </div>
  );
}

/** Returns `[id, name]` options, sorted by name. */
export const toConceptOptions = (concepts: Deck['concepts']) =>
  concepts.map(({ id, name }) => [id, name] as const).sort((a, b) => a[1].localeCompare(b[1]));

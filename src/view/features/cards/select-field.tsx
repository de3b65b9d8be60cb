import { useId } from 'preact/hooks';
import type { Deck } from '#content/compiled.ts';
import styles from '#view/ui/controls/select.module.css';

interface ChoiceFieldProps {
  readonly label: string;
  readonly value: string;
  readonly options: readonly (readonly [value: string, words: string])[];
  readonly onChange: (value: string) => void;
}

export function SelectField({ label, value, options, onChange }: ChoiceFieldProps) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <select id={id} class={styles.select} value={value} onChange={(event) => onChange(event.currentTarget.value)}>
        {options.map(([each, words]) => (
          <option key={each} value={each}>
            {words}
          </option>
        ))}
      </select>
    </div>
  );
}

export const toConceptOptions = (concepts: Deck['concepts']) =>
  concepts.map(({ id, name }) => [id, name] as const).sort((one, other) => one[1].localeCompare(other[1]));

import { useId, useRef } from 'preact/hooks';
import { classNames } from '#view/ui/styles/class-names.ts';
import styles from './settings-screen.module.css';

interface ChoiceSettingProps<Value extends string> {
  readonly legend: string;
  /** The `[value, label]` pair for each option. */
  readonly options: readonly (readonly [Value, string])[];
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

/**
 * A row of native radio buttons with short labels. If the choice changes the height of the text above, the page scrolls
 * by the same amount, so that the buttons stay under the learner's finger.
 */
export function ChoiceSetting<Value extends string>({ legend, options, value, onChange }: ChoiceSettingProps<Value>) {
  const name = useId();
  const fieldsetRef = useRef<HTMLFieldSetElement>(null);
  const choose = (option: Value) => {
    const measureTop = () => fieldsetRef.current?.getBoundingClientRect().top ?? 0;
    const previousTop = measureTop();
    onChange(option);
    scrollBy(0, measureTop() - previousTop);
  };
  return (
    <fieldset class={styles.setting} ref={fieldsetRef}>
      <legend class={styles.label}>{legend}</legend>
      <div class={classNames(styles.choices, options.length > 3 && styles.many)}>
        {options.map(([option, label]) => (
          <label key={option} class={styles.choice}>
            <input type="radio" name={name} value={option} checked={option === value} onChange={() => choose(option)} />
            <span>{label}</span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}

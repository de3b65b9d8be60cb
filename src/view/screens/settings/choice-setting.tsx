import { useId, useRef } from 'preact/hooks';
import { classNames } from '#view/ui/styles/class-names.ts';
import styles from './settings-screen.module.css';

interface ChoiceSettingProps<Value extends string> {
  readonly legend: string;
  readonly options: readonly (readonly [Value, string])[];
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

/**
 * Lets the learner choose between a few short words, with native radio buttons side by side. If the choice changes the
 * height of the text above, the page scrolls by the same amount, so that the buttons stay under the finger.
 */
export function ChoiceSetting<Value extends string>({ legend, options, value, onChange }: ChoiceSettingProps<Value>) {
  const name = useId();
  const field = useRef<HTMLFieldSetElement>(null);
  const choose = (option: Value) => {
    const top = () => field.current?.getBoundingClientRect().top ?? 0;
    const before = top();
    onChange(option);
    scrollBy(0, top() - before);
  };
  return (
    <fieldset class={styles.setting} ref={field}>
      <legend class={styles.label}>{legend}</legend>
      <div class={classNames(styles.choices, options.length > 3 && styles.many)}>
        {options.map(([option, words]) => (
          <label key={option} class={styles.choice}>
            <input type="radio" name={name} value={option} checked={option === value} onChange={() => choose(option)} />
            <span>{words}</span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}

import type { ComponentChildren } from 'preact';
import styles from './option.module.css';

export interface QuestionGroupProps {
  /** The question, unless a heading on the screen already shows it. */
  readonly legend?: ComponentChildren;
  /** The ID of the heading that shows the question. */
  readonly labelledBy?: string | undefined;
  /**
   * An accessible name such as "Your guess", for when the question has just been read out and shouldn't be repeated.
   */
  readonly label?: string;
  /** A line of muted text between the question and the controls. */
  readonly hint?: ComponentChildren;
}

/** Groups the answer controls under the question, for any kind of question. */
export function QuestionGroup({
  legend,
  labelledBy,
  label,
  hint,
  children,
}: QuestionGroupProps & { readonly children: ComponentChildren }) {
  return (
    <fieldset class="stack roomy" aria-labelledby={labelledBy} aria-label={label}>
      {legend !== undefined && <legend class={styles.legend}>{legend}</legend>}
      {hint && <p class="quiet">{hint}</p>}
      {children}
    </fieldset>
  );
}

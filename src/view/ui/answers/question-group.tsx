import type { ComponentChildren } from 'preact';
import styles from './option.module.css';

export interface QuestionGroupProps {
  /** The question, unless a heading on the screen already asks it. */
  readonly legend?: ComponentChildren;
  /** The id of the heading that asks it. */
  readonly labelledBy?: string | undefined;
  /** Such as "Your guess", if the question has just been read and should not be heard twice. */
  readonly label?: string;
  /** A quiet line between the question and the controls. */
  readonly hint?: ComponentChildren;
}

/** Groups the controls of an answer under the question, whatever kind of question it is. */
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

/** The row layout for every answer option, whether it's a button, a radio button or an option that's already marked. */
import type { ComponentChildren, VNode } from 'preact';
import { KeyHint } from '#view/ui/controls/key-hint.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import styles from './option-row.module.css';

export interface AnswerOption {
  readonly id: string;
  readonly text: ComponentChildren;
  /** `undefined` until the option has been marked as correct or wrong. */
  readonly isRight?: boolean | undefined;
  /** Explains why the option is correct or wrong. */
  readonly why?: ComponentChildren;
}

interface OptionRowProps extends Pick<AnswerOption, 'isRight' | 'why'> {
  readonly as?: 'div' | 'li';
  /** A single element with the `head` class that wraps an `OptionText`: a button, a label or a plain `div`. */
  readonly children: VNode;
}

export const OptionRow = ({ as: Row = 'div', isRight, why, children }: OptionRowProps): VNode => (
  <Row class={`${styles.box} ${styles.row}`} data-right={isRight} data-option>
    {children}
    {why && <div class={styles.reason}>{why}</div>}
  </Row>
);

interface OptionTextProps extends Pick<AnswerOption, 'text' | 'isRight'> {
  /** The option's shortcut key. It's shown until the tick or cross replaces it. */
  readonly digit?: number | undefined;
}

export const OptionText = ({ text, isRight, digit }: OptionTextProps): VNode => (
  <>
    <span class={styles.text}>
      {isRight !== undefined && <span class="hidden-text">{isRight ? 'Correct: ' : 'Wrong: '}</span>}
      {text}
    </span>
    <span class={styles.mark} aria-hidden="true">
      {isRight === undefined ? digit && <KeyHint name={digit} /> : <Icon name={isRight ? 'check' : 'cross'} />}
    </span>
  </>
);

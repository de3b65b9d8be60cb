/** The row that every option is shown in, whether it's a button, a radio button or already judged. */
import type { ComponentChildren, VNode } from 'preact';
import { KeyHint } from '#view/ui/controls/key-hint.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import styles from './option-row.module.css';

export interface AnswerOption {
  readonly id: string;
  readonly text: ComponentChildren;
  /** Absent until the option has been judged. */
  readonly isRight?: boolean | undefined;
  /** Why the option is right or wrong. */
  readonly why?: ComponentChildren;
}

interface OptionRowProps extends Pick<AnswerOption, 'isRight' | 'why'> {
  readonly as?: 'div' | 'li';
  /** One element with the class `head` around an `OptionText`: a button, a label or a plain box. */
  readonly children: VNode;
}

export const OptionRow = ({ as: Row = 'div', isRight, why, children }: OptionRowProps): VNode => (
  <Row class={`${styles.box} ${styles.row}`} data-right={isRight} data-option>
    {children}
    {why && <div class={styles.reason}>{why}</div>}
  </Row>
);

interface OptionTextProps extends Pick<AnswerOption, 'text' | 'isRight'> {
  /** The key that chooses the option, which is shown until the mark takes its place. */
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

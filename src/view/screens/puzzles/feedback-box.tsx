import type { ComponentChildren, VNode } from 'preact';
import row from '#view/ui/answers/option-row.module.css';
import { Icon } from '#view/ui/styles/icon.tsx';
import styles from './feedback-box.module.css';

interface FeedbackProps {
  /** `undefined` is neutral. */
  readonly isRight: boolean | undefined;
  readonly children: ComponentChildren;
}

/** A result that belongs to no option, in the box of a judged option. */
export const FeedbackBox = ({ isRight, children }: FeedbackProps): VNode => (
  <div class={`${row.box} ${row.row} ${styles.feedback}`} data-right={isRight}>
    <div>
      {isRight !== undefined && <Icon name={isRight ? 'check' : 'cross'} />}
      {children}
    </div>
  </div>
);

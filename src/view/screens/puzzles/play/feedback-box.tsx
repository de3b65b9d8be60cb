import type { ComponentChildren, VNode } from 'preact';
import rowStyles from '#view/ui/answers/option-row.module.css';
import { Icon } from '#view/ui/styles/icon.tsx';
import styles from './feedback-box.module.css';

interface FeedbackBoxProps {
  /** `undefined` gives a neutral box. */
  readonly isRight: boolean | undefined;
  readonly children: ComponentChildren;
}

/** Shows feedback that isn't tied to an option, styled like an option that's been marked right or wrong. */
export const FeedbackBox = ({ isRight, children }: FeedbackBoxProps): VNode => (
  <div class={`${rowStyles.box} ${rowStyles.row} ${styles.feedback}`} data-right={isRight}>
    <div>
      {isRight !== undefined && <Icon name={isRight ? 'check' : 'cross'} />}
      {children}
    </div>
  </div>
);

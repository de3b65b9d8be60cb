import type { ComponentChildren, VNode } from 'preact';
import { Button, type ButtonProps } from '#view/ui/controls/button.tsx';
import { Footer } from './footer.tsx';
import styles from './study-footer.module.css';

interface StudyFootProps {
  /** Stays in view above the row of actions. */
  readonly above?: ComponentChildren;
  readonly onBack?: (() => void) | undefined;
  /** `FootAction`s and icon buttons. Put those that come and go last, so that the others don't move. */
  readonly secondary?: ComponentChildren;
  /** One or two ways forward, with the primary button last. */
  readonly children: ComponentChildren;
  readonly hint?: ComponentChildren;
  /** For a lone button below a centred ending, which would look lopsided in the right half. */
  readonly isCentred?: boolean;
  /** On a phone held sideways, the footer scrolls with the page, so that it doesn't cover the answers. */
  readonly canScroll?: boolean;
}

/** A study screen's footer is one row: Back, the secondary actions, and the way forward. */
export function StudyFooter({ above, onBack, secondary, children, hint, isCentred, canScroll }: StudyFootProps): VNode {
  return (
    <Footer isOneRow={!canScroll} hint={hint}>
      {above}
      <div class={styles.row} data-whole={isCentred || undefined}>
        {onBack && <FooterAction onClick={onBack}>Back</FooterAction>}
        {secondary}
        <div class={styles.forward} data-forward>
          {children}
        </div>
      </div>
    </Footer>
  );
}

export const FooterAction = (props: Omit<ButtonProps, 'variant'>): VNode => (
  <div class={styles.action}>
    <Button {...props} variant="quiet" />
  </div>
);

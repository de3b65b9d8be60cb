import type { ComponentChildren, VNode } from 'preact';
import { Button, type ButtonProps } from '#view/ui/controls/button.tsx';
import { Footer } from './footer.tsx';
import styles from './study-footer.module.css';

interface StudyFooterProps {
  readonly onBack?: (() => void) | undefined;
  /** `FooterAction`s and icon buttons. Put conditional ones last, so that the others don't move. */
  readonly secondary?: ComponentChildren;
  /** One or two buttons that move forward, with the primary button last. */
  readonly children: ComponentChildren;
  readonly hint?: ComponentChildren;
  /** Centres a single button below a centred end screen, where it would look lopsided in the right half. */
  readonly isCentred?: boolean;
  /** Lets the footer scroll with the page on a phone in landscape, so that it doesn't cover the answers. */
  readonly canScroll?: boolean;
}

/** A study screen's footer, in one row: Back, the secondary actions, and the buttons that move forward. */
export function StudyFooter({ onBack, secondary, children, hint, isCentred, canScroll }: StudyFooterProps): VNode {
  return (
    <Footer isOneRow={!canScroll} hint={hint}>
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

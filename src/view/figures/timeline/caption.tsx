import type { ComponentChildren, VNode } from 'preact';
import { getTapHint, type MoveOffer } from './move-offer.ts';
import styles from './timeline-board.module.css';

/** The caption that describes the result of the last tap on a board. */
export const BoardCaption = ({ children }: { readonly children: ComponentChildren }): VNode => (
  <div class={styles.caption} data-caption>
    {children}
  </div>
);

/** The caption before the first move. It's hidden from screen readers, whose users pick from the move list instead. */
export const TapHint = (offer: MoveOffer): VNode => <span aria-hidden="true">{getTapHint(offer)}</span>;

import type { ComponentChildren, VNode } from 'preact';
import { getTapHint, type MoveOffer } from './move-offer.ts';
import styles from './timeline-board.module.css';

/** Says what the last tap on a board did. */
export const BoardCaption = ({ children }: { readonly children: ComponentChildren }): VNode => (
  <div class={styles.caption} data-caption>
    {children}
  </div>
);

/** The caption before the first move. Screen readers have the list of moves, so they aren't told to tap. */
export const TapHint = (offer: MoveOffer): VNode => <span aria-hidden="true">{getTapHint(offer)}</span>;

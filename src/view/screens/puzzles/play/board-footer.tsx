import type { ComponentChildren, VNode } from 'preact';
import pageStyles from '#view/features/page/board-page.module.css';
import playStyles from './play-stage.module.css';
import styles from '../puzzle-screen.module.css';

/** The footer below a puzzle's board, with the quiet buttons on the left and the main actions on the right. */
export const BoardFooter = ({ children }: { readonly children: ComponentChildren }): VNode => (
  <div class={pageStyles.bottom} data-foot="words">
    <div class={`${pageStyles.actions} ${styles.wide} ${playStyles.foot}`} data-whole>
      {children}
    </div>
  </div>
);

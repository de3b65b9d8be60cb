import type { ComponentChildren, VNode } from 'preact';
import page from '#view/features/page/board-page.module.css';
import css from './play-stage.module.css';
import styles from './puzzle-screen.module.css';

/** The footer below a puzzle's board. Quiet buttons have the left part, and the ways forward the right. */
export const BoardFooter = ({ children }: { readonly children: ComponentChildren }): VNode => (
  <div class={page.bottom} data-foot="words">
    <div class={`${page.actions} ${styles.wide} ${css.foot}`} data-whole>
      {children}
    </div>
  </div>
);

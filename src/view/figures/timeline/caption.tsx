import type { ComponentChildren, VNode } from 'preact';
import css from './timeline-board.module.css';

/** Says what the last tap on a board did. */
export const Caption = ({ children }: { readonly children: ComponentChildren }): VNode => (
  <div class={css.caption} data-caption>
    {children}
  </div>
);

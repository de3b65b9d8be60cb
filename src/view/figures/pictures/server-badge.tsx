import type { VNode } from 'preact';
import { svgCanvasClass } from '#view/ui/drawing/canvas.ts';
import { Cross, Crown } from '#view/ui/drawing/shapes.tsx';
import styles from './table.module.css';

/** A crown or cross on a server. It must be rendered inside an element with the class `server`. */
export const ServerBadge = ({ symbol }: { readonly symbol: 'crown' | 'cross' }): VNode => (
  <span class={symbol === 'crown' ? styles.crown : styles.cross} aria-hidden="true">
    <svg class={svgCanvasClass} viewBox="-10 -10 20 20">
      {symbol === 'crown' ? <Crown at={[0, 0]} /> : <Cross at={[0, 0]} />}
    </svg>
  </span>
);

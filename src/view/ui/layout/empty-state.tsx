import type { ComponentChildren } from 'preact';
import type { CoverDrawing } from '#content/figures/drawing.ts';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import styles from './empty-state.module.css';

interface EmptyStateProps {
  readonly title: string;
  readonly children?: ComponentChildren;
  readonly action?: ComponentChildren;
}

const EMPTY_STATE_DRAWING: CoverDrawing = {
  meaning: '',
  nodes: [
    { id: 'asking', at: [30, 50], state: 'filled' },
    { id: 'missing', at: [130, 50], state: 'faint', size: 'large' },
  ],
  wires: [{ from: 'asking', to: 'missing', state: 'dashed' }],
};

/** Shown when there's nothing else to show, such as in place of an empty list. */
export function EmptyState({ title, children, action }: EmptyStateProps) {
  return (
    <div class={styles.empty}>
      <DrawingView drawing={EMPTY_STATE_DRAWING} />
      <h2>{title}</h2>
      {children !== undefined && <p>{children}</p>}
      {action}
    </div>
  );
}

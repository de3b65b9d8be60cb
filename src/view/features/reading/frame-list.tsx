import type { Frames } from '#content/lessons/section.ts';
import { Prose } from '#view/figures/prose.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import styles from './frame-list.module.css';

/** A story told as a sequence of drawings, each with a caption. */
export function FrameList({ frames, id }: { readonly frames: Frames; readonly id?: string | undefined }) {
  return (
    <ol id={id} class={styles.frames}>
      {frames.map(({ drawing, caption }) => (
        <li key={caption} data-wide-drawing={drawing.isWide}>
          <div>
            <DrawingView drawing={drawing} />
          </div>
          <Prose as="p" class="read" text={caption} />
        </li>
      ))}
    </ol>
  );
}

import { useLayoutEffect, useRef } from 'preact/hooks';
import type { AnswerFigure } from '#content/questions/card.ts';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { afterLayout } from '#view/ui/layout/after-layout.ts';
import { PictureView } from './picture-view.tsx';
import styles from './scene.module.css';

interface DrawnAnswerProps {
  readonly figure: AnswerFigure;
  /** Whether the page may scroll to show all of the figure, because the learner has just asked for this answer. */
  readonly scrolls: boolean;
}

/** Draws the figure below the answer of a card. */
export function AnswerFigureView({ figure, scrolls }: DrawnAnswerProps) {
  const box = useRef<HTMLDivElement>(null);
  // A picture only has its final height once it has measured its room and drawn itself again.
  useLayoutEffect(() => (scrolls ? afterLayout(() => clearOfFoot(box.current)) : undefined), []);
  return (
    <div ref={box} class={styles.answer}>
      {figure.kind === 'drawing' ? (
        <div class={styles.picture}>
          <DrawingView drawing={figure.drawing} />
        </div>
      ) : (
        <PictureView picture={figure} />
      )}
    </div>
  );
}

/**
 * The buttons at the foot of a phone's screen stay in place and cover whatever lies below them. Scrolls the page until
 * they no longer cover the figure, but never so far that the card's question disappears under the page's header.
 */
function clearOfFoot(figure: HTMLElement | null): void {
  const page = figure?.closest('.page');
  const foot = page?.querySelector('[data-foot]');
  const face = figure?.parentElement;
  if (!page || !foot || !face) return;
  const covered = figure.getBoundingClientRect().bottom - foot.getBoundingClientRect().top;
  const headerBottom = Math.max(0, page.querySelector('header')?.getBoundingClientRect().bottom ?? 0);
  const room = face.getBoundingClientRect().top - headerBottom;
  const distance = Math.min(covered, room);
  if (distance > 0) scrollBy(0, distance);
}

import { useLayoutEffect, useRef } from 'preact/hooks';
import type { AnswerFigure } from '#content/questions/card.ts';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { afterLayout } from '#view/ui/layout/after-layout.ts';
import { PictureView } from './picture-view.tsx';
import styles from './picture.module.css';

interface AnswerFigureViewProps {
  readonly figure: AnswerFigure;
  /** Whether the page may scroll to show the whole figure, because the learner has just revealed this answer. */
  readonly scrolls: boolean;
}

/** Draws the figure below a card's answer. */
export function AnswerFigureView({ figure, scrolls }: AnswerFigureViewProps) {
  const containerRef = useRef<HTMLDivElement>(null);
  // Wait for layout, because a picture only has its final height after it has measured its space and re-rendered.
  useLayoutEffect(() => (scrolls ? afterLayout(() => scrollClearOfFooter(containerRef.current)) : undefined), []);
  return (
    <div ref={containerRef} class={styles.answer}>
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
 * On a phone, the footer's buttons stay at the bottom of the screen and cover the content behind them. This scrolls the
 * page until they no longer cover the figure, but never so far that the card's question disappears under the header.
 */
function scrollClearOfFooter(figure: HTMLElement | null): void {
  const page = figure?.closest('.page');
  const footer = page?.querySelector('[data-foot]');
  const cardFace = figure?.parentElement;
  if (!page || !footer || !cardFace) return;
  const coveredPx = figure.getBoundingClientRect().bottom - footer.getBoundingClientRect().top;
  const headerBottom = Math.max(0, page.querySelector('header')?.getBoundingClientRect().bottom ?? 0);
  const maxScrollPx = cardFace.getBoundingClientRect().top - headerBottom;
  const scrollPx = Math.min(coveredPx, maxScrollPx);
  if (scrollPx > 0) scrollBy(0, scrollPx);
}

/**
 * Scrolling for steps that are taller than the viewport. The diagram sticks to the top while the text scrolls under it.
 */
import type { RefObject } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { scrollBehavior } from '#view/ui/layout/bring-into-view.ts';
import { observeSize } from '#view/ui/layout/observe-size.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';

/** The diagram is only sticky if it leaves at least this much of the viewport's height for the text and controls. */
const MIN_TEXT_HEIGHT_PX = 260;
const MARGIN_PX = 8;

/** On a wide screen, the study frame gives the diagram and the top bar a fixed position. */
const isFixed = (element: Element | null): boolean =>
  element !== null && getComputedStyle(element).position === 'fixed';

/**
 * Makes the diagram sticky if it fits, and otherwise sets `data-scrolls` on it. If a sticky diagram is above the text,
 * the page's scroll padding includes its height, so that the browser doesn't scroll its target behind the diagram.
 */
export function useStickyPicture(pictureRef: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const { style } = document.documentElement;
    const clearScrollPadding = (): void => {
      style.scrollPaddingTop = '';
    };
    // A board is never sticky, because it's below the step's text and would slide over the verdict.
    if (pictureRef.current?.matches('[data-step=move] > *')) {
      pictureRef.current.toggleAttribute('data-scrolls', true);
      style.scrollPaddingTop = `${MARGIN_PX}px`;
      return clearScrollPadding;
    }
    const measure = (): void => {
      const element = pictureRef.current;
      if (!element?.parentElement) return;
      // A diagram that's much narrower than the step is in a column of its own.
      const isBesideText = isFixed(element) || element.clientWidth < 0.7 * element.parentElement.clientWidth;
      const isSticky = element.clientHeight <= innerHeight - (isBesideText ? 0 : MIN_TEXT_HEIGHT_PX);
      element.toggleAttribute('data-scrolls', !isSticky);
      style.scrollPaddingTop = `${(isSticky && !isBesideText ? element.clientHeight : 0) + MARGIN_PX}px`;
    };
    const stopObserving = observeSize(pictureRef.current, measure);
    const stopListening = onWindowEvents({ resize: measure });
    return () => {
      stopObserving();
      stopListening();
      clearScrollPadding();
    };
  }, []);
}

/**
 * Scrolls towards the end of the page, where the controls are, but stops before the start of the verdict would be
 * hidden. If that would leave the header or the step bar half visible, pads the step and scrolls further to hide it.
 * Returns a function that removes the padding.
 */
export function scrollToVerdict(verdict: HTMLElement): () => void {
  const { scrollHeight, style } = document.documentElement;
  const { top: verdictTop } = (verdict.closest('[data-option]') ?? verdict).getBoundingClientRect();
  const topBar = document.querySelector('[data-bar]');
  const isTopBarFixed = isFixed(topBar);
  // If the learner answers in a non-sticky diagram, keep the top half of the viewport for the diagram, which shows the
  // mistake.
  const hasPictureAbove = !isTopBarFixed && document.querySelector('[data-layout=picture] > [data-scrolls]') !== null;
  // The height at the top of the viewport that's covered by the sticky diagram or the fixed top bar.
  const coveredPx =
    (Number.parseFloat(style.scrollPaddingTop) || 0) + (isTopBarFixed ? (topBar?.clientHeight ?? 0) : 0);
  const targetScrollY = Math.min(
    scrollHeight - innerHeight,
    scrollY + verdictTop - (hasPictureAbove ? innerHeight / 2 : coveredPx),
  );
  const paddingPx = isTopBarFixed ? 0 : measureClippedHeight(targetScrollY - scrollY);
  const step = verdict.closest<HTMLElement>('[data-step]');
  step?.style.setProperty('padding-block-end', `${paddingPx}px`);
  scrollTo({ top: targetScrollY + paddingPx, behavior: scrollBehavior() });
  return () => step?.style.removeProperty('padding-block-end');
}

/**
 * If the viewport coordinate `edgeY` cuts through the header or the step bar, returns how many pixels of that element
 * are below `edgeY`. Otherwise, returns 0. A cut within the element's top `MARGIN_PX` doesn't count.
 */
function measureClippedHeight(edgeY: number): number {
  const rowRects = [...document.querySelectorAll('main header, [data-step-bar]')].map((row) =>
    row.getBoundingClientRect(),
  );
  const clippedRect = rowRects.findLast(({ top, bottom }) => top + MARGIN_PX < edgeY && edgeY < bottom);
  return clippedRect ? Math.ceil(clippedRect.bottom - edgeY) : 0;
}

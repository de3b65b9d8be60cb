/** A step may grow taller than the window. Its picture then stays at the top, while the words scroll below it. */
import type { RefObject } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { scrollBehavior } from '#view/ui/layout/bring-into-view.ts';
import { observeSize } from '#view/ui/layout/observe-size.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';

/** A picture that would leave less of the window's height for the words and controls scrolls with them. */
const LEAST_ROOM_PX = 260;
const MARGIN_PX = 8;

/** On a wide screen, the frame keeps the picture and the bar in place. */
const isFixed = (element: Element | null): boolean =>
  element !== null && getComputedStyle(element).position === 'fixed';

/** Tells the browser how much of the window the picture covers, so that it scrolls nothing to a place behind it. */
export function useStickyPicture(picture: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const { style } = document.documentElement;
    const unpad = (): void => {
      style.scrollPaddingTop = '';
    };
    // A board stands below its words, and would slide over its verdict, so there is nothing to measure.
    if (picture.current?.matches('[data-step=move] > *')) {
      picture.current.toggleAttribute('data-scrolls', true);
      style.scrollPaddingTop = `${MARGIN_PX}px`;
      return unpad;
    }
    const measure = (): void => {
      const element = picture.current;
      if (!element?.parentElement) return;
      const isBeside = isFixed(element) || element.clientWidth < 0.7 * element.parentElement.clientWidth;
      const isPinned = element.clientHeight <= innerHeight - (isBeside ? 0 : LEAST_ROOM_PX);
      element.toggleAttribute('data-scrolls', !isPinned);
      style.scrollPaddingTop = `${(isPinned && !isBeside ? element.clientHeight : 0) + MARGIN_PX}px`;
    };
    const stop = observeSize(picture.current, measure);
    const stopListening = onWindowEvents({ resize: measure });
    return () => {
      stop();
      stopListening();
      unpad();
    };
  }, []);
}

/**
 * Scrolls to the end of the step, where its controls are, but never so far that the verdict's start is out of sight. If that
 * would cut through the header or the beads, the step grows by the missing pixels until the returned function is called.
 */
export function scrollToVerdict(verdict: HTMLElement): () => void {
  const { scrollHeight, style } = document.documentElement;
  const { top } = (verdict.closest('[data-option]') ?? verdict).getBoundingClientRect();
  const bar = document.querySelector('[data-bar]');
  const isBarFixed = isFixed(bar);
  // A picture that takes the answer and is not pinned keeps the upper half of the window, because the mistake shows there.
  const hasPictureAbove = !isBarFixed && document.querySelector('[data-layout=picture] > [data-scrolls]') !== null;
  const coveredPx = (Number.parseFloat(style.scrollPaddingTop) || 0) + (isBarFixed ? (bar?.clientHeight ?? 0) : 0);
  const end = Math.min(scrollHeight - innerHeight, scrollY + top - (hasPictureAbove ? innerHeight / 2 : coveredPx));
  const missing = isBarFixed ? 0 : restOfCutRow(end - scrollY);
  const step = verdict.closest<HTMLElement>('[data-step]');
  step?.style.setProperty('padding-block-end', `${missing}px`);
  scrollTo({ top: end + missing, behavior: scrollBehavior() });
  return () => step?.style.removeProperty('padding-block-end');
}

/** How much of the header or the beads lies below this height in the window, if it runs through them. */
function restOfCutRow(edge: number): number {
  const rows = [...document.querySelectorAll('main header, [data-step-bar]')].map((row) => row.getBoundingClientRect());
  const cut = rows.findLast(({ top, bottom }) => top + MARGIN_PX < edge && edge < bottom);
  return cut ? Math.ceil(cut.bottom - edge) : 0;
}

import { useLayoutEffect, useRef } from 'preact/hooks';

/**
 * Returns a function to call just before a change that resizes something above `element`. After the next render, the page
 * scrolls so that the element stays where it was. Browsers' own scroll anchoring holds the top of the window instead.
 */
export function useScrollAnchor(): (element: Element | null | undefined) => void {
  const held = useRef<{ readonly element: Element; readonly top: number }>(null);
  useLayoutEffect(() => {
    if (!held.current) return;
    const { element, top } = held.current;
    held.current = null;
    scrollBy({ top: element.getBoundingClientRect().top - top, behavior: 'instant' });
  });
  return (element) => {
    held.current = element ? { element, top: element.getBoundingClientRect().top } : null;
  };
}

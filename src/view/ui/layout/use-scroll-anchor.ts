import { useLayoutEffect, useRef } from 'preact/hooks';

/**
 * Returns a function to call just before a change that resizes something above `element`. After the next render, the
 * page scrolls so that the element stays where it was. Native scroll anchoring would keep the top of the viewport still
 * instead.
 */
export function useScrollAnchor(): (element: Element | null | undefined) => void {
  const anchor = useRef<{ readonly element: Element; readonly top: number }>(null);
  useLayoutEffect(() => {
    if (!anchor.current) return;
    const { element, top } = anchor.current;
    anchor.current = null;
    scrollBy({ top: element.getBoundingClientRect().top - top, behavior: 'instant' });
  });
  return (element) => {
    anchor.current = element ? { element, top: element.getBoundingClientRect().top } : null;
  };
}

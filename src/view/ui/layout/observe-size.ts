import { afterLayout } from './after-layout.ts';

/** Calls `measure` before the next paint, and whenever the element resizes. Returns a function that stops observing. */
export function observeSize(element: Element | null, measure: (element: Element) => void): () => void {
  if (!element) return () => {};
  const observer = new ResizeObserver(() => measure(element));
  // The first measurement often resizes the element. Browsers report an error if that happens inside the element's own
  // observer, so measure once before observing.
  const cancelFirstMeasurement = afterLayout(() => {
    measure(element);
    observer.observe(element);
  });
  return () => {
    cancelFirstMeasurement();
    observer.disconnect();
  };
}

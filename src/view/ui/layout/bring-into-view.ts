/** Scrolls an element into view, smoothly unless the user prefers reduced motion. */
export function bringIntoView(element: Element | null, block: ScrollLogicalPosition): void {
  element?.scrollIntoView({ block, behavior: scrollBehavior() });
}

export const scrollBehavior = (): ScrollBehavior =>
  matchMedia('(prefers-reduced-motion: reduce)').matches ? 'instant' : 'smooth';

/** Whether this edge of the element is off the screen, or behind the on-screen keyboard or something that's pinned. */
export function isEdgeCovered(element: Element, edge: 'top' | 'bottom'): boolean {
  const { left, width, top, bottom } = element.getBoundingClientRect();
  const y = edge === 'top' ? top + 1 : bottom - 1;
  const viewport = window.visualViewport;
  const isBehindKeyboard = viewport?.scale === 1 && y > viewport.offsetTop + viewport.height;
  return isBehindKeyboard || !element.contains(document.elementFromPoint(left + width / 2, y));
}

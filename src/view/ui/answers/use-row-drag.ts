import { useEffect, useRef } from 'preact/hooks';

/**
 * Makes a list's rows draggable by touch or mouse, and returns the `pointerdown` handler for a row. During a drag the
 * rows are only translated visually. `onDrop` is called if the row ends up at a new index, and Escape cancels the drag.
 */
export function useRowDrag(onDrop: (from: number, to: number) => void) {
  const stopActiveDrag = useRef<(() => void) | null>(null);
  useEffect(() => () => stopActiveDrag.current?.(), []);

  return (downEvent: PointerEvent & { readonly currentTarget: HTMLElement }) => {
    if (stopActiveDrag.current || !shouldStartDrag(downEvent)) return;
    const row = downEvent.currentTarget;
    const rows = [...(row.parentElement?.children ?? [])] as HTMLElement[];
    const rects = rows.map((listRow) => listRow.getBoundingClientRect());
    const fromIndex = rows.indexOf(row);
    const startY = downEvent.pageY;
    const abortController = new AbortController();
    const listenerOptions = { signal: abortController.signal, passive: false };
    const endDrag = () => {
      abortController.abort();
      stopActiveDrag.current = null;
      delete row.dataset['dragged'];
      for (const listRow of rows) listRow.style.translate = '';
    };
    const handlePointerEvent = ({ type, pageY, pointerId }: PointerEvent) => {
      if (pointerId !== downEvent.pointerId) return;
      const { to, shifts } = computeDragLayout(rects, fromIndex, pageY - startY);
      if (type !== 'pointermove') endDrag();
      else for (const [index, listRow] of rows.entries()) listRow.style.translate = `0 ${shifts[index]}px`;
      if (type === 'pointerup' && to !== fromIndex) onDrop(fromIndex, to);
    };
    stopActiveDrag.current = endDrag;
    row.dataset['dragged'] = '';
    for (const type of ['pointermove', 'pointerup', 'pointercancel'] as const) {
      addEventListener(type, handlePointerEvent, listenerOptions);
    }
    addEventListener('keydown', ({ key }) => key === 'Escape' && endDrag(), listenerOptions);
  };
}

/**
 * A `touchmove` handler that stops the page scrolling during a drag. Browsers only wait for it if it was attached to
 * the row before the touch started.
 */
export function preventScrollWhileDragging(touchMove: TouchEvent & { readonly currentTarget: HTMLElement }): void {
  if ('dragged' in touchMove.currentTarget.dataset) touchMove.preventDefault();
}

/**
 * A drag starts with the main button, anywhere but on a button or link. If the page can scroll, a touch has to be on
 * the handle, so that the rest of the row still scrolls the page.
 */
function shouldStartDrag({ target, button, pointerType }: PointerEvent): boolean {
  if (button !== 0 || !(target instanceof Element) || target.closest('button, a')) return false;
  const canScroll = document.documentElement.scrollHeight > (window.visualViewport?.height ?? 0) + 1;
  return pointerType === 'mouse' || !canScroll || target.closest('[data-handle]') !== null;
}

/** Returns the index at which the dragged row would be dropped, and each row's vertical offset in pixels. */
function computeDragLayout(rects: readonly DOMRect[], from: number, distancePx: number) {
  const firstRect = rects[0];
  const secondRect = rects[1];
  const lastRect = rects.at(-1);
  const draggedRect = rects[from];
  if (!firstRect || !secondRect || !lastRect || !draggedRect) return { to: from, shifts: [0] };
  const dragOffset = Math.min(
    Math.max(distancePx, firstRect.top - draggedRect.top),
    lastRect.bottom - draggedRect.bottom,
  );
  const rowHeightWithGap = draggedRect.height + secondRect.top - firstRect.bottom;
  // A row moves down (1) or up (-1) once the dragged row's edge passes its middle.
  const directions = rects.map(({ top, height }, index): number => {
    if (index < from && draggedRect.top + dragOffset < top + height / 2) return 1;
    return index > from && draggedRect.bottom + dragOffset > top + height / 2 ? -1 : 0;
  });
  return {
    to: directions.reduce((to, direction) => to - direction, from),
    shifts: directions.map((direction) => direction * rowHeightWithGap).with(from, dragOffset),
  };
}

import { useEffect, useRef } from 'preact/hooks';

/**
 * Lets a finger or a mouse drag the rows of a list, and returns the `pointerdown` handler for a row. While a row is
 * dragged, the rows are only painted in other positions, so the layout of the page stays as it is until `onDrop`.
 */
export function useRowDrag(onDrop: (from: number, to: number) => void) {
  const stop = useRef<(() => void) | null>(null);
  useEffect(() => () => stop.current?.(), []);

  return (down: PointerEvent & { readonly currentTarget: HTMLElement }) => {
    if (stop.current || !startsDrag(down)) return;
    const row = down.currentTarget;
    const rows = [...(row.parentElement?.children ?? [])] as HTMLElement[];
    const boxes = rows.map((each) => each.getBoundingClientRect());
    const from = rows.indexOf(row);
    const startY = down.pageY;
    const listening = new AbortController();
    const options = { signal: listening.signal, passive: false };
    const end = () => {
      listening.abort();
      stop.current = null;
      delete row.dataset['dragged'];
      for (const each of rows) each.style.translate = '';
    };
    const follow = ({ type, pageY, pointerId }: PointerEvent) => {
      if (pointerId !== down.pointerId) return;
      const { to, shifts } = draggedBy(boxes, from, pageY - startY);
      if (type !== 'pointermove') end();
      else for (const [index, each] of rows.entries()) each.style.translate = `0 ${shifts[index]}px`;
      if (type === 'pointerup' && to !== from) onDrop(from, to);
    };
    stop.current = end;
    row.dataset['dragged'] = '';
    for (const type of ['pointermove', 'pointerup', 'pointercancel'] as const) addEventListener(type, follow, options);
    addEventListener('keydown', ({ key }) => key === 'Escape' && end(), options);
  };
}

/** Keeps the page still while a row is dragged. A browser only waits for this if the row had it before the touch. */
export function preventScrollWhileDragging(touchMove: TouchEvent & { readonly currentTarget: HTMLElement }): void {
  if ('dragged' in touchMove.currentTarget.dataset) touchMove.preventDefault();
}

/** On a page that scrolls, a finger drags a row only by its handle, so that the rest of the row scrolls the page. */
function startsDrag({ target, button, pointerType }: PointerEvent): boolean {
  if (button !== 0 || !(target instanceof Element) || target.closest('button, a')) return false;
  const canScroll = document.documentElement.scrollHeight > (window.visualViewport?.height ?? 0) + 1;
  return pointerType === 'mouse' || !canScroll || target.closest('[data-handle]') !== null;
}

/** The position at which a row would be dropped, and how many pixels each row is painted below its own place. */
function draggedBy(boxes: readonly DOMRect[], from: number, distancePx: number) {
  const first = boxes[0];
  const second = boxes[1];
  const last = boxes.at(-1);
  const own = boxes[from];
  if (!first || !second || !last || !own) return { to: from, shifts: [0] };
  const shift = Math.min(Math.max(distancePx, first.top - own.top), last.bottom - own.bottom);
  const room = own.height + second.top - first.bottom;
  // A row makes way when the edge of the dragged row passes its middle.
  const directions = boxes.map(({ top, height }, index): number => {
    if (index < from && own.top + shift < top + height / 2) return 1;
    return index > from && own.bottom + shift > top + height / 2 ? -1 : 0;
  });
  return {
    to: directions.reduce((to, direction) => to - direction, from),
    shifts: directions.map((direction) => direction * room).with(from, shift),
  };
}

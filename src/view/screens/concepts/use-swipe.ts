import { useRef } from 'preact/hooks';

const LEAST_SWIPE_PX = 48;
/** A swipe from the edge of the screen is the phone's own Back or Forward. */
const EDGE_PX = 24;

type SwipeHandlers = Readonly<Record<'onTouchStart' | 'onTouchEnd', (event: TouchEvent) => void>>;

/** Calls `turn` with 1 after a swipe to the left, and with -1 after one to the right. Scrolling and zooming turn nothing. */
export function useSwipe(turn: (by: number) => void): SwipeHandlers {
  const start = useRef<{ readonly x: number; readonly y: number } | null>(null);
  return {
    onTouchStart: ({ touches }) => {
      const { clientX: x = 0, clientY: y = 0 } = touches[0] ?? {};
      const isZooming = touches.length > 1 || (window.visualViewport?.scale ?? 1) > 1.01;
      start.current = isZooming || Math.min(x, innerWidth - x) < EDGE_PX ? null : { x, y };
    },
    onTouchEnd: ({ changedTouches }) => {
      const from = start.current;
      const to = changedTouches[0];
      if (!from || !to || getSelection()?.isCollapsed === false) return;
      const across = to.clientX - from.x;
      const down = to.clientY - from.y;
      if (Math.abs(across) > Math.max(LEAST_SWIPE_PX, 2 * Math.abs(down))) turn(-Math.sign(across));
    },
  };
}

import { useRef } from 'preact/hooks';

const MIN_SWIPE_PX = 48;
/** A swipe that starts this close to the screen's edge is the phone's own Back or Forward gesture. */
const EDGE_MARGIN_PX = 24;

type SwipeHandlers = Readonly<Record<'onTouchStart' | 'onTouchEnd', (event: TouchEvent) => void>>;

/**
 * Calls `onSwipe` with 1 after a swipe to the left, and with -1 after a swipe to the right. Scrolling, zooming and
 * selecting text don't count as swipes.
 */
export function useSwipe(onSwipe: (direction: number) => void): SwipeHandlers {
  const startPoint = useRef<{ readonly x: number; readonly y: number } | null>(null);
  return {
    onTouchStart: ({ touches }) => {
      const { clientX: x = 0, clientY: y = 0 } = touches[0] ?? {};
      const isZooming = touches.length > 1 || (window.visualViewport?.scale ?? 1) > 1.01;
      startPoint.current = isZooming || Math.min(x, innerWidth - x) < EDGE_MARGIN_PX ? null : { x, y };
    },
    onTouchEnd: ({ changedTouches }) => {
      const from = startPoint.current;
      const to = changedTouches[0];
      if (!from || !to || getSelection()?.isCollapsed === false) return;
      const deltaX = to.clientX - from.x;
      const deltaY = to.clientY - from.y;
      // A swipe must be long enough, and must move more than twice as far horizontally as vertically.
      if (Math.abs(deltaX) > Math.max(MIN_SWIPE_PX, 2 * Math.abs(deltaY))) onSwipe(-Math.sign(deltaX));
    },
  };
}

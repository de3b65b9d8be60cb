import type { RefObject } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';

/**
 * Returns whether an element's content overflows vertically. If nothing inside such an element is focusable, the
 * element itself must be, or some browsers won't let it be scrolled with the keyboard. It's measured again when
 * `dependencies` change or the window is resized.
 */
export function useOverflow(elementRef: RefObject<HTMLElement | null>, dependencies: readonly unknown[]): boolean {
  const [isOverflowing, setOverflowing] = useState(false);
  useEffect(() => {
    const measure = () => {
      const { scrollHeight = 0, clientHeight = 0 } = elementRef.current ?? {};
      setOverflowing(scrollHeight > clientHeight);
    };
    measure();
    return onWindowEvents({ resize: measure });
  }, dependencies);
  return isOverflowing;
}

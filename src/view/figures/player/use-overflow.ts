import type { RefObject } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';

/**
 * Whether the element has more content than it can show at once. If nothing inside such an element can take the focus,
 * the element itself must be focusable, because otherwise some browsers do not let a keyboard scroll it. We measure
 * again when one of `content` changes or the window is resized.
 */
export function useOverflow(element: RefObject<HTMLElement | null>, content: readonly unknown[]): boolean {
  const [overflows, setOverflows] = useState(false);
  useEffect(() => {
    const measure = () => {
      const { scrollHeight = 0, clientHeight = 0 } = element.current ?? {};
      setOverflows(scrollHeight > clientHeight);
    };
    measure();
    return onWindowEvents({ resize: measure });
  }, content);
  return overflows;
}

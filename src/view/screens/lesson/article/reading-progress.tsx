import type { VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import styles from './article.module.css';

/**
 * A progress bar under the header that grows as the reader scrolls. It sets its style directly, so that scrolling
 * doesn't cause a re-render.
 */
export function ReadingProgress(): VNode {
  const barRef = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const updateBar = (): void => {
      const scrollablePx = Math.max(1, document.documentElement.scrollHeight - innerHeight);
      barRef.current?.style.setProperty('scale', `${Math.min(1, scrollY / scrollablePx)} 1`);
    };
    updateBar();
    return onWindowEvents({ scroll: updateBar });
  }, []);
  return <div class={styles.progress} ref={barRef} />;
}

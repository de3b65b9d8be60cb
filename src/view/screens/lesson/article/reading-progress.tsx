import type { VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import styles from './article.module.css';

/** A line under the header that grows as the reader scrolls. It sets its own style, so that scrolling renders nothing. */
export function ReadingProgress(): VNode {
  const bar = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const follow = (): void => {
      const scrollablePx = Math.max(1, document.documentElement.scrollHeight - innerHeight);
      bar.current?.style.setProperty('scale', `${Math.min(1, scrollY / scrollablePx)} 1`);
    };
    follow();
    return onWindowEvents({ scroll: follow });
  }, []);
  return <div class={styles.progress} ref={bar} />;
}

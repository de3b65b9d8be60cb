import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { observeSize } from '#view/ui/layout/observe-size.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import styles from './install.module.css';

interface StickyBannerProps {
  readonly label: string;
  readonly isWarning: boolean;
  readonly children: ComponentChildren;
}

/** A line that ends Today and sticks above the tabs, so that nothing moves when it appears. */
export function StickyBanner({ label, isWarning, children }: StickyBannerProps): VNode {
  const bannerRef = useRef<HTMLDivElement>(null);
  useEffect(() => keepClearOfButtons(bannerRef.current), []);
  return (
    <div
      class={styles.line}
      ref={bannerRef}
      role="group"
      aria-label={label}
      data-install-line={isWarning ? 'warning' : 'offer'}
      data-print="no"
    >
      {children}
    </div>
  );
}

/**
 * Makes the banner non-sticky, so that it sits at the end of the page, if it would cover a button while the page is
 * scrolled to the top. It may still cover buttons marked `data-secondary`, because the learner can scroll to them,
 * whereas the end of a page can be behind the tabs. Returns a cleanup function.
 */
function keepClearOfButtons(banner: HTMLElement | null): (() => void) | undefined {
  const main = banner?.closest('main');
  if (!banner || !main) return undefined;
  const updatePosition = (): void => {
    // The y position of the banner's bottom edge while it's stuck to the bottom of the viewport.
    const stickyBottom = innerHeight - (Number.parseFloat(getComputedStyle(banner).bottom) || 0);
    const isCovered = (button: Element): boolean => {
      if (button.closest('[data-secondary]')) return false;
      const rect = button.getBoundingClientRect();
      return (
        rect.top + scrollY < stickyBottom &&
        rect.bottom + scrollY > stickyBottom - banner.offsetHeight &&
        !banner.contains(button)
      );
    };
    // `data-print=no` picks out the links that `Button` renders, because ordinary links don't have it.
    banner.toggleAttribute('data-in-flow', [...main.querySelectorAll('button, a[data-print=no]')].some(isCovered));
  };
  const cleanups = [observeSize(main, updatePosition), onWindowEvents({ resize: updatePosition })];
  return () => cleanups.forEach((cleanup) => cleanup());
}

/** Moves the focus to words that are new on the screen, because a screen reader says what has the focus. */
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { announce } from './live-region.tsx';

/**
 * Returns a ref for a heading or a paragraph, which takes the focus when it appears and whenever `key` changes, unless
 * `key` is `false` or `null`. This happens before the next paint, because a screen reader stays silent once the focus
 * has fallen to the document.
 */
export function useFocus<Words extends HTMLElement>(key: unknown = true): RefObject<Words | null> {
  const words = useRef<Words>(null);
  useLayoutEffect(() => {
    if (key === false || key === null || !words.current) return;
    // A screen reader does not notice that the text of the focused element has changed.
    if (words.current === document.activeElement) announce(words.current.textContent ?? '');
    else moveFocus(words.current);
  }, [key]);
  return words;
}

/** Focuses any element, without making it a tab stop. The page scrolls to it only if `scrolls` is set. */
export function moveFocus(element: HTMLElement | null | undefined, { scrolls = false } = {}): void {
  if (!element) return;
  if (element.tabIndex < 0) element.tabIndex = -1;
  // Orca reads a focused paragraph and then its first line again, but it reads a plain box only once.
  if (element.tagName === 'P') element.setAttribute('role', 'generic paragraph');
  // It also says a heading's level and description again after each marked-up part of it.
  if (element.matches('h1, h2, h3')) {
    for (const part of element.querySelectorAll('code, em, strong')) part.setAttribute('role', 'none');
  }
  element.focus({ preventScroll: !scrolls });
}

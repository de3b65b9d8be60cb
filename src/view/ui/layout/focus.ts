/** Moves the focus to new text on the screen, so that screen readers read it out. */
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { announce } from './live-region.tsx';

/**
 * Returns a ref for a heading or paragraph. The element is focused when it mounts and whenever `key` changes, unless
 * `key` is `false` or `null`. This happens before the next paint, because screen readers go silent once the focus has
 * fallen back to the document.
 */
export function useFocus<TextElement extends HTMLElement>(key: unknown = true): RefObject<TextElement | null> {
  const ref = useRef<TextElement>(null);
  useLayoutEffect(() => {
    if (key === false || key === null || !ref.current) return;
    // Screen readers don't notice when the focused element's text changes.
    if (ref.current === document.activeElement) announce(ref.current.textContent ?? '');
    else moveFocus(ref.current);
  }, [key]);
  return ref;
}

/** Focuses any element without making it a tab stop. The page only scrolls to it if `scrolls` is set. */
export function moveFocus(element: HTMLElement | null | undefined, { scrolls = false } = {}): void {
  if (!element) return;
  if (element.tabIndex < 0) element.tabIndex = -1;
  // The Orca screen reader reads a focused paragraph and then repeats its first line, but reads a generic element once.
  if (element.tagName === 'P') element.setAttribute('role', 'generic paragraph');
  // Orca also repeats a heading's level and description after each inline element inside it.
  if (element.matches('h1, h2, h3')) {
    for (const inlineElement of element.querySelectorAll('code, em, strong')) {
      inlineElement.setAttribute('role', 'none');
    }
  }
  element.focus({ preventScroll: !scrolls });
}

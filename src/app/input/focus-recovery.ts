/**
 * A safety net for screens that remove the focused control without moving the focus elsewhere. If the focus fell back
 * to the body, a screen reader would go silent, and its user would have to find their place again.
 */
import { moveFocus } from '#view/ui/layout/focus.ts';

/** Elements that may receive the recovered focus. Text fields are excluded, because they'd open a phone's keyboard. */
const TARGET_SELECTOR = 'h1, h2, h3, p, legend, summary, button, a[href]';

/** How long to wait before focusing a nearby element, so that a lazily loaded replacement can take the focus first. */
const FALLBACK_DELAY_MS = 300;
let fallbackTimer: ReturnType<typeof setTimeout> | undefined;

/** From now on, whenever the focused element is removed, moves the focus to its replacement. */
export function startFocusRecovery(): void {
  let lastFocused: Element | null = document.activeElement;
  const trackFocus = () => {
    // If the focus fell to the body because `lastFocused` was removed, keep that element for the observer below.
    // Otherwise, follow the focus.
    if (lastFocused?.isConnected !== false || document.activeElement !== document.body) {
      lastFocused = document.activeElement;
    }
  };
  const observer = new MutationObserver((mutations) => {
    const lostElement = lastFocused;
    if (!lostElement || lostElement.isConnected || document.activeElement !== document.body) return;
    const removal = mutations.findLast(({ removedNodes }) =>
      [...removedNodes].some((node) => node.contains(lostElement)),
    );
    lastFocused = null;
    if (removal) recoverFocus(lostElement, removal, mutations);
  });
  observer.observe(document.body, { childList: true, subtree: true });
  document.addEventListener('focusin', trackFocus);
  document.addEventListener('focusout', () => queueMicrotask(trackFocus));
}

/**
 * Focuses the content that replaced the lost element: the screen's title if that's new, or else a new link that matches
 * the lost one, or else any added content. If nothing has the focus after a delay, it tries the removed node's
 * siblings, then its parent, and finally the title.
 */
function recoverFocus(lostElement: Element, removal: MutationRecord, mutations: readonly MutationRecord[]): void {
  const { target, nextSibling, previousSibling } = removal;
  const addedNodes = mutations.flatMap(({ addedNodes: nodes }) => [...nodes]).filter((node) => target.contains(node));
  const isAdded = (element: Element | null): boolean => addedNodes.some((node) => node.contains(element));
  const findTitle = () => document.querySelector('main h1');
  // A screen with this attribute sets the focus itself in the next frame, so focusing now would only force a layout.
  const isFocusPending = (): boolean => document.querySelector('[data-awaits-focus]') !== null;
  if (!isFocusPending()) {
    focusFirst(
      isAdded(findTitle()) ? [findTitle()] : [...findMatchingLinks(lostElement).filter(isAdded), ...addedNodes],
    );
  }
  clearTimeout(fallbackTimer);
  fallbackTimer = setTimeout(() => {
    if (document.activeElement === document.body && !isFocusPending()) {
      focusFirst([nextSibling, previousSibling, target, findTitle()]);
    }
  }, FALLBACK_DELAY_MS);
}

/**
 * Finds links that match the lost element, because a screen may re-render its links when its data arrives. The class
 * distinguishes links that lead to the same page.
 */
const findMatchingLinks = (lostElement: Element): readonly Element[] =>
  [...document.querySelectorAll('a[href]')].filter(
    (link) =>
      link.getAttribute('href') === lostElement.getAttribute('href') && link.className === lostElement.className,
  );

/** Focuses the first suitable element among the candidates and their descendants. */
function focusFirst(candidates: readonly (Node | null)[]): void {
  for (const candidate of candidates) {
    if (!(candidate instanceof HTMLElement)) continue;
    for (const element of candidate.matches(TARGET_SELECTOR)
      ? [candidate]
      : candidate.querySelectorAll<HTMLElement>(TARGET_SELECTOR)) {
      if (element.closest('[aria-hidden=true], .kicker')) continue;
      moveFocus(element);
      // An element that's hidden or behind a dialog can't take the focus, in which case we try the next one.
      if (element === document.activeElement) return;
    }
  }
}

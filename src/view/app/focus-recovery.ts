/**
 * A safety net for screens that remove the focused control without saying where the focus goes. If it fell to the
 * document, a screen reader would say nothing, and its user would have to find their place again.
 */
import { moveFocus } from '#view/ui/layout/focus.ts';

/** Text fields are left out, because focusing one opens the keyboard of a phone. */
const SAYABLE = 'h1, h2, h3, p, legend, summary, button, a[href]';

/** A replacement whose code has to be loaded first gets this long to take the focus itself. */
const LOADING_MS = 300;
let waiting: ReturnType<typeof setTimeout> | undefined;

/** From now on, whatever takes the place of the focused element also takes its focus. */
export function startFocusRecovery(): void {
  let focused: Element | null = document.activeElement;
  const notice = () => {
    // An element that is removed keeps its claim, unlike one that the learner has left.
    if (focused?.isConnected !== false || document.activeElement !== document.body) focused = document.activeElement;
  };
  const observer = new MutationObserver((changes) => {
    const lost = focused;
    if (!lost || lost.isConnected || document.activeElement !== document.body) return;
    const removal = changes.findLast(({ removedNodes }) => [...removedNodes].some((node) => node.contains(lost)));
    focused = null;
    if (removal) handOn(lost, removal, changes);
  });
  observer.observe(document.body, { childList: true, subtree: true });
  document.addEventListener('focusin', notice);
  document.addEventListener('focusout', () => queueMicrotask(notice));
}

/** What is new in the same place comes first. Otherwise the neighbours of the gap follow, and last the title of the screen. */
function handOn(lost: Element, removal: MutationRecord, changes: readonly MutationRecord[]): void {
  const { target, nextSibling, previousSibling } = removal;
  const added = changes.flatMap(({ addedNodes }) => [...addedNodes]).filter((node) => target.contains(node));
  const isAdded = (element: Element | null): boolean => added.some((node) => node.contains(element));
  const title = () => document.querySelector('main h1');
  // A screen with this mark places the focus in the next frame, and focusing anything now would only force a layout.
  const isAwaited = (): boolean => document.querySelector('[data-awaits-focus]') !== null;
  if (!isAwaited()) focusFirst(isAdded(title()) ? [title()] : [...findSameLinks(lost).filter(isAdded), ...added]);
  clearTimeout(waiting);
  waiting = setTimeout(() => {
    if (document.activeElement === document.body && !isAwaited()) {
      focusFirst([nextSibling, previousSibling, target, title()]);
    }
  }, LOADING_MS);
}

/** A screen may render its links again when its data arrives. The class tells apart links that lead to the same page. */
const findSameLinks = (lost: Element): readonly Element[] =>
  [...document.querySelectorAll('a[href]')].filter(
    (link) => link.getAttribute('href') === lost.getAttribute('href') && link.className === lost.className,
  );

function focusFirst(candidates: readonly (Node | null)[]): void {
  for (const candidate of candidates) {
    if (!(candidate instanceof HTMLElement)) continue;
    for (const element of candidate.matches(SAYABLE) ? [candidate] : candidate.querySelectorAll<HTMLElement>(SAYABLE)) {
      if (element.closest('[aria-hidden=true], .kicker')) continue;
      moveFocus(element);
      // Something that is hidden or behind a dialog does not take the focus.
      if (element === document.activeElement) return;
    }
  }
}

/**
 * Keeps the learner's reading position when the window's width changes. Safari has no scroll anchoring, and other
 * browsers suspend it when an ancestor's width, margin or padding changes, as the app frame's do. The old layout is
 * already gone when the resize event fires, so the position is recorded after scrolling instead.
 */
import { afterLayout } from '#view/ui/layout/after-layout.ts';
import { observeSize } from '#view/ui/layout/observe-size.ts';
import { onNextInput } from '#view/ui/layout/on-next-input.ts';
import { findScrollAnchor, scrollToAnchor, type ScrollAnchor } from './scroll-anchor.ts';

const RECORD_DELAY_MS = 100;
/** Diagrams measure themselves and re-render, so the layout takes a few frames to settle. */
const SETTLE_TIME_MS = 500;
/** Scrollers in diagrams, timelines and figures aren't recorded, because some scroll themselves to the current step. */
const SELF_SCROLLING_SELECTOR = '[data-diagram] *, [data-timeline] *, figure *, :has(> svg)';

/** The recorded position of each scrolling element, with the most recently scrolled one last. */
const positions = new Map<Element, { readonly anchor: ScrollAnchor; readonly scrollTop: number }>();
const scrollersAwaitingRecording = new Set<Element>();
/** The focused element, if it was out of view when a position was last recorded. A resize doesn't scroll back to it. */
let offscreenFocusedElement: Element | null = null;

export function preserveScrollOnResize(): void {
  document.addEventListener('scroll', ({ target }) => scheduleRecording(target), true);
  scheduleRecording(document);
  let stopRestoring: (() => void) | undefined;
  onWidthChange(() => {
    stopRestoring?.();
    stopRestoring = restoreUntilSettled();
  });
}

/**
 * Calls `onChange` when both `innerWidth` and `clientWidth` have changed. That ignores pinch zoom, which only changes
 * the first, and a scrollbar appearing, which only changes the second.
 */
function onWidthChange(onChange: () => void): void {
  const measureWidths = (): readonly number[] => [innerWidth, document.documentElement.clientWidth];
  let widths: readonly number[] = [];
  afterLayout(() => (widths = measureWidths()));
  addEventListener('resize', () => {
    const previousWidths = widths;
    widths = measureWidths();
    if (widths.every((width, index) => width !== previousWidths[index])) onChange();
  });
}

function scheduleRecording(target: EventTarget | null): void {
  const scroller = target instanceof Element ? target : document.documentElement;
  if (scrollersAwaitingRecording.has(scroller)) return;
  scrollersAwaitingRecording.add(scroller);
  setTimeout(() => afterLayout(() => recordPosition(scroller)), RECORD_DELAY_MS);
}

function recordPosition(scroller: Element): void {
  scrollersAwaitingRecording.delete(scroller);
  for (const element of positions.keys()) if (!element.isConnected) positions.delete(element);
  const { scrollTop } = scroller;
  const recorded = positions.get(scroller);
  // If this scroll came from `restorePositions`, keep the anchor, so that rotating the device back returns to the same
  // line. `anchor[0]` is that line, and the other entries are its ancestors.
  if (recorded?.scrollTop === scrollTop && recorded.anchor[0]?.node.isConnected) return;
  if (scroller.matches(SELF_SCROLLING_SELECTOR)) return;
  positions.delete(scroller);
  if (scrollTop > 0) positions.set(scroller, { anchor: findScrollAnchor(scroller), scrollTop });
  const activeElement = document.activeElement;
  offscreenFocusedElement = activeElement && !isTopInView(activeElement) ? activeElement : null;
}

/** Keeps restoring the positions until the layout settles or the learner interacts. Returns a stop function. */
function restoreUntilSettled(): () => void {
  const stopPreservingDetails = preserveOpenDetails();
  const stopObserving = observeSize(document.body, restorePositions);
  const timer = setTimeout(() => finish(), SETTLE_TIME_MS);
  // Calling `finish` runs this cleanup straight away, without waiting for input.
  const finish = onNextInput(() => {
    clearTimeout(timer);
    stopObserving();
    stopPreservingDetails();
  });
  return finish;
}

/** Scrolls back to every anchor, and records the resulting positions. An anchor's scroller may have changed. */
function restorePositions(): void {
  const anchors = [...positions.values()].map(({ anchor }) => anchor);
  const scrollers = anchors.map(scrollToAnchor);
  revealFocus();
  positions.clear();
  for (const [index, anchor] of anchors.entries()) {
    const scroller = scrollers[index];
    if (scroller) positions.set(scroller, { anchor, scrollTop: scroller.scrollTop });
  }
}

/**
 * Scrolls the focused element into view, because a field that's being filled in, or answer feedback that has just
 * appeared, matters more than the text above it.
 */
function revealFocus(): void {
  const activeElement = document.activeElement;
  // Text that the app has focused, such as feedback, has `tabindex="-1"`.
  if (
    activeElement === offscreenFocusedElement ||
    !activeElement?.matches('input, select, textarea, [tabindex="-1"]:not(main, h1)')
  ) {
    return;
  }
  const { top, bottom } = activeElement.getBoundingClientRect();
  const footerTop = document.querySelector('[data-foot]')?.getBoundingClientRect().top ?? innerHeight;
  if (top < 0 || bottom > Math.min(footerTop, innerHeight)) {
    activeElement.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  }
}

function isTopInView(element: Element): boolean {
  const { top } = element.getBoundingClientRect();
  return top >= 0 && top < innerHeight;
}

/** The titles of the `<details>` elements that were open when they were last seen, and the path of their page. */
let openDetails = { path: '', titles: new Set<string>() };

const getSummaryText = (details: Element): string => details.firstElementChild?.textContent ?? '';

/**
 * Some sections of a page move, or are only rendered at certain widths, so a resize can recreate their `<details>`
 * elements. Call this before the page re-renders for a new width, to reopen them until the returned function is called.
 */
function preserveOpenDetails(): () => void {
  if (openDetails.path !== location.pathname) openDetails = { path: location.pathname, titles: new Set() };
  const { titles } = openDetails;
  const existingDetails = new Set(document.querySelectorAll('details'));
  // Forget the titles on this layout and add the open ones back. Titles that only another layout has are kept.
  for (const details of existingDetails) titles.delete(getSummaryText(details));
  for (const details of existingDetails) if (details.open) titles.add(getSummaryText(details));
  const observer = new MutationObserver(() => {
    for (const details of document.querySelectorAll('details')) {
      if (!existingDetails.has(details) && titles.has(getSummaryText(details))) details.open = true;
    }
  });
  observer.observe(document.body, { childList: true, subtree: true });
  return () => observer.disconnect();
}

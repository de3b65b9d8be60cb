/**
 * Keeps the learner's place when the window's width changes. Safari has no scroll anchoring, and other browsers suspend
 * it when an ancestor's width, margin or padding changes, as the frame's do. The old layout is gone by the time of the
 * resize event, so the place is noted after scrolling.
 */
import { afterLayout } from '#view/ui/layout/after-layout.ts';
import { observeSize } from '#view/ui/layout/observe-size.ts';
import { onNextInput } from '#view/ui/layout/on-next-input.ts';
import { preserveOpenDetails } from './preserve-open-details.ts';
import { findScrollAnchor, scrollToAnchor, type ScrollAnchor } from './scroll-anchor.ts';

const NOTE_AFTER_MS = 100;
/** Diagrams measure themselves and are drawn again, so the layout takes a few frames to settle. */
const SETTLING_MS = 500;
/** A run's diagram scrolls itself to the current step. */
const SELF_SCROLLING = '[data-diagram] *, [data-timeline] *, figure *, :has(> svg)';

/** By scrolling element, with the most recently scrolled one last. */
const places = new Map<Element, { readonly anchor: ScrollAnchor; readonly scrollTop: number }>();
const waiting = new Set<Element>();
let focusOutOfView: Element | null = null;

export function preserveScrollOnResize(): void {
  document.addEventListener('scroll', ({ target }) => noteSoon(target), true);
  noteSoon(document);
  let stop: (() => void) | undefined;
  onWidthChange(() => {
    stop?.();
    stop = restoreUntilSettled();
  });
}

/** Pinching changes only one of the two widths, and a scrollbar only the other. */
function onWidthChange(act: () => void): void {
  const measure = (): readonly number[] => [innerWidth, document.documentElement.clientWidth];
  let widths: readonly number[] = [];
  afterLayout(() => (widths = measure()));
  addEventListener('resize', () => {
    const before = widths;
    widths = measure();
    if (widths.every((width, index) => width !== before[index])) act();
  });
}

function noteSoon(target: EventTarget | null): void {
  const scroller = target instanceof Element ? target : document.documentElement;
  if (waiting.has(scroller)) return;
  waiting.add(scroller);
  setTimeout(() => afterLayout(() => note(scroller)), NOTE_AFTER_MS);
}

function note(scroller: Element): void {
  waiting.delete(scroller);
  for (const each of places.keys()) if (!each.isConnected) places.delete(each);
  const { scrollTop } = scroller;
  const known = places.get(scroller);
  // Our own scrolling keeps its anchor, so that rotating back returns to the same line.
  if (known?.scrollTop === scrollTop && known.anchor[0]?.part.isConnected) return;
  if (scroller.matches(SELF_SCROLLING)) return;
  places.delete(scroller);
  if (scrollTop > 0) places.set(scroller, { anchor: findScrollAnchor(scroller), scrollTop });
  const focused = document.activeElement;
  focusOutOfView = focused && !beginsInView(focused) ? focused : null;
}

function restoreUntilSettled(): () => void {
  const stopKeepingFolds = preserveOpenDetails();
  const stopObserving = observeSize(document.body, restore);
  const timer = setTimeout(() => stop(), SETTLING_MS);
  const stop = onNextInput(() => {
    clearTimeout(timer);
    stopObserving();
    stopKeepingFolds();
  });
  return stop;
}

function restore(): void {
  const anchors = [...places.values()].map(({ anchor }) => anchor);
  const scrollers = anchors.map(scrollToAnchor);
  revealFocus();
  places.clear();
  for (const [index, anchor] of anchors.entries()) {
    const scroller = scrollers[index];
    if (scroller) places.set(scroller, { anchor, scrollTop: scroller.scrollTop });
  }
}

/** A field that is being filled in, or a verdict that has just appeared, matters more than the text above it. */
function revealFocus(): void {
  const focused = document.activeElement;
  if (focused === focusOutOfView || !focused?.matches('input, select, textarea, [tabindex="-1"]:not(main, h1)')) return;
  const { top, bottom } = focused.getBoundingClientRect();
  const footTop = document.querySelector('[data-foot]')?.getBoundingClientRect().top ?? innerHeight;
  if (top < 0 || bottom > Math.min(footTop, innerHeight)) {
    focused.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  }
}

function beginsInView(element: Element): boolean {
  const { top } = element.getBoundingClientRect();
  return top >= 0 && top < innerHeight;
}

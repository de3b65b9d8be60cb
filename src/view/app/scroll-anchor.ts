/** Finds the line that the learner is reading, and scrolls back to it after the layout has changed. */

type Part = Element | Text;

interface Point {
  readonly part: Part;
  /** How much of the part's height had been scrolled past, from 0 to 1. */
  readonly fraction: number;
  /** How far below the reading edge the part began. */
  readonly gapPx: number;
}

/** The first visible text or picture, followed by its ancestors in case the new layout replaces it. */
export type ScrollAnchor = readonly Point[];

export function findScrollAnchor(scroller: Element): ScrollAnchor {
  const content = scroller === document.documentElement ? document.querySelector('main') : scroller;
  return (content && search(content, scroller)) ?? [];
}

/** Returns the element that it has scrolled, which a breakpoint may have changed. */
export function scrollToAnchor(anchor: ScrollAnchor): Element | undefined {
  const point = anchor.find(({ part }) => isShown(part));
  const scroller = point && scrollerOf(point.part);
  if (!point || !scroller) return undefined;
  const { top, height } = boxOf(point.part);
  const wantedPx = readingEdge(point.part, scroller) + Math.min(point.gapPx, scroller.clientHeight / 4);
  scroller.scrollBy({ top: top + point.fraction * height - wantedPx, behavior: 'instant' });
  return scroller;
}

function search(parent: Element, scroller: Element): ScrollAnchor | undefined {
  const parts = [...parent.childNodes].filter((node) => node instanceof Element || node instanceof Text);
  const edge = parts[0] ? readingEdge(parts[0], scroller) : 0;
  for (const part of parts) {
    const { top, bottom, height } = boxOf(part);
    // An element with `display: contents` has no box, but its children do.
    if ((height > 0 && (bottom <= edge || top >= innerHeight)) || isPinned(part)) continue;
    const inner = part instanceof HTMLElement && !scrolls(part) ? search(part, scroller) : isShown(part) && [];
    const fraction = height > 0 ? Math.max(0, edge - top) / height : 0;
    if (inner) return [...inner, { part, fraction, gapPx: Math.max(0, top - edge) }];
  }
  return undefined;
}

/** Pinned bars and pictures declare the height that they cover as scroll padding or scroll margins. */
function readingEdge({ parentElement }: Part, scroller: Element): number {
  if (scroller !== document.documentElement) return scroller.getBoundingClientRect().top;
  const covers = [
    getComputedStyle(scroller).scrollPaddingTop,
    getComputedStyle(parentElement ?? scroller).scrollMarginTop,
  ];
  return Math.max(...covers.map((length) => Number.parseFloat(length) || 0));
}

function scrollerOf({ parentElement: parent }: Part): Element | undefined {
  if (!parent) return document.documentElement;
  if (scrolls(parent) && parent.scrollHeight > parent.clientHeight) return parent;
  return isPinned(parent) ? undefined : scrollerOf(parent);
}

const scrolls = (element: Element): boolean => /auto|scroll/.test(getComputedStyle(element).overflowY);

const isPinned = (part: Part): boolean =>
  part instanceof Element && /fixed|sticky/.test(getComputedStyle(part).position);

/** These have boxes although nobody can see them. */
const UNSEEN = '.hidden-text, details:not([open]) > :not(summary)';

const isShown = (part: Part): boolean =>
  part.isConnected && boxOf(part).height > 0 && !part.parentElement?.closest(UNSEEN);

function boxOf(part: Part): DOMRect {
  if (part instanceof Element) return part.getBoundingClientRect();
  const range = document.createRange();
  range.selectNodeContents(part);
  return range.getBoundingClientRect();
}

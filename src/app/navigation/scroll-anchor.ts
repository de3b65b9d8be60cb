/** Finds the line that the learner is reading, and scrolls back to it after the layout has changed. */

type AnchorNode = Element | Text;

interface AnchorPoint {
  readonly node: AnchorNode;
  /** How much of the node's height had been scrolled past, from 0 to 1. */
  readonly fraction: number;
  /** How far below the reading edge (see `getReadingEdge`) the node started. */
  readonly gapPx: number;
}

/** The first visible text or image, followed by its ancestors as fallbacks in case the new layout replaces it. */
export type ScrollAnchor = readonly AnchorPoint[];

/** Returns an anchor for the first content that's visible in `scroller`. It's empty if there's none. */
export function findScrollAnchor(scroller: Element): ScrollAnchor {
  const content = scroller === document.documentElement ? document.querySelector('main') : scroller;
  return (content && findFirstVisible(content, scroller)) ?? [];
}

/**
 * Scrolls back to the anchor. Returns the element that was scrolled, which can differ after crossing a breakpoint, or
 * `undefined` if the anchor is no longer visible or is now pinned in place.
 */
export function scrollToAnchor(anchor: ScrollAnchor): Element | undefined {
  const point = anchor.find(({ node }) => isVisible(node));
  const scroller = point && findScroller(point.node);
  if (!point || !scroller) return undefined;
  const { top, height } = getBounds(point.node);
  // Keep the node's gap below the reading edge, up to a quarter of the scroller's height.
  const targetTopPx = getReadingEdge(point.node, scroller) + Math.min(point.gapPx, scroller.clientHeight / 4);
  scroller.scrollBy({ top: top + point.fraction * height - targetTopPx, behavior: 'instant' });
  return scroller;
}

/** Searches depth first for the first visible node, and returns it followed by its ancestors below `parent`. */
function findFirstVisible(parent: Element, scroller: Element): ScrollAnchor | undefined {
  const children = [...parent.childNodes].filter((node) => node instanceof Element || node instanceof Text);
  const edge = children[0] ? getReadingEdge(children[0], scroller) : 0;
  for (const child of children) {
    const { top, bottom, height } = getBounds(child);
    // Skip nodes that are off screen or pinned. A node with no height is still searched, because it may have `display:
    // contents`, which gives it no box even though its children have one.
    if ((height > 0 && (bottom <= edge || top >= innerHeight)) || isPinned(child)) continue;
    // Text, SVG and nested scrollers aren't searched further: they give `[]` if they're visible, and `false` if not.
    const descendantPoints =
      child instanceof HTMLElement && !isScrollable(child) ? findFirstVisible(child, scroller) : isVisible(child) && [];
    const fraction = height > 0 ? Math.max(0, edge - top) / height : 0;
    if (descendantPoints) return [...descendantPoints, { node: child, fraction, gapPx: Math.max(0, top - edge) }];
  }
  return undefined;
}

/**
 * Returns the y coordinate at which readable content starts. Sticky bars and diagrams declare the height that they
 * cover as scroll padding or a scroll margin.
 */
function getReadingEdge({ parentElement }: AnchorNode, scroller: Element): number {
  if (scroller !== document.documentElement) return scroller.getBoundingClientRect().top;
  const coveredHeights = [
    getComputedStyle(scroller).scrollPaddingTop,
    getComputedStyle(parentElement ?? scroller).scrollMarginTop,
  ];
  return Math.max(...coveredHeights.map((length) => Number.parseFloat(length) || 0));
}

/**
 * Returns the nearest ancestor that scrolls, or else the page. Returns `undefined` inside a pinned element that doesn't
 * scroll.
 */
function findScroller({ parentElement: parent }: AnchorNode): Element | undefined {
  if (!parent) return document.documentElement;
  if (isScrollable(parent) && parent.scrollHeight > parent.clientHeight) return parent;
  return isPinned(parent) ? undefined : findScroller(parent);
}

const isScrollable = (element: Element): boolean => /auto|scroll/.test(getComputedStyle(element).overflowY);

const isPinned = (node: AnchorNode): boolean =>
  node instanceof Element && /fixed|sticky/.test(getComputedStyle(node).position);

/** These elements have layout boxes, but aren't visible. */
const INVISIBLE_SELECTOR = '.hidden-text, details:not([open]) > :not(summary)';

const isVisible = (node: AnchorNode): boolean =>
  node.isConnected && getBounds(node).height > 0 && !node.parentElement?.closest(INVISIBLE_SELECTOR);

function getBounds(node: AnchorNode): DOMRect {
  if (node instanceof Element) return node.getBoundingClientRect();
  const range = document.createRange();
  range.selectNodeContents(node);
  return range.getBoundingClientRect();
}

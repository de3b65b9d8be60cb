/**
 * Keeps the text of a translated page up to date. A browser's translator replaces text nodes with nodes of its own, so
 * Preact goes on writing to nodes that are no longer in the page. When the children of an element change, this puts
 * Preact's nodes back, and the translator translates them again. All other text keeps its translation.
 */
import { options } from 'preact';

/** A node of Preact's tree. Preact has no public names for its children and its DOM node. */
interface Rendered {
  readonly type: unknown;
  /** For a text, the text. */
  readonly props: unknown;
  readonly __k?: readonly (Rendered | null)[] | null;
  readonly __e: Element & Text;
}

/** Does nearly nothing until something other than Preact has changed the nodes below `root`. */
export function supportPageTranslation(root: Element): void {
  /** What each element showed after the last render: texts and other elements. */
  const shown = new WeakMap<Element, readonly unknown[]>();
  let isTranslated = false;
  let isRendering = false;

  /** Returns whether anything in the element has changed. */
  const renew = (element: Element, rendered: readonly (Rendered | null)[]): boolean => {
    const children = rendered.flatMap(nodesOf);
    const now = children.map(({ type, props, __e: node }) => (type ? node : props));
    const before = shown.get(element) ?? now;
    shown.set(element, now);
    const changed = children.filter(({ type, __e: node, __k: inner }) => type && renew(node, inner ?? []));
    const isChanged = before.length !== now.length || now.some((each, index) => each !== before[index]);
    // A translator may also have replaced an element within a sentence by a copy.
    if (isChanged || changed.some(({ __e: node }) => node.parentNode !== element)) putBack(element, children);
    return isChanged || changed.length > 0;
  };
  const renewAll = () => renew(root, [(root as unknown as { readonly __k: Rendered }).__k]);

  const observer = new MutationObserver(() => {
    if (isRendering) return;
    isTranslated = true;
    observer.disconnect();
    renewAll();
  });
  observer.observe(root, { childList: true, subtree: true });

  const { diffed } = options;
  options.diffed = (vnode) => {
    diffed?.(vnode);
    if (isRendering) return;
    isRendering = true;
    queueMicrotask(() => {
      isRendering = false;
      observer.takeRecords();
      if (isTranslated) renewAll();
    });
  };
}

/** The texts and elements that a node stands for, with components replaced by what they have rendered. */
function nodesOf(node: Rendered | null): readonly Rendered[] {
  if (!node) return [];
  return typeof node.type === 'function' ? (node.__k ?? []).flatMap(nodesOf) : [node];
}

/** Moves only the nodes that are out of place, because an element that is moved loses the focus. */
function putBack(element: Element, children: readonly Rendered[]): void {
  const own = new Set<Node>(children.map(({ __e: node }) => node));
  for (const node of Array.from(element.childNodes)) if (!own.has(node)) node.remove();
  let next = element.firstChild;
  for (const { type, props, __e: node } of children) {
    if (!type) node.data = String(props);
    if (node === next) next = node.nextSibling;
    else element.insertBefore(node, next);
  }
}

/**
 * Keeps the text of a translated page up to date. A browser's translator replaces text nodes with its own, so Preact
 * keeps writing to nodes that are no longer in the page. When an element's children change, this puts Preact's nodes
 * back, and the translator translates them again. All other text keeps its translation.
 */
import { options } from 'preact';

/** A Preact virtual node. `__k` (its children) and `__e` (its DOM node) are internals with no public names. */
interface InternalVNode {
  /** A tag name or a component. It's `null` for a text node. */
  readonly type: unknown;
  /** For a text node, this is the text. */
  readonly props: unknown;
  readonly __k?: readonly (InternalVNode | null)[] | null;
  readonly __e: Element & Text;
}

/** Starts watching `root`. This does almost no work until something other than Preact changes the nodes under it. */
export function supportPageTranslation(root: Element): void {
  /** Each element's children as of the last render: the text for a text node, and otherwise the DOM element. */
  const lastContent = new WeakMap<Element, readonly unknown[]>();
  let isTranslated = false;
  let isRendering = false;

  /** Restores Preact's nodes wherever the content changed. Returns whether anything in the subtree changed. */
  const refreshElement = (element: Element, vnodes: readonly (InternalVNode | null)[]): boolean => {
    const children = vnodes.flatMap(flattenComponents);
    const content = children.map(({ type, props, __e: node }) => (type ? node : props));
    const previousContent = lastContent.get(element) ?? content;
    lastContent.set(element, content);
    const changedChildren = children.filter(
      ({ type, __e: node, __k: grandchildren }) => type && refreshElement(node, grandchildren ?? []),
    );
    const isChanged =
      previousContent.length !== content.length || content.some((child, index) => child !== previousContent[index]);
    // A translator may also have replaced an inline element with a copy.
    if (isChanged || changedChildren.some(({ __e: node }) => node.parentNode !== element)) {
      restoreChildNodes(element, children);
    }
    return isChanged || changedChildren.length > 0;
  };
  const refreshAll = () => refreshElement(root, [(root as unknown as { readonly __k: InternalVNode }).__k]);

  const observer = new MutationObserver(() => {
    if (isRendering) return;
    isTranslated = true;
    observer.disconnect();
    refreshAll();
  });
  observer.observe(root, { childList: true, subtree: true });

  // Preact calls this hook for each node that it renders. The microtask runs once, after the whole render.
  const { diffed } = options;
  options.diffed = (vnode) => {
    diffed?.(vnode);
    if (isRendering) return;
    isRendering = true;
    queueMicrotask(() => {
      isRendering = false;
      // Discard Preact's own mutations, so that they aren't mistaken for a translation.
      observer.takeRecords();
      if (isTranslated) refreshAll();
    });
  };
}

/** Returns the text and element nodes for a virtual node, replacing each component with what it rendered. */
function flattenComponents(node: InternalVNode | null): readonly InternalVNode[] {
  if (!node) return [];
  return typeof node.type === 'function' ? (node.__k ?? []).flatMap(flattenComponents) : [node];
}

/** Makes the element's DOM children match Preact's. Only misplaced nodes move, because moving one loses its focus. */
function restoreChildNodes(element: Element, children: readonly InternalVNode[]): void {
  const preactNodes = new Set<Node>(children.map(({ __e: node }) => node));
  for (const node of Array.from(element.childNodes)) if (!preactNodes.has(node)) node.remove();
  let nextNode = element.firstChild;
  for (const { type, props, __e: node } of children) {
    if (!type) node.data = String(props);
    if (node === nextNode) nextNode = node.nextSibling;
    else element.insertBefore(node, nextNode);
  }
}

import { onWindowEvents } from '#view/ui/layout/window-event.ts';

/**
 * Hides everything outside `layer` from screen readers and keeps the focus out of it, until the returned function is
 * called. `inert` does both, but it makes the browser restyle the whole page, so it's only set once the focus might
 * leave the layer.
 */
export function hideOtherElements(layer: HTMLElement): () => void {
  const layerAndAncestors = listSelfAndAncestors(layer);
  const addedAttributes: (readonly [Element, string])[] = [];
  const setOnOtherElements = (attribute: string, value: string): void => {
    for (const element of layerAndAncestors.flatMap(listSiblings)) {
      // Skip dialogs, because a modal dialog that opens later appears above the layer.
      if (element.hasAttribute(attribute) || element.matches('dialog')) continue;
      element.setAttribute(attribute, value);
      addedAttributes.push([element, attribute]);
    }
  };
  const hideFromScreenReaders = (): void => setOnOtherElements('aria-hidden', 'true');
  const makeInert = (): void => setOnOtherElements('inert', '');

  hideFromScreenReaders();
  // Elements such as notices can be added while the page is covered, and have to be hidden too.
  const observer = new MutationObserver(hideFromScreenReaders);
  for (const parent of [...layerAndAncestors.slice(1), document.body]) observer.observe(parent, { childList: true });

  let lastFocusedElement = document.activeElement;
  const stopListening = onWindowEvents({
    keydown: (event) => {
      if (event instanceof KeyboardEvent && event.key === 'Tab') makeInert();
    },
    // From the browser's toolbar, the learner could tab into the page or search its text.
    blur: makeInert,
    // Pull the focus back if it lands outside a dialog. A script can move it at any time, and Safari 15.4 doesn't
    // support `inert`.
    focusin: () => {
      if (document.activeElement?.closest('dialog')) lastFocusedElement = document.activeElement;
      else if (lastFocusedElement instanceof HTMLElement) lastFocusedElement.focus({ preventScroll: true });
    },
  });
  return () => {
    stopListening();
    observer.disconnect();
    for (const [element, attribute] of addedAttributes) element.removeAttribute(attribute);
  };
}

/** Returns the element and its ancestors, up to but not including the body. */
const listSelfAndAncestors = (element: Element | null): readonly Element[] =>
  element === null || element === document.body ? [] : [element, ...listSelfAndAncestors(element.parentElement)];

const listSiblings = (element: Element): readonly Element[] =>
  [...(element.parentElement?.children ?? [])].filter((child) => child !== element);

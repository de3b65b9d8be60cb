import { onWindowEvents } from '#view/ui/layout/window-event.ts';

/**
 * Keeps screen readers and the focus out of everything around `layer`, until the returned function is called. `inert`
 * would do both, but it makes the browser style the whole page again, so it waits until the focus might leave.
 */
export function hideOtherElements(layer: HTMLElement): () => void {
  const line = withAncestors(layer);
  const marks: (readonly [Element, string])[] = [];
  const mark = (attribute: string, value: string): void => {
    for (const part of line.flatMap(siblingsOf)) {
      // A modal dialog that opens in the meantime lies above the layer.
      if (part.hasAttribute(attribute) || part.matches('dialog')) continue;
      part.setAttribute(attribute, value);
      marks.push([part, attribute]);
    }
  };
  const hide = (): void => mark('aria-hidden', 'true');
  const makeInert = (): void => mark('inert', '');

  hide();
  // A notice may appear while the page is covered.
  const observer = new MutationObserver(hide);
  for (const parent of [...line.slice(1), document.body]) observer.observe(parent, { childList: true });

  let focused = document.activeElement;
  const stopListening = onWindowEvents({
    keydown: (event) => {
      if (event instanceof KeyboardEvent && event.key === 'Tab') makeInert();
    },
    // From the browser's own bars, the learner could tab into the page or search it.
    blur: makeInert,
    // A script can move the focus at any time, and Safari 15.4 does not know `inert`.
    focusin: () => {
      if (document.activeElement?.closest('dialog')) focused = document.activeElement;
      else if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
    },
  });
  return () => {
    stopListening();
    observer.disconnect();
    for (const [part, attribute] of marks) part.removeAttribute(attribute);
  };
}

/** The element, and its ancestors inside the body. */
const withAncestors = (element: Element | null): readonly Element[] =>
  element === null || element === document.body ? [] : [element, ...withAncestors(element.parentElement)];

const siblingsOf = (element: Element): readonly Element[] =>
  [...(element.parentElement?.children ?? [])].filter((other) => other !== element);

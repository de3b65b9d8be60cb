/**
 * A query by role asks every element whether it is displayed, and happy-dom answers by working out all properties of all
 * its ancestors. But unless a stylesheet or a `style` has a say, the answer is the same for all elements with one tag.
 */
export function withCachedDisplay(computedStyleOf: typeof getComputedStyle): typeof getComputedStyle {
  const displays = new Map<string, string>();
  return (element) => {
    const style = computedStyleOf(element);
    if (!element.isConnected || document.styleSheets.length > 0 || isStyled(element)) return style;
    const tag = `${element.tagName} ${element.hasAttribute('open')}`;
    const display = displays.get(tag) ?? style.display;
    displays.set(tag, display);
    const known: Readonly<Record<PropertyKey, unknown>> = {
      display,
      visibility: '',
      getPropertyValue: (name: string) => known[name] ?? style.getPropertyValue(name),
    };
    return new Proxy({} as CSSStyleDeclaration, { get: (_, name) => known[name] ?? Reflect.get(style, name) });
  };
}

const isStyled = (element: Element | null): boolean =>
  element !== null &&
  (/display|visibility/.test(element.getAttribute('style') ?? '') || isStyled(element.parentElement));

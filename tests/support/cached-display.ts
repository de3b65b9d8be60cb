/**
 * Wraps `getComputedStyle` to speed up queries by role. They check whether every element is displayed, and happy-dom
 * answers by computing every property of all its ancestors. But unless a stylesheet or an inline style applies, the
 * answer is the same for all elements with the same tag, so it can be cached.
 */
export function withCachedDisplay(getOriginalStyle: typeof getComputedStyle): typeof getComputedStyle {
  const displayCache = new Map<string, string>();
  return (element) => {
    const style = getOriginalStyle(element);
    if (!element.isConnected || document.styleSheets.length > 0 || hasInlineVisibilityStyle(element)) return style;
    const cacheKey = `${element.tagName} ${element.hasAttribute('open')}`;
    const display = displayCache.get(cacheKey) ?? style.display;
    displayCache.set(cacheKey, display);
    const overrides: Readonly<Record<PropertyKey, unknown>> = {
      display,
      visibility: '',
      getPropertyValue: (name: string) => overrides[name] ?? style.getPropertyValue(name),
    };
    return new Proxy({} as CSSStyleDeclaration, { get: (_, name) => overrides[name] ?? Reflect.get(style, name) });
  };
}

/** Whether the element or one of its ancestors sets `display` or `visibility` in its `style` attribute. */
const hasInlineVisibilityStyle = (element: Element | null): boolean =>
  element !== null &&
  (/display|visibility/.test(element.getAttribute('style') ?? '') || hasInlineVisibilityStyle(element.parentElement));

/** URL changes are reported by the navigation service, so those events are excluded here. */
type WindowEventName = Exclude<keyof WindowEventMap, 'hashchange' | 'popstate'>;

/** Adds event listeners to the window. Returns a function that removes them. */
export function onWindowEvents(listeners: Partial<Record<WindowEventName, (event: Event) => void>>): () => void {
  const entries = Object.entries(listeners);
  for (const [name, listener] of entries) addEventListener(name, listener);
  return () => {
    for (const [name, listener] of entries) removeEventListener(name, listener);
  };
}

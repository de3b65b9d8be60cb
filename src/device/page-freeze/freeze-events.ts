/** When the learner navigates away, the browser may freeze the page in its back/forward cache, and resume it later. */

const freezeListeners = new Set<() => void>();
/** Only set while the page is frozen. Resolves when it resumes. */
let resumePromise: Promise<unknown> | undefined;

function onPageHide({ persisted: isEnteringCache }: PageTransitionEvent): void {
  // Only a page that goes into the back/forward cache is frozen. Any other page is unloaded.
  if (!isEnteringCache) return;
  const pageShown = new Promise((resolve) => addEventListener('pageshow', resolve, { once: true }));
  resumePromise = pageShown.then(() => (resumePromise = undefined));
  for (const listener of freezeListeners) listener();
}

/** Calls `listener` just before the page is frozen. Returns a function that unsubscribes. */
export function onFreeze(listener: () => void): () => void {
  // Node has no page events. In a browser, adding the same listener again has no effect.
  globalThis.addEventListener?.('pagehide', onPageHide);
  freezeListeners.add(listener);
  return () => void freezeListeners.delete(listener);
}

/** Resolves when the page resumes, or immediately if it isn't frozen. */
export const waitForPageResume = (): Promise<unknown> => resumePromise ?? Promise.resolve();

export const isFrozen = (): boolean => resumePromise !== undefined;

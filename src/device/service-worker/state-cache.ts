/** A service worker can't use `localStorage`, so it keeps its own state in a cache. */
declare const self: ServiceWorkerGlobalScope;

export const openStateCache = (): Promise<Cache> => caches.open(`quorum-notes ${self.registration.scope}`);

/** Returns the URL that a value is stored under, which pages use to look it up. No file of the site has this URL. */
export const getStateUrl = (name: string): string => self.registration.scope + name;

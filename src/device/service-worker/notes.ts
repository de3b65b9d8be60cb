/** A service worker can't use `localStorage`, so it stores its own data as "notes" in this cache. */
declare const self: ServiceWorkerGlobalScope;

export const openNotesCache = (): Promise<Cache> => caches.open(`quorum-notes ${self.registration.scope}`);

/**
 * Returns the URL that a note is stored under, which pages use to look it up. None of the site's files has this URL.
 */
export const getNoteUrl = (name: string): string => self.registration.scope + name;

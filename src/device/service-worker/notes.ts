/**
 * A service worker can't use `localStorage`, so it keeps small pieces of its own data in a cache. These "notes" have
 * nothing to do with the learner's notes.
 */
declare const self: ServiceWorkerGlobalScope;

export const openNotesCache = (): Promise<Cache> => caches.open(`quorum-notes ${self.registration.scope}`);

/**
 * Returns the URL that a note is stored under, which pages use to look it up. None of the site's files has this URL.
 */
export const getNoteUrl = (name: string): string => self.registration.scope + name;

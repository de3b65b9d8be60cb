/** A cache for what the service worker has to remember, because it cannot use `localStorage`. */
declare const self: ServiceWorkerGlobalScope;

export const openNotesCache = (): Promise<Cache> => caches.open(`quorum-notes ${self.registration.scope}`);

/** Pages find a note by its address, which no file of the site uses. */
export const getNoteUrl = (name: string): string => self.registration.scope + name;

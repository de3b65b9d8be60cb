import { writeWebStorage, readWebStorage } from '#device/services/device/web-storage.ts';
import { storageName } from '#device/services/device/storage-names.ts';

/**
 * If a chunk is missing because the version of this page is gone, reloads the page once, so that the page and its
 * chunks match again. Firefox and Safari also report a missing chunk when somebody leaves the page while the chunk is
 * loading, and a reload would take them back. So this reloads only if the script that started the page is gone too.
 * While `isHeld` says that the learner is in the middle of something, the page stays, and a later missing chunk reloads it.
 */
export function reloadOnMissingChunk(isHeld: () => boolean): void {
  addEventListener('vite:preloadError', async () => {
    if ((await isVersionGone()) && !isHeld() && markReload()) location.reload();
  });
}

/** The address of the script that started this page. It is different in every version. */
export const startScript = (): string | undefined =>
  document.querySelector<HTMLLinkElement>('link[data-late=modulepreload]')?.href;

async function isVersionGone(): Promise<boolean> {
  const start = startScript();
  try {
    return start !== undefined && !(await fetch(start, { cache: 'no-store' })).ok;
  } catch {
    // Without a network, a reload might show even less, so keep this page, which says what is missing.
    return false;
  }
}

/**
 * Called once the page works. If a chunk is missing after that, it is a new problem, so the page may reload once more,
 * and `public/repair.js` may repair it again.
 */
export function clearReloadFlags(): void {
  try {
    sessionStorage.removeItem(storageName('chunkReload'));
    sessionStorage.removeItem('quorum.repaired');
  } catch {
    // Storage is denied, so there is nothing to remove.
  }
}

/**
 * Remembers the reload. Returns false if this tab has already reloaded, or if the reload cannot be remembered, because
 * the page could then reload for ever.
 */
const markReload = (): boolean =>
  readWebStorage('sessionStorage', 'chunkReload') === null && writeWebStorage('sessionStorage', 'chunkReload', 'once');

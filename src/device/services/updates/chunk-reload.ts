import { writeWebStorage, readWebStorage } from '#device/services/browser/web-storage.ts';

/**
 * Reloads the page once if a chunk fails to load because this version of the app is no longer available, so that the
 * page and its chunks match again.
 *
 * Firefox and Safari also report a missing chunk when the learner navigates away while it's loading, and a reload would
 * pull them back. So the page only reloads if its start script is gone too.
 *
 * While `isLearnerBusy` returns true, the page doesn't reload. A later missing chunk can still reload it.
 */
export function reloadOnMissingChunk(isLearnerBusy: () => boolean): void {
  addEventListener('vite:preloadError', async () => {
    if ((await isVersionGone()) && !isLearnerBusy() && tryMarkReload()) location.reload();
  });
}

/** Returns the URL of the script that started this page. The URL is different in every version. */
export const getStartScriptUrl = (): string | undefined =>
  document.querySelector<HTMLLinkElement>('link[data-late=modulepreload]')?.href;

async function isVersionGone(): Promise<boolean> {
  const scriptUrl = getStartScriptUrl();
  try {
    return scriptUrl !== undefined && !(await fetch(scriptUrl, { cache: 'no-store' })).ok;
  } catch {
    // Without a network, a reload might show even less. Keep this page, which tells the learner what's missing.
    return false;
  }
}

/**
 * Call this once the page is working. A chunk that's missing after that is a new problem, so the page is allowed to
 * reload again, and `public/repair.js` is allowed to repair it again.
 */
export function clearReloadFlags(): void {
  writeWebStorage('sessionStorage', 'chunkReload', null);
  writeWebStorage('sessionStorage', 'repairReload', null, '');
}

/**
 * Records that the page is about to reload. Returns false if this tab has already reloaded, or if the flag can't be
 * saved, because the page could then reload forever.
 */
const tryMarkReload = (): boolean =>
  readWebStorage('sessionStorage', 'chunkReload') === null && writeWebStorage('sessionStorage', 'chunkReload', 'once');

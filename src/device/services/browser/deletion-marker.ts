/**
 * When one tab deletes everything, every other tab still has the old data in memory, and could show it or save it again.
 * So the deleting tab changes a marker in `localStorage`, and a page that started under another marker is _stale_: it
 * can't write anything, and has to start again. Unlike a message, a marker also reaches a page that was frozen.
 */
import { newToken } from '#device/storage/new-token.ts';
import type { StoreSummary } from '#device/storage/progress-store.ts';
import { clearRememberedDays } from './remembered-days.ts';
import { blockWritesWhile, readWebStorage, writeWebStorage } from './web-storage.ts';

/** The marker's prefix while a deletion is running. */
const RUNNING_PREFIX = 'running ';

/** The marker that this page's data belongs to. It's `undefined` until the app has started. */
let pageMarker: string | null | undefined;

/** Call this before reading any data. `restart` is called once this page is stale, and must unload it. */
export function watchForDeletion(restart: () => void): void {
  pageMarker = readMarker();
  blockWritesWhile(isPageStale);
  const restartIfStale = (): void => {
    if (isPageStale()) restart();
  };
  // Wait for the deletion to end, or the new page would read the old data too.
  addEventListener('storage', () => isDeletionUnfinished() || restartIfStale());
  // A frozen page misses that event, and it never comes if the deleting tab is closed halfway.
  for (const type of ['pageshow', 'focus', 'visibilitychange', 'pointerdown']) addEventListener(type, restartIfStale);
}

/** A missing marker doesn't count, because it means that the browser has cleared its storage. */
export const isPageStale = (): boolean => pageMarker !== undefined && (readMarker() ?? pageMarker) !== pageMarker;

/** Whether a deletion is running, or its page was closed halfway. */
export const isDeletionUnfinished = (): boolean => readMarker()?.startsWith(RUNNING_PREFIX) === true;

/** Makes every other page stale. They restart once `endDeletion` has been called. */
export function startDeletion(): void {
  // This cache mustn't outlive the log, and removing it makes room for the marker.
  clearRememberedDays();
  writeMarker(RUNNING_PREFIX + newToken());
}

export const endDeletion = (): void => writeMarker(newToken());

let isResumptionPostponed = false;

/** Leaves an unfinished deletion to `resumeDeletionOnOpen`, because the log can't be read yet. */
export function postponeResumption(): void {
  isResumptionPostponed = true;
}

/**
 * Call this when the log opens. If it turns out that a deletion has removed the log but not the rest, this reloads the
 * page, which finishes the deletion as it starts.
 */
export function resumeDeletionOnOpen({ events, deletedLog }: StoreSummary): void {
  const wasPostponed = isResumptionPostponed && isDeletionUnfinished();
  isResumptionPostponed = false;
  if (wasPostponed && events > 0) return endDeletion();
  // A browser saves web storage seconds late, so killing it can bring back what a deletion removed from there.
  const isUndone = events === 0 && deletedLog === readWebStorage('localStorage', 'knownLog') && !isDeletionUnfinished();
  if (!wasPostponed && !isUndone) return;
  if (writeWebStorage('localStorage', 'deletionMarker', RUNNING_PREFIX + newToken())) location.reload();
}

const readMarker = (): string | null => readWebStorage('localStorage', 'deletionMarker');

/** Full storage mustn't prevent a deletion, which frees the space for the final marker. */
function writeMarker(marker: string): void {
  if (writeWebStorage('localStorage', 'deletionMarker', marker) && pageMarker !== undefined) pageMarker = marker;
}

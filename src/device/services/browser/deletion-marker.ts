/**
 * When one tab deletes everything, every other tab still has the old data in memory, and could show it or save it again.
 * So the deleting tab changes a marker in `localStorage`, and a page that started under another marker is _stale_: it
 * can't write anything, and has to start again. Unlike a message, a marker also reaches a page that was frozen.
 */
import { newToken } from '#device/storage/new-token.ts';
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
  addEventListener('storage', () => readMarker()?.startsWith(RUNNING_PREFIX) || restartIfStale());
  // A frozen page misses that event, and it never comes if the deleting tab is closed halfway.
  for (const type of ['pageshow', 'focus', 'visibilitychange', 'pointerdown']) addEventListener(type, restartIfStale);
}

/** A missing marker doesn't count, because it means that the browser has cleared its storage. */
export const isPageStale = (): boolean => pageMarker !== undefined && (readMarker() ?? pageMarker) !== pageMarker;

/** Makes every other page stale before `deleteData` runs, and has them restart afterwards. */
export async function withOtherPagesStopped<Value>(deleteData: () => Promise<Value>): Promise<Value> {
  writeMarker(RUNNING_PREFIX + newToken());
  try {
    return await deleteData();
  } finally {
    writeMarker(newToken());
  }
}

const readMarker = (): string | null => readWebStorage('localStorage', 'deletionMarker');

/** Full storage mustn't prevent a deletion, which frees the space for the final marker. */
function writeMarker(marker: string): void {
  if (writeWebStorage('localStorage', 'deletionMarker', marker) && pageMarker !== undefined) pageMarker = marker;
}

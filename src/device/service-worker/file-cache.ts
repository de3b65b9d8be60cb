/**
 * Caches this version's files on the device. The build lists the files with their hashes, and the browser rejects any
 * file whose hash differs (`page-version.ts` checks HTML pages instead). So a mix of old and new files is never
 * installed, even in the middle of a deployment.
 *
 * Optional content has its own cache. It's downloaded once a page is idle, so it doesn't delay a first visit. A third
 * cache holds the files that are downloaded on demand (see `file-groups.ts`). An update's install waits for whichever of
 * these the device already has, because the new version may never be online.
 */
import { PrecacheController } from 'workbox-precaching/PrecacheController.js';
import type { PrecacheEntry } from 'workbox-precaching/_types.js';
import { makeAbortable, areDownloadsStopped, stopDownloadsAfter } from './downloads.ts';
import {
  createSuccessorFilter,
  isFallbackScript,
  isInCachedGroup,
  isOnDemandFile,
  isOptionalFile,
} from './file-groups.ts';
import { diagnoseFailure, requireLastingAbsence } from './host-refusal.ts';
import { requireThisVersion, makeBootScriptBlocking } from './page-version.ts';
import { clearRefusedFile, recordRefusedFile } from './refused-file.ts';

type WorkboxPlugin = PrecacheController['strategy']['plugins'][number];

interface MissingFile {
  readonly controller: PrecacheController;
  readonly url: string;
  readonly cacheKey: string;
}

declare const self: ServiceWorkerGlobalScope & {
  /** Every file of this version, which the build fills in. */
  readonly __WB_MANIFEST: PrecacheEntry[];
  /** The build replaces this with an expression that's true if the browser needs the polyfills. */
  readonly __NEEDS_FALLBACKS: boolean;
};

const needsFallbacks = self.__NEEDS_FALLBACKS;

/** The latest download to fail. If the install fails, this is the file that we investigate. */
let lastFailedRequest: Request | undefined;

/**
 * Generous, because a page may be waiting for a large file on a slow network. Chromium ends any event after this long.
 */
const PAGE_REQUEST_TIMEOUT_MS = 5 * 60_000;

/**
 * An update also tries the files that the device never had, which may have been split off from ones that it did have.
 * After this long, it goes ahead without them.
 */
const EXTRA_FILES_WAIT_MS = 15_000;

const createDownloadPlugin = (timeoutMs?: number): WorkboxPlugin => ({
  // Bypass the HTTP cache, because a stale file in it would fail the integrity check on every attempt. The server
  // mustn't respond with 304 Not Modified either, because Safari would then compare the hash with an empty body.
  requestWillFetch: ({ request }) =>
    Promise.resolve(makeAbortable(new Request(request, { cache: 'reload' }), timeoutMs)),
  fetchDidSucceed: async ({ request, response }) =>
    makeBootScriptBlocking(request, await requireThisVersion(request, response)),
  fetchDidFail: ({ request }) => {
    lastFailedRequest = request;
    return Promise.resolve();
  },
});

/** The files that every install downloads. */
const precache = new PrecacheController({ plugins: [createDownloadPlugin()] });
const optionalCache = new PrecacheController({
  cacheName: `quorum-optional ${self.registration.scope}`,
  plugins: [createDownloadPlugin()],
});
const onDemandCache = new PrecacheController({
  cacheName: `quorum-on-demand ${self.registration.scope}`,
  plugins: [createDownloadPlugin(PAGE_REQUEST_TIMEOUT_MS)],
});

function getCacheForUrl(url: string): PrecacheController {
  if (isOnDemandFile(url)) return onDemandCache;
  return isOptionalFile(url) ? optionalCache : precache;
}

for (const entry of self.__WB_MANIFEST) getCacheForUrl(entry.url).addToCacheList([entry]);

/**
 * Downloads the files that aren't cached yet. If this fails, the browser discards the new worker and keeps the current
 * version.
 */
export async function installFiles(event: ExtendableEvent): Promise<void> {
  // No worker starts a cleanup during an install, but one that's already running could delete a file that this version
  // needs, so wait for it.
  await withCleanupLock(() => {});
  try {
    await precache.install(event);
    // An old browser can't start the app without the polyfills, so download them now instead of when a page is idle.
    for (const file of await findMissingFiles(optionalCache, isFallbackScript)) {
      await downloadFile(file, event);
    }
    await replaceCachedFiles(event);
  } catch (error) {
    if (lastFailedRequest !== undefined) await recordRefusedFile(lastFailedRequest);
    throw error;
  }
  await clearRefusedFile();
  if (self.registration.active !== null) await stopDownloadsAfter(EXTRA_FILES_WAIT_MS, downloadRemainingFiles(event));
}

/** Downloads this version of each optional or on-demand file that the device has, unless the host refuses it. */
async function replaceCachedFiles(event: ExtendableEvent): Promise<void> {
  const absentUrls: string[] = [];
  for (const controller of [optionalCache, onDemandCache]) {
    const isSuccessor = createSuccessorFilter(await listCachedUrls(controller), controller.getCachedURLs());
    for (const file of await findMissingFiles(controller, isSuccessor)) {
      try {
        await downloadFile(file, event);
      } catch (error) {
        const failure = await diagnoseFailure(file.url);
        if (failure === 'temporary') throw error;
        if (failure === 'absent') absentUrls.push(file.url);
      }
    }
  }
  await requireLastingAbsence(absentUrls);
}

/**
 * Deletes other versions' files if `isOnlyOpenPage` resolves with true. Nothing is deleted while a newer version is
 * installing or waiting, because its files are in the same cache.
 */
export function deleteOutdatedFiles(event: ExtendableEvent, isOnlyOpenPage: () => Promise<boolean>): Promise<void> {
  return withCleanupLock(async () => {
    const { registration } = self;
    if ((await isOnlyOpenPage()) && registration.installing === null && registration.waiting === null) {
      await Promise.all([precache.activate(event), optionalCache.activate(event), deleteOutdatedOnDemandFiles(event)]);
    }
  });
}

/**
 * Deletes other versions' on-demand files. They stay until their replacements are cached, because they're our only
 * record that this learner uses them.
 */
async function deleteOutdatedOnDemandFiles(event: ExtendableEvent): Promise<void> {
  if ((await findMissingFilesInUse(onDemandCache)).length === 0) await onDemandCache.activate(event);
}

/** Returns the files that this version still needs in order to do what the controller's cached files do. */
async function findMissingFilesInUse(controller: PrecacheController): Promise<readonly MissingFile[]> {
  const cachedUrls = await listCachedUrls(controller);
  return findMissingFiles(controller, (url) => isInCachedGroup(url, cachedUrls));
}

const listCachedUrls = async (controller: PrecacheController): Promise<readonly string[]> =>
  (await (await caches.open(controller.strategy.cacheName)).keys()).map(({ url }) => url);

/**
 * Call this after caching files that the device didn't have. A waiting version chose its files before that, and would
 * otherwise take over without them.
 */
export function completeWaitingVersion(): void {
  self.registration.waiting?.postMessage({ type: 'COMPLETE_FILES' });
}

/** Set while `downloadRemainingFiles` is running, so that concurrent calls share the same downloads. */
let pendingDownloads: Promise<unknown> | undefined;

/** Downloads whatever `listMissingUrls` would return. If a file fails, the next page load retries it. */
export async function downloadRemainingFiles(event: ExtendableEvent): Promise<void> {
  pendingDownloads ??= Promise.allSettled(
    findMissingFilesByCache().map(async (files) => tryToDownload(await files, event)),
  );
  await pendingDownloads;
  pendingDownloads = undefined;
}

/** Returns the files that offline use needs, but that aren't cached. On-demand files only count once they've been used. */
export const listMissingUrls = async (): Promise<readonly string[]> =>
  (await Promise.all(findMissingFilesByCache())).flat().map(({ url }) => url);

const findMissingFilesByCache = (): readonly Promise<readonly MissingFile[]>[] => [
  findMissingFiles(precache),
  findMissingFiles(optionalCache),
  findMissingFilesInUse(onDemandCache),
];

const isNeededByBrowser = (url: string): boolean => !isFallbackScript(url) || needsFallbacks;

/** Returns this version's files that belong in the controller's cache in this browser, but aren't there yet. */
async function findMissingFiles(
  controller: PrecacheController,
  shouldInclude = (_url: string) => true,
): Promise<readonly MissingFile[]> {
  const storedKeys = new Set(await listCachedUrls(controller));
  return [...controller.getURLsToCacheKeys()]
    .filter(([url, cacheKey]) => !storedKeys.has(cacheKey) && isNeededByBrowser(url) && shouldInclude(url))
    .map(([url, cacheKey]) => ({ controller, url, cacheKey }));
}

/** Skips any file that fails, so that it doesn't hold up the others. */
async function tryToDownload(files: readonly MissingFile[], event: ExtendableEvent): Promise<void> {
  for (const file of files) {
    if (areDownloadsStopped()) return;
    await downloadFile(file, event).catch(() => {});
  }
}

async function downloadFile({ controller, url, cacheKey }: MissingFile, event: ExtendableEvent): Promise<void> {
  const integrity = controller.getIntegrityForCacheKey(cacheKey);
  // Workbox takes the hash from the request during the install, and from `params` afterwards.
  const request = new Request(url, { integrity: integrity ?? '' });
  const [response] = await Promise.all(
    controller.strategy.handleAll({ event, request, params: { cacheKey, integrity } }),
  );
  // After the install, Workbox only caches files that have an integrity hash. HTML pages don't have one, but
  // `requireThisVersion` has checked them.
  if (!integrity && response.ok) await (await caches.open(controller.strategy.cacheName)).put(cacheKey, response);
}

/** Responds from the cache, and falls back to the network if the file isn't cached or the cache can't be read. */
export async function serveCachedFile(url: string, event: FetchEvent): Promise<Response> {
  const response = await getFromCacheOrNetwork(url, event);
  // If the host no longer has one of this version's files, it probably has a newer version, so check for an update now.
  if (!response.ok && getCacheForUrl(url).getCacheKeyForURL(url) !== undefined) {
    self.registration.update().catch(() => {});
  }
  return response;
}

async function getFromCacheOrNetwork(url: string, event: FetchEvent): Promise<Response> {
  const { request } = event;
  const { cacheName } = getCacheForUrl(url).strategy;
  // Another tab may still be running an older version, whose files are in the cache but no longer in the manifest.
  const key = getCacheForUrl(url).getCacheKeyForURL(url) ?? url;
  const cachedResponse = await caches.match(key, { cacheName }).catch(() => undefined);
  if (cachedResponse) return cachedResponse;
  const fetchFromNetwork = (): Promise<Response> => fetch(makeAbortable(request, PAGE_REQUEST_TIMEOUT_MS));
  if (onDemandCache.getCacheKeyForURL(url) === undefined) return fetchFromNetwork();
  // An on-demand file is cached the first time it's requested.
  const params = { cacheKey: key, integrity: onDemandCache.getIntegrityForCacheKey(key) };
  const [response, whenCached] = onDemandCache.strategy.handleAll({ event, request: new Request(url), params });
  event.waitUntil(whenCached.then(completeWaitingVersion));
  return response.catch(fetchFromNetwork);
}

export const isPrecached = (url: string): boolean => precache.getCacheKeyForURL(url) !== undefined;

/** Never download anything while holding this lock, because a newer version's install waits for it. */
const withCleanupLock = (work: () => Promise<void> | void): Promise<void> =>
  navigator.locks.request(`quorum-tidy ${self.registration.scope}`, work);

/**
 * Keeps the files of this version in the device's cache. The build lists the files with their hashes, and the browser
 * rejects a file with a different hash, while `page-version.ts` checks the pages. So while a new version is being
 * deployed, a mixture of old and new files is never installed.
 *
 * Optional content has a cache of its own. It is downloaded once a page is idle, so neither a first visit nor an update
 * has to wait for it. A third cache holds the files that are downloaded on demand (`file-groups.ts`).
 */
import { PrecacheController } from 'workbox-precaching/PrecacheController.js';
import type { PrecacheEntry } from 'workbox-precaching/_types.js';
import { makeAbortable, areDownloadsStopped } from './downloads.ts';
import { isFallbackScript, isOptionalFile, getOnDemandFileName } from './file-groups.ts';
import { isLegacyWorkerIdle } from './handover.ts';
import { requireThisVersion, makeBootScriptBlocking } from './page-version.ts';
import { clearRefusedFile, recordRefusedFile } from './refused-file.ts';

declare const self: ServiceWorkerGlobalScope & {
  readonly __WB_MANIFEST: PrecacheEntry[];
  /** The build puts a test of the browser's built-ins in place of this name. */
  readonly __NEEDS_FALLBACKS: boolean;
};

const needsFallbacks = self.__NEEDS_FALLBACKS;

let lastFailure: Request | undefined;

const precache = new PrecacheController({
  plugins: [
    {
      // Bypass the browser's own cache, because an old file in it would fail the check at every attempt. The server
      // must not answer "not modified" either, because Safari then compares the hash with an empty body.
      requestWillFetch: ({ request }) => Promise.resolve(makeAbortable(new Request(request, { cache: 'reload' }))),
      fetchDidSucceed: async ({ request, response }) =>
        makeBootScriptBlocking(request, await requireThisVersion(request, response)),
      fetchDidFail: ({ request }) => {
        lastFailure = request;
        return Promise.resolve();
      },
    },
  ],
});
const optional = new PrecacheController({
  cacheName: `quorum-optional ${self.registration.scope}`,
  plugins: [{ requestWillFetch: ({ request }) => Promise.resolve(makeAbortable(request)) }],
});
const onDemand = new PrecacheController({
  cacheName: `quorum-on-demand ${self.registration.scope}`,
  plugins: [{ requestWillFetch: ({ request }) => Promise.resolve(makeAbortable(request, PAGE_REQUEST_MS)) }],
});

function cacheOf(url: string): PrecacheController {
  if (getOnDemandFileName(url)) return onDemand;
  return isOptionalFile(url) ? optional : precache;
}

for (const entry of self.__WB_MANIFEST) cacheOf(entry.url).addToCacheList([entry]);

/**
 * Downloads the files that are not on this device yet. If this fails, the browser discards the new worker, and the
 * running version stays.
 */
export async function installFiles(event: ExtendableEvent): Promise<void> {
  // From now on no worker begins to delete files, but one may be at it, and delete a file that this version relies on.
  await Promise.all([withTidyLock(() => {}), isLegacyWorkerIdle()]);
  try {
    await precache.install(event);
    // An old browser cannot start the app without the fallbacks, so they cannot wait until a page is idle.
    if (needsFallbacks) await downloadMissing(optional, event, isFallbackScript);
  } catch (error) {
    if (lastFailure !== undefined) await recordRefusedFile(lastFailure);
    throw error;
  }
  await clearRefusedFile();
}

/**
 * Deletes the files of other versions if `isAlone` resolves with true. While a newer version is being installed or
 * waits, nothing is deleted, because its files are in the same cache.
 */
export function deleteOutdatedFiles(event: ExtendableEvent, isAlone: () => Promise<boolean>): Promise<void> {
  return withTidyLock(async () => {
    const { registration } = self;
    if ((await isAlone()) && registration.installing === null && registration.waiting === null) {
      await Promise.all([precache.activate(event), optional.activate(event), tidyOnDemand()]);
    }
  });
}

const keptOnDemand = async (): Promise<readonly string[]> =>
  (await (await caches.open(onDemand.strategy.cacheName)).keys()).map(({ url }) => url);

/** The file of another version stays until its successor is here, because it shows that this learner needs it. */
async function tidyOnDemand(): Promise<void> {
  const [cache, kept] = await Promise.all([caches.open(onDemand.strategy.cacheName), keptOnDemand()]);
  const listed = onDemand.getCachedURLs();
  const missing = new Set(listed.filter((url) => !kept.includes(url)).map(getOnDemandFileName));
  const replaced = kept.filter((url) => !listed.includes(url) && !missing.has(getOnDemandFileName(url)));
  await Promise.all(replaced.map((url) => cache.delete(url)));
}

let completing: Promise<unknown> | undefined;

/**
 * Downloads the optional content, this version of whatever was once needed on demand, and any other file of this version
 * that was lost. If that fails, the next page tries again.
 */
export async function downloadRemainingFiles(event: ExtendableEvent): Promise<void> {
  completing ??= Promise.allSettled([
    downloadMissing(precache, event),
    downloadMissing(optional, event, isNeededHere),
    keptOnDemand().then((kept) =>
      downloadMissing(onDemand, event, (url) =>
        kept.some((old) => getOnDemandFileName(old) === getOnDemandFileName(url)),
      ),
    ),
  ]);
  await completing;
  completing = undefined;
}

/** Whether this device has every file that offline use needs. The files that come on demand do not count. */
export async function hasAllFiles(): Promise<boolean> {
  const missing = await Promise.all([missingFiles(precache), missingFiles(optional, isNeededHere)]);
  return missing.flat().length === 0;
}

const isNeededHere = (url: string): boolean => !isFallbackScript(url) || needsFallbacks;

async function missingFiles(
  controller: PrecacheController,
  isWanted = (_url: string) => true,
): Promise<readonly (readonly [url: string, cacheKey: string])[]> {
  const cache = await caches.open(controller.strategy.cacheName);
  const storedKeys = new Set((await cache.keys()).map(({ url }) => url));
  return [...controller.getURLsToCacheKeys()].filter(([url, cacheKey]) => !storedKeys.has(cacheKey) && isWanted(url));
}

async function downloadMissing(
  controller: PrecacheController,
  event: ExtendableEvent,
  isWanted?: (url: string) => boolean,
): Promise<void> {
  for (const [url, cacheKey] of await missingFiles(controller, isWanted)) {
    if (areDownloadsStopped()) return;
    const integrity = controller.getIntegrityForCacheKey(cacheKey);
    const [response] = await Promise.all(
      controller.strategy.handleAll({ event, request: new Request(url), params: { cacheKey, integrity } }),
    );
    // After the install, Workbox stores only files that have a hash. A page has none, but `ofThisVersion` has checked it.
    if (!integrity && response.ok) await (await caches.open(controller.strategy.cacheName)).put(cacheKey, response);
  }
}

/** A page may wait for a large file on a slow network. Chromium ends any event after this time. */
const PAGE_REQUEST_MS = 5 * 60_000;

/** Answers from the device, or from the network if the file is not there or the cache cannot be read. */
export async function serveCachedFile(url: string, event: FetchEvent): Promise<Response> {
  const response = await keptOrFetched(url, event);
  // The host has lost a file of this version, so it probably has a newer one, which the learner should be offered now.
  if (!response.ok && cacheOf(url).getCacheKeyForURL(url) !== undefined) self.registration.update().catch(() => {});
  return response;
}

async function keptOrFetched(url: string, event: FetchEvent): Promise<Response> {
  const { request } = event;
  const { cacheName } = cacheOf(url).strategy;
  // An older version may still run in another tab. It asks for files that are no longer listed, but still in the cache.
  const key = cacheOf(url).getCacheKeyForURL(url) ?? url;
  const kept = await caches.match(key, { cacheName }).catch(() => undefined);
  if (kept) return kept;
  const fromNetwork = (): Promise<Response> => fetch(makeAbortable(request, PAGE_REQUEST_MS));
  if (onDemand.getCacheKeyForURL(url) === undefined) return fromNetwork();
  const params = { cacheKey: key, integrity: onDemand.getIntegrityForCacheKey(key) };
  return onDemand.strategy.handle({ event, request: new Request(url), params }).catch(fromNetwork);
}

export const isPrecached = (url: string): boolean => precache.getCacheKeyForURL(url) !== undefined;

/** Nothing may be downloaded under this lock, because the install of a newer version waits for it. */
const withTidyLock = (work: () => Promise<void> | void): Promise<void> =>
  navigator.locks.request(`quorum-tidy ${self.registration.scope}`, work);

/**
 * The service worker's entry point. It caches the whole app on the device, and knows nothing about screens or the
 * learner's progress.
 */
import { countRequest, prepareHandover } from './handover.ts';
import {
  completeWaitingVersion,
  downloadRemainingFiles,
  installFiles,
  isPrecached,
  listMissingUrls,
  serveCachedFile,
  deleteOutdatedFiles,
} from './file-cache.ts';
import { referencesThisVersion } from './page-version.ts';
import { handleReceivedFileRequest } from './received-file.ts';
import { recordDatabaseName, refuseRollback } from './rollback.ts';
import { unregisterIfPortIsTaken } from './shared-port.ts';

declare const self: ServiceWorkerGlobalScope & {
  /** The names of all files and folders at the top level of the site, which the build fills in. */
  readonly __SITE_NAMES: readonly string[];
};

const topLevelNames = new Set(['', ...self.__SITE_NAMES]);

self.addEventListener('install', (event) => {
  event.waitUntil(refuseRollback().then(() => installFiles(event)));
});

// Take control immediately on a first visit, so that the page works offline without a reload. This makes no difference
// after an update, because the new worker inherits the open pages from the old one.
self.addEventListener('activate', (event) => {
  event.waitUntil(self.clients.claim());
});

// The sender may be running an older or newer version, so a message's meaning must never change.
self.addEventListener('message', (event: ExtendableMessageEvent) => {
  const { type, startScript, database } = event.data ?? {};
  const reply = (result: boolean | readonly string[]): void => event.ports[0]?.postMessage(result);
  if (type === 'PREPARE_HANDOVER') event.waitUntil(prepareHandover().then(() => reply(true)));
  if (type === 'SKIP_WAITING') void self.skipWaiting();
  if (type === 'HAS_ALL_FILES') {
    event.waitUntil(
      listMissingUrls().then(
        (urls) => reply(urls.length === 0),
        () => reply(false),
      ),
    );
  }
  // The reply lists the files that are still missing, unless the cache can't be read.
  if (type === 'COMPLETE_FILES') {
    event.waitUntil(
      downloadRemainingFiles(event)
        .then(listMissingUrls)
        .then(reply, () => reply(true)),
    );
  }
  // A page reports that it's running. The reply says whether its version is the same as this worker's.
  if (type === 'PAGE_RUNS') {
    const isThisVersion = referencesThisVersion(String(startScript));
    reply(isThisVersion);
    // Service workers usually delete old versions' files on activation. We wait until the only open page is running
    // this version, because a page from an older version still needs its chunks.
    if (isThisVersion) {
      event.waitUntil(recordDatabaseName(String(database)));
      event.waitUntil(deleteOutdatedFiles(event, () => isOnlyPage(event.source)));
      event.waitUntil(downloadRemainingFiles(event).then(completeWaitingVersion));
    }
  }
});

async function isOnlyPage(page: ExtendableMessageEvent['source']): Promise<boolean> {
  const pages = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  return pages.every(({ id }) => page instanceof Client && id === page.id);
}

self.addEventListener('fetch', (event) => {
  countRequest();
  const { request } = event;
  if (request.mode === 'navigate') event.waitUntil(unregisterIfPortIsTaken());
  const response = request.method === 'GET' ? handleGetRequest(event) : handleReceivedFileRequest(request);
  if (response !== undefined) event.respondWith(response);
});

/** Returns `undefined` if the browser should handle the request itself. */
function handleGetRequest(event: FetchEvent): Promise<Response> | undefined {
  const { request } = event;
  const url = new URL(request.url);
  const isNavigation = request.mode === 'navigate';
  const fileUrl = isNavigation ? resolvePageUrl(url) : url.href;
  if (fileUrl === undefined) return undefined;
  if (isQuorumUrl(url)) return serveCachedFile(fileUrl, event);
  // The URL is outside Quorum. Only the host knows whether a navigation leads to another project or is mistyped, so try
  // the network first, and use the app shell if that fails.
  return isNavigation ? fetch(request).catch(() => serveCachedFile(fileUrl, event)) : undefined;
}

/**
 * Whether a URL belongs to Quorum. If Quorum is deployed at the root of a host, any other top-level folders belong to
 * other projects.
 */
function isQuorumUrl({ href, pathname }: URL): boolean {
  const { scope } = self.registration;
  const isAtRoot = new URL(scope).pathname === '/';
  return href.startsWith(scope) && (!isAtRoot || topLevelNames.has(pathname.split('/')[1] ?? ''));
}

/**
 * Returns the URL of the cached page for a navigation, with or without a trailing slash. A page that isn't cached gets
 * the app shell, which can render every page. Returns `undefined` for a file that isn't HTML.
 */
function resolvePageUrl({ origin, pathname }: URL): string | undefined {
  // Matches the extension of a file such as an icon or the licence. A module's name can contain a dot too, but only
  // before a digit.
  if (/\.(?!html$)[a-z]\w*$/i.test(pathname)) return undefined;
  const pageUrl = `${origin}${pathname.replace(/\/?(index\.html)?$/, '/')}index.html`;
  return isPrecached(pageUrl) ? pageUrl : `${self.registration.scope}shell.html`;
}

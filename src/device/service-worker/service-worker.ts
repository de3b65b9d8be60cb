/**
 * Keeps the whole app on the device. It is only responsible for caching, and knows nothing about screens or about what
 * a learner has done.
 */
import { countRequest, prepareHandover, takeOver } from './handover.ts';
import {
  downloadRemainingFiles,
  hasAllFiles,
  installFiles,
  isPrecached,
  serveCachedFile,
  deleteOutdatedFiles,
} from './file-cache.ts';
import { referencesThisVersion } from './page-version.ts';
import { handleReceivedFileRequest } from './received-file.ts';

declare const self: ServiceWorkerGlobalScope & {
  /** The names of all files and folders at the top level of the site, which the build fills in. */
  readonly __SITE_NAMES: readonly string[];
};

const ownNames = new Set(['', ...self.__SITE_NAMES]);

self.addEventListener('install', (event) => {
  event.waitUntil(installFiles(event));
});

// Take control of a first visit at once, so that it can continue offline without a reload. After an update this changes
// nothing, because the pages that are open already had a worker, which the new one has replaced.
self.addEventListener('activate', (event) => {
  event.waitUntil(self.clients.claim());
});

// The sender may run an older or a newer version, so a message must never change its meaning. The pages of 1.0.0c also
// send PAGE_STARTED and PAGE_IDLE, which are ignored because they do not say which version the page runs.
self.addEventListener('message', (event: ExtendableMessageEvent) => {
  const { type, isPrepared, startScript } = event.data ?? {};
  const reply = (answer: boolean): void => event.ports[0]?.postMessage(answer);
  if (type === 'PREPARE_HANDOVER') event.waitUntil(prepareHandover().then(() => reply(true)));
  if (type === 'SKIP_WAITING') void takeOver(isPrepared === true);
  if (type === 'HAS_ALL_FILES') event.waitUntil(hasAllFiles().then(reply, () => reply(false)));
  if (type === 'COMPLETE_FILES') event.waitUntil(downloadRemainingFiles(event).then(() => reply(true)));
  if (type === 'PAGE_RUNS') {
    const isThisVersion = referencesThisVersion(String(startScript));
    reply(isThisVersion);
    // Service workers usually delete the files of older versions when they are activated. This one waits until a page
    // of its own version is the only one, because a page of an older version still needs its chunks.
    if (isThisVersion) {
      event.waitUntil(deleteOutdatedFiles(event, () => isOnlyPage(event.source)));
      event.waitUntil(downloadRemainingFiles(event));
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
  const answer = request.method === 'GET' ? answerFromDevice(event) : handleReceivedFileRequest(request);
  if (answer !== undefined) event.respondWith(answer);
});

function answerFromDevice(event: FetchEvent): Promise<Response> | undefined {
  const { request } = event;
  const url = new URL(request.url);
  const isPage = request.mode === 'navigate';
  const file = isPage ? pageFor(url) : url.href;
  if (file === undefined) return undefined;
  if (isOurs(url)) return serveCachedFile(file, event);
  // Only the host knows whether this is another project or a mistyped address, so the request goes there unchanged.
  return isPage ? fetch(request).catch(() => serveCachedFile(file, event)) : undefined;
}

/**
 * Whether an address belongs to Quorum. If Quorum is at the root of a host, the other folders there belong to other
 * projects.
 */
function isOurs({ href, pathname }: URL): boolean {
  const { scope } = self.registration;
  const isAtRoot = new URL(scope).pathname === '/';
  return href.startsWith(scope) && (!isAtRoot || ownNames.has(pathname.split('/')[1] ?? ''));
}

/**
 * The cached page for an address, with or without its trailing slash. Every other address gets the shell, which can
 * render any page.
 */
function pageFor({ origin, pathname }: URL): string | undefined {
  // The learner has opened a file, such as an icon or the licence, and not a page. The name of a module can have a dot
  // too, but only before a digit.
  if (/\.(?!html$)[a-z]\w*$/i.test(pathname)) return undefined;
  const page = `${origin}${pathname.replace(/\/?(index\.html)?$/, '/')}index.html`;
  return isPrecached(page) ? page : `${self.registration.scope}shell.html`;
}

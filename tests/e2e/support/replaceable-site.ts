/** Serves a site whose version can be replaced while pages are open, and checks which version a page is running. */
import { once } from 'node:events';
import { createServer, get, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, type Locator, type Page } from '@playwright/test';
import { serve, type ServedSite } from '#build/hosting/serve.mjs';
import { readStartScriptUrl, type SiteBuild } from './builds.ts';
import { releaseServiceWorker } from './hold-service-worker.ts';

/**
 * The point at which a response stalls: before anything is sent, or after the headers and the first byte of the body.
 */
type StallPoint = 'beforeHeaders' | 'inBody';

export interface ReplaceableSite {
  readonly url: string;
  /** Replaces the site with another build, at the same URL. */
  readonly replace: (build: SiteBuild) => Promise<void>;
  /** From now on, responses for matching paths never finish, as if the connection had hung. */
  readonly stall: (paths: RegExp, stallPoint?: StallPoint) => void;
  /** Returns the paths of the stalled requests that the browser is still waiting for. */
  readonly listStalledPaths: () => readonly string[];
  /** Drops the stalled connections, and responds normally to all further requests. */
  readonly recover: () => void;
  readonly close: () => Promise<void>;
}

/**
 * Each build gets its own server, and the browser talks to a proxy in front of them. Without `noStore`, the browser's
 * HTTP cache can serve the old version's files and hide that they've been deleted.
 */
export async function serveReplaceable(build: SiteBuild, { noStore = true } = {}): Promise<ReplaceableSite> {
  const serveBuild = (nextBuild: SiteBuild): Promise<ServedSite> =>
    serve({ root: nextBuild.outDir, base: nextBuild.base, noStore });
  let site = await serveBuild(build);
  let stallRules: readonly { readonly paths: RegExp; readonly where: StallPoint }[] = [];
  const stalledPaths = new Map<ServerResponse, string>();
  const proxy = createServer(({ url = '/' }, response) => {
    const stallPoint = stallRules.findLast(({ paths }) => paths.test(url))?.where;
    if (stallPoint !== undefined) stalledPaths.set(response, url);
    response.on('close', () => stalledPaths.delete(response));
    if (stallPoint !== 'beforeHeaders') forwardRequest(new URL(url, site.url), response, stallPoint);
  });
  await once(proxy.listen(0, 'localhost'), 'listening');
  return {
    url: `http://localhost:${(proxy.address() as AddressInfo).port}${build.base}`,
    replace: async (nextBuild) => {
      const previousSite = site;
      site = await serveBuild(nextBuild);
      await previousSite.close();
    },
    stall: (paths, stallPoint = 'beforeHeaders') => {
      stallRules = [...stallRules, { paths, where: stallPoint }];
    },
    listStalledPaths: () => [...stalledPaths.values()],
    recover: () => {
      stallRules = [];
      for (const response of stalledPaths.keys()) response.destroy();
    },
    close: async () => {
      proxy.close();
      proxy.closeAllConnections();
      await site.close();
    },
  };
}

function forwardRequest(url: URL, response: ServerResponse, stallPoint: StallPoint | undefined): void {
  get(url, (upstream) => {
    response.writeHead(upstream.statusCode ?? 500, upstream.headers);
    upstream.on('error', () => response.destroy());
    if (stallPoint === undefined) upstream.pipe(response);
    else upstream.once('data', (bytes: Buffer) => response.write(bytes.subarray(0, 1)));
  }).on('error', () => response.destroy());
}

export const updatePrompt = (page: Page): Locator => page.getByRole('button', { name: 'Update now', exact: true });

/** The `<link>` to the script that started the page. Its URL is different in every version. */
export const runningScript = (page: Page): Locator => page.locator('link[data-late]').first();

export const expectRunningBuild = (page: Page, build: SiteBuild): Promise<void> =>
  expect(runningScript(page)).toHaveAttribute('href', readStartScriptUrl(build));

/** Checks for a new version, as a browser does on each navigation. Returns whether a new version has been installed. */
export async function checkForNewVersion(page: Page): Promise<boolean> {
  await releaseServiceWorker(page);
  return page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    // The browser merges this call with its own check if that's running, and that check may be of the previous site.
    await registration.update().catch(() => {});
    if (registration.installing === null) await registration.update();
    const worker = registration.installing;
    if (worker === null) return registration.waiting !== null;
    // If a file can't be cached, the install fails and the worker becomes redundant.
    return new Promise<boolean>((resolve) => {
      worker.addEventListener('statechange', () => resolve(worker.state === 'installed'));
    });
  });
}

/** Whether a new version is installed but hasn't taken over yet. */
export const hasWaitingWorker = (page: Page): Promise<boolean> =>
  page.evaluate(async () => (await navigator.serviceWorker.ready).waiting !== null);

/** Leaves the app, which lets a waiting version take over. */
export async function closeAppUntilUpdated(page: Page): Promise<void> {
  const [newWorker] = page.context().serviceWorkers().slice(-1);
  await page.goto('about:blank');
  await expect.poll(() => newWorker?.evaluate('registration.waiting === null')).toBe(true);
}

/** Returns the paths of all the files that the service worker has cached. */
export function listCachedFiles(page: Page): Promise<readonly string[]> {
  return page.evaluate(async () => {
    const openCaches = await Promise.all((await caches.keys()).map((name) => caches.open(name)));
    const requests = await Promise.all(openCaches.map((cache) => cache.keys()));
    return requests.flat().map(({ url }) => new URL(url).pathname);
  });
}

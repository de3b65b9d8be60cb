/** Serves a site whose version can be replaced while pages are open, and tells which version a page runs. */
import { once } from 'node:events';
import { createServer, get, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, type Locator, type Page } from '@playwright/test';
import { serve, type ServedSite } from '#build/serve.mjs';
import { readStartScriptUrl, type SiteBuild } from './builds.ts';
import { releaseServiceWorker } from './hold-service-worker.ts';

/** Where an answer stops: before anything is sent, or after its headers and its first byte. */
type Stall = 'beforeHeaders' | 'inBody';

export interface ReplaceableSite {
  readonly url: string;
  /** Replaces the site by another build, at the same address. */
  readonly replace: (build: SiteBuild) => Promise<void>;
  /** From now on, the answers for matching paths never end, as on a connection that has gone silent. */
  readonly stall: (paths: RegExp, where?: Stall) => void;
  /** The paths of the stalled requests that the browser still waits for. */
  readonly stalled: () => readonly string[];
  /** Breaks the stalled connections, and answers all further requests. */
  readonly recover: () => void;
  readonly close: () => Promise<void>;
}

/** Each build has a server of its own, and the browser talks to a proxy in front of them. */
export async function serveReplaceable(build: SiteBuild): Promise<ReplaceableSite> {
  const start = (next: SiteBuild): Promise<ServedSite> =>
    // Without `no-store`, the browser's own cache could hand out the old version's files and hide that they are gone.
    serve({ root: next.outDir, base: next.base, noStore: true });
  let site = await start(build);
  let rules: readonly { readonly paths: RegExp; readonly where: Stall }[] = [];
  const stalled = new Map<ServerResponse, string>();
  const proxy = createServer(({ url = '/' }, response) => {
    const where = rules.findLast(({ paths }) => paths.test(url))?.where;
    if (where !== undefined) stalled.set(response, url);
    response.on('close', () => stalled.delete(response));
    if (where !== 'beforeHeaders') forward(new URL(url, site.url), response, where);
  });
  await once(proxy.listen(0, 'localhost'), 'listening');
  return {
    url: `http://localhost:${(proxy.address() as AddressInfo).port}${build.base}`,
    replace: async (next) => {
      const old = site;
      site = await start(next);
      await old.close();
    },
    stall: (paths, where = 'beforeHeaders') => {
      rules = [...rules, { paths, where }];
    },
    stalled: () => [...stalled.values()],
    recover: () => {
      rules = [];
      for (const response of stalled.keys()) response.destroy();
    },
    close: async () => {
      proxy.close();
      proxy.closeAllConnections();
      await site.close();
    },
  };
}

function forward(url: URL, response: ServerResponse, stall: Stall | undefined): void {
  get(url, (answer) => {
    response.writeHead(answer.statusCode ?? 500, answer.headers);
    answer.on('error', () => response.destroy());
    if (stall === undefined) answer.pipe(response);
    else answer.once('data', (bytes: Buffer) => response.write(bytes.subarray(0, 1)));
  }).on('error', () => response.destroy());
}

/** The second name is that of 3c1a735d. */
export const updatePrompt = (page: Page): Locator =>
  page.getByRole('button', { name: /^(Update now|New version: reload)$/ });

/** The link to the script that started the page. Its address is different in every version. */
export const runningScript = (page: Page): Locator => page.locator('link[data-late]').first();

export const expectRunningBuild = (page: Page, build: SiteBuild): Promise<void> =>
  expect(runningScript(page)).toHaveAttribute('href', readStartScriptUrl(build));

/** Looks for a new version, as a browser does at each navigation. Returns whether a new version is installed. */
export async function checkForNewVersion(page: Page): Promise<boolean> {
  await releaseServiceWorker(page);
  return page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
    const worker = registration.installing;
    if (worker === null) return registration.waiting !== null;
    // If a file cannot be installed, the worker becomes redundant.
    return new Promise<boolean>((resolve) => {
      worker.addEventListener('statechange', () => resolve(worker.state === 'installed'));
    });
  });
}

/** Whether a new version is installed but has not taken over yet. */
export const hasWaitingWorker = (page: Page): Promise<boolean> =>
  page.evaluate(async () => (await navigator.serviceWorker.ready).waiting !== null);

/** The paths of all files that the service worker has stored. */
export function listCachedFiles(page: Page): Promise<readonly string[]> {
  return page.evaluate(async () => {
    const caches_ = await Promise.all((await caches.keys()).map((name) => caches.open(name)));
    const requests = await Promise.all(caches_.map((cache) => cache.keys()));
    return requests.flat().map(({ url }) => new URL(url).pathname);
  });
}

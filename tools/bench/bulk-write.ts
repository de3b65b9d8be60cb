/** Compares work that writes many records with what the browser needs to write the same records and do nothing else. */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { assert } from '#base/assert.ts';
import { type BenchContext, getBenchLaunchOptions, withServedFolder, repeatSequentially } from './bench-run.ts';
import type { BenchResult } from './measure.ts';
import { measureCpuMs } from './cpu-time.ts';
import { phonePageOptions, CPU_SLOWDOWN_FACTOR } from './throttle.ts';
import { buildComparisonRows } from './turns.ts';

const BARE = 'bare writing';

/** `work` fills the empty database `quorum`, and resolves with the processor time of the part that counts. */
export async function measureBulkWrite(
  { folder, effort }: BenchContext,
  site: string,
  what: string,
  work: (page: Page, url: string) => Promise<number>,
): Promise<readonly BenchResult[]> {
  const turns = await withServedFolder(site, (url) =>
    repeatSequentially(effort.runs, async () => {
      // A private window would keep the databases in memory, and a service worker would download files meanwhile.
      const options = { ...(await getBenchLaunchOptions()), ...phonePageOptions, serviceWorkers: 'block' } as const;
      const context = await chromium.launchPersistentContext(mkdtempSync(join(folder, 'bulk-')), options);
      try {
        const page = context.pages()[0] ?? (await context.newPage());
        page.setDefaultTimeout(240_000);
        const appMs = await work(page, url);
        // The app must not do its chores while the bare writing is timed.
        await page.goto(`${url}version.json`);
        const bare = await page.evaluateHandle(prepareBareWriting);
        assert(await bare.evaluate(({ records }) => records > 0), 'the work has written something');
        return { appMs, bareMs: await measureCpuMs(page, () => bare.evaluate(({ write }) => write())) };
      } finally {
        await context.close();
      }
    }),
  );
  const series = [
    { name: what, results: turns.map(({ appMs }) => appMs) },
    { name: BARE, results: turns.map(({ bareMs }) => bareMs) },
  ];
  return buildComparisonRows(`${what}, processor time × 4`, series, (ms) => CPU_SLOWDOWN_FACTOR * ms, { [BARE]: 1.5 });
}

/** Runs in the page. Reads the app's records, and creates an empty database with the same stores and indexes. */
async function prepareBareWriting(): Promise<{ records: number; write: () => Promise<unknown> }> {
  const resultOf = <Value>(request: IDBRequest<Value>): Promise<Value> =>
    new Promise((resolve, reject) => {
      request.addEventListener('success', () => resolve(request.result));
      request.addEventListener('error', () => reject(request.error));
    });
  const names = ['log', 'rows'];
  const reading = (await resultOf(indexedDB.open('quorum'))).transaction(names);
  const stores = names.map((name) => reading.objectStore(name));
  const indexes = stores.map((store) => Array.from(store.indexNames, (name) => store.index(name)));
  const records = await Promise.all(stores.map((store) => resultOf(store.getAll())));
  const opening = indexedDB.open('bare');
  opening.addEventListener('upgradeneeded', () => {
    for (const [at, store] of stores.entries()) {
      const copy = opening.result.createObjectStore(store.name, { keyPath: store.keyPath });
      for (const { name, keyPath, multiEntry } of indexes[at] ?? []) copy.createIndex(name, keyPath, { multiEntry });
    }
  });
  const bare = await resultOf(opening);
  const write = (): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const writing = bare.transaction(names, 'readwrite', { durability: 'strict' });
      for (const [at, name] of names.entries()) {
        const store = writing.objectStore(name);
        for (const record of records[at] ?? []) store.put(record);
      }
      writing.addEventListener('complete', resolve);
      writing.addEventListener('abort', () => reject(writing.error));
    });
  return { records: records.flat().length, write };
}

/**
 * Compares an operation that writes many records with a baseline: the time that the browser needs just to write the
 * same records.
 */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { assert } from '#base/assert.ts';
import { type BenchContext, getBenchLaunchOptions, withServedFolder, repeatSequentially } from './bench-run.ts';
import type { BenchResult } from './measure.ts';
import { measureCpuMs } from './cpu-time.ts';
import { phonePageOptions, CPU_SLOWDOWN_FACTOR } from './throttle.ts';
import { buildComparisonRows } from './turns.ts';

const BASELINE_NAME = 'bare writing';

/**
 * Runs `work` and then the baseline in a new browser profile for each run, and returns rows that compare their CPU
 * times. `work` must fill the empty `quorum` database, and resolve with the CPU time in ms of the part that's being
 * measured.
 */
export async function measureBulkWrite(
  { tempFolder, effort }: BenchContext,
  siteFolder: string,
  what: string,
  work: (page: Page, url: string) => Promise<number>,
): Promise<readonly BenchResult[]> {
  const turns = await withServedFolder(siteFolder, (url) =>
    repeatSequentially(effort.runs, async () => {
      // An incognito context would keep the databases in memory, and a service worker would download files during the
      // measurement.
      const options = { ...(await getBenchLaunchOptions()), ...phonePageOptions, serviceWorkers: 'block' } as const;
      const context = await chromium.launchPersistentContext(mkdtempSync(join(tempFolder, 'bulk-')), options);
      try {
        const page = context.pages()[0] ?? (await context.newPage());
        page.setDefaultTimeout(240_000);
        const appMs = await work(page, url);
        // Leave the app, so that its background work doesn't run while the baseline is timed.
        await page.goto(`${url}version.json`);
        const baseline = await page.evaluateHandle(prepareBaselineWrite);
        assert(await baseline.evaluate(({ records }) => records > 0), 'the work has written something');
        return { appMs, bareMs: await measureCpuMs(page, () => baseline.evaluate(({ write }) => write())) };
      } finally {
        await context.close();
      }
    }),
  );
  const series = [
    { name: what, results: turns.map(({ appMs }) => appMs) },
    { name: BASELINE_NAME, results: turns.map(({ bareMs }) => bareMs) },
  ];
  // The goal is to take at most 1.5 times as long as the baseline.
  return buildComparisonRows(`${what}, processor time × 4`, series, (ms) => CPU_SLOWDOWN_FACTOR * ms, {
    [BASELINE_NAME]: 1.5,
  });
}

/**
 * Runs in the page. Reads the app's records, and creates an empty database with the same stores and indexes. Returns
 * the number of records, and a function that writes them to that database.
 */
async function prepareBaselineWrite(): Promise<{ records: number; write: () => Promise<unknown> }> {
  const awaitRequest = <Value>(request: IDBRequest<Value>): Promise<Value> =>
    new Promise((resolve, reject) => {
      request.addEventListener('success', () => resolve(request.result));
      request.addEventListener('error', () => reject(request.error));
    });
  const storeNames = ['log', 'rows'];
  const readTransaction = (await awaitRequest(indexedDB.open('quorum'))).transaction(storeNames);
  const stores = storeNames.map((name) => readTransaction.objectStore(name));
  const indexes = stores.map((store) => Array.from(store.indexNames, (name) => store.index(name)));
  const records = await Promise.all(stores.map((store) => awaitRequest(store.getAll())));
  const openRequest = indexedDB.open('bare');
  openRequest.addEventListener('upgradeneeded', () => {
    for (const [storeIndex, store] of stores.entries()) {
      const newStore = openRequest.result.createObjectStore(store.name, { keyPath: store.keyPath });
      for (const { name, keyPath, multiEntry } of indexes[storeIndex] ?? []) {
        newStore.createIndex(name, keyPath, { multiEntry });
      }
    }
  });
  const baselineDatabase = await awaitRequest(openRequest);
  const write = (): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const writeTransaction = baselineDatabase.transaction(storeNames, 'readwrite', { durability: 'strict' });
      for (const [storeIndex, name] of storeNames.entries()) {
        const store = writeTransaction.objectStore(name);
        for (const record of records[storeIndex] ?? []) store.put(record);
      }
      writeTransaction.addEventListener('complete', resolve);
      writeTransaction.addEventListener('abort', () => reject(writeTransaction.error));
    });
  return { records: records.flat().length, write };
}

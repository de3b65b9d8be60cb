/**
 * Times operations on many records as CPU time. The operation that fills the database is compared with a baseline: the
 * time that the browser needs just to write the same records.
 */
import type { Page } from '@playwright/test';
import { assert } from '#base/assert.ts';
import { type BenchContext, withServedFolder } from './bench-run.ts';
import { measurePhoneCpuMs } from './cpu-time.ts';
import type { BenchResult } from './measure.ts';
import { createProfile, withProfilePage } from './profiles.ts';
import { buildComparisonRows, buildLabelledRows, type LabelledTimes, measureInTurns } from './turns.ts';
import { prepareBenchSites } from './versions.ts';

const BASELINE_NAME = 'bare writing';
const MAX_TURNS = 7;

export interface BulkOperations {
  /** Names the input, such as "1,000 cards". */
  readonly input: string;
  /** Names the operation that fills the database. */
  readonly write: string;
  /** The highest acceptable ratio of that operation to the baseline. */
  readonly goal: number;
  /** Starts with an empty app. */
  readonly run: (page: Page, url: string) => Promise<{ readonly writeMs: number; readonly others: LabelledTimes }>;
}

/** Runs the operations on each version in turns. */
export async function measureBulkOperations(
  bench: BenchContext,
  { input, write, goal, run }: BulkOperations,
): Promise<readonly BenchResult[]> {
  const series = await measureInTurns(prepareBenchSites(bench), Math.min(bench.effort.turns, MAX_TURNS), ({ root }) =>
    withServedFolder(root, (url) =>
      withEmptyApp(bench, async (page) => ({ ...(await run(page, url)), bareMs: await timeBaseline(page, url) })),
    ),
  );
  const baseline = {
    name: BASELINE_NAME,
    results: series[0]?.results.map(({ bareMs }) => ({ writeMs: bareMs })) ?? [],
  };
  const otherSeries = series.map(({ name, results }) => ({ name, results: results.map(({ others }) => others) }));
  return [
    ...buildComparisonRows(`${input}: ${write}`, [...series, baseline], ({ writeMs }) => writeMs, {
      [BASELINE_NAME]: goal,
    }),
    ...buildLabelledRows(input, otherSeries),
  ];
}

/** The service worker is blocked, because it would download files during the measurement. */
export const withEmptyApp = <Value>(bench: BenchContext, use: (page: Page) => Promise<Value>): Promise<Value> =>
  withProfilePage(createProfile(bench), use, { serviceWorkers: 'block' });

/**
 * Measures the CPU time from calling `act` until the text appears. It polls from inside the page, because waiting with
 * a Playwright locator would add a lot of CPU time.
 */
export const measureUntilText = (page: Page, expectedText: string, act: () => Promise<void>): Promise<number> =>
  measurePhoneCpuMs(page, async () => {
    await act();
    await page.waitForFunction((text) => document.querySelector('main')?.textContent.includes(text), expectedText, {
      polling: 20,
    });
  });

/** Taps the buttons with these labels in turn, and measures the CPU time until the file has been saved. */
export const measureDownload = (page: Page, labels: readonly string[]): Promise<number> =>
  measurePhoneCpuMs(page, async () => {
    const downloadPromise = page.waitForEvent('download');
    await page.evaluate(async (names) => {
      for (const name of names) (await stopwatch.until(() => stopwatch.findEnabledButton(name))).click();
    }, labels);
    await (await downloadPromise).path();
  });

export const chooseFile = (page: Page, name: string, buffer: Buffer): Promise<void> =>
  page.locator('[type=file]').setInputFiles({ name, mimeType: '', buffer });

async function timeBaseline(page: Page, url: string): Promise<number> {
  // Leave the app, so that its background work doesn't run while the baseline is timed.
  await page.goto(`${url}version.json`);
  const baseline = await page.evaluateHandle(prepareBaselineWrite);
  assert(await baseline.evaluate(({ records }) => records > 0), 'the operation has written something');
  return measurePhoneCpuMs(page, () => baseline.evaluate(({ write }) => write()));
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

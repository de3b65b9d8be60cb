/** Runs the app's real sync worker on the benchmark's databases, and grades cards while it's running. */
import { assert } from '#base/assert.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { callWorker, type StartWorker } from '#device/services/call-worker.ts';
import { browserDependencies } from '#device/storage/browser-dependencies.ts';
import { createIndexedDbStore } from '#device/storage/indexeddb-store.ts';
import type { Pairing } from '#optional/sync/worker/pairing.ts';
import type { SyncTasks } from '#optional/sync/worker/sync-worker.ts';

const course = { id: 'bench', title: 'Bench', contentIds: [] };

const startSyncWorker: StartWorker<SyncTasks> = () =>
  new Worker(new URL('../../../src/optional/sync/worker/sync-worker.ts', import.meta.url), { type: 'module' });

const openStore = (name: string) => createIndexedDbStore({ ...browserDependencies, name });

/**
 * Runs one sync, and resolves with the number of events received. `device` is also the name of that device's database.
 */
export async function runSync(device: string, pairing: Pairing): Promise<number> {
  const names = {
    database: device,
    imageDatabase: `${device}-images`,
    bundleDatabase: `${device}-bundles`,
    syncDatabase: `${device}-sync`,
    channel: device,
  };
  const task = { isThorough: false, nowMs: Date.now() };
  const result = await callWorker(
    startSyncWorker,
    'runSyncTask',
    { course, pairing, task, names },
    { report: () => {} },
  );
  assert(result !== null && result.ok && 'received' in result.value, JSON.stringify(result));
  return result.value.received;
}

/** Simulates a day's study: appends each grade in a separate write, with timestamps five seconds apart. */
export async function study(device: string, grades: readonly EventBody[], startMs: number): Promise<void> {
  const store = openStore(device);
  for (const [index, grade] of grades.entries()) {
    assert((await store.append([grade], { at: startMs + index * 5000, offset: 60 })).ok, 'a grade is stored');
  }
  store.close();
}

/** Appends a grade every 50 ms for as long as a sync runs, and returns the time in ms that each write took. */
export async function gradeDuringSync(
  device: string,
  pairing: Pairing,
  grade: EventBody,
  timeMs: number,
): Promise<readonly number[]> {
  const store = openStore(device);
  // This first write opens the database, so it isn't timed.
  await store.append([grade], { at: timeMs, offset: 60 });
  const times: number[] = [];
  const state = { isSyncing: true };
  const syncPromise = runSync(device, pairing).finally(() => (state.isSyncing = false));
  while (state.isSyncing) {
    const start = performance.now();
    assert((await store.append([grade], { at: timeMs, offset: 60 })).ok, 'a grade is stored');
    times.push(performance.now() - start);
    await new Promise((resolve) => void setTimeout(resolve, 50));
  }
  await syncPromise;
  store.close();
  return times;
}

/** Runs the app's own worker for sync on databases of the bench, and grades cards meanwhile. */
import { assert } from '#base/assert.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { browserDependencies } from '#device/storage/browser-dependencies.ts';
import { createIndexedDbStore } from '#device/storage/indexeddb-store.ts';
import type { Pairing } from '#device/sync/pairing.ts';
import type { SyncReply, SyncRequest } from '#device/workers/sync-worker.ts';

const storeOf = (name: string) => createIndexedDbStore({ ...browserDependencies, name });

/** Resolves with the number of events that came in. */
export async function runSync(device: string, pairing: Pairing): Promise<number> {
  const worker = new Worker(new URL('../../../src/device/workers/sync-worker.ts', import.meta.url), { type: 'module' });
  const names = {
    database: device,
    imageDatabase: `${device}-images`,
    bundleDatabase: `${device}-bundles`,
    syncDatabase: `${device}-sync`,
    channel: device,
  };
  const done = await new Promise<Extract<SyncReply, { kind: 'done' }>>((resolve, reject) => {
    worker.addEventListener('error', reject);
    worker.addEventListener('message', ({ data }: MessageEvent<SyncReply>) => data.kind === 'done' && resolve(data));
    worker.postMessage({ pairing, task: { isThorough: false, nowMs: Date.now() }, names } satisfies SyncRequest);
  });
  worker.terminate();
  assert(done.result.ok && 'received' in done.result.value, JSON.stringify(done.result));
  return done.result.value.received;
}

/** Records each grade by itself, five seconds after the one before. */
export async function study(device: string, grades: readonly EventBody[], startMs: number): Promise<void> {
  const store = storeOf(device);
  for (const [index, grade] of grades.entries()) {
    assert((await store.append([grade], { at: startMs + index * 5000, offset: 60 })).ok, 'a grade is stored');
  }
  store.close();
}

/** Records a grade every 50 ms for as long as a sync runs, and returns the milliseconds that each has taken. */
export async function gradeDuringSync(
  device: string,
  pairing: Pairing,
  grade: EventBody,
  at: number,
): Promise<readonly number[]> {
  const store = storeOf(device);
  await store.append([grade], { at, offset: 60 });
  const times: number[] = [];
  const state = { isSyncing: true };
  const syncing = runSync(device, pairing).finally(() => (state.isSyncing = false));
  while (state.isSyncing) {
    const start = performance.now();
    assert((await store.append([grade], { at, offset: 60 })).ok, 'a grade is stored');
    times.push(performance.now() - start);
    await new Promise((resolve) => void setTimeout(resolve, 50));
  }
  await syncing;
  store.close();
  return times;
}

import { expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { createLazyProgressStore } from '#device/services/study/lazy-progress.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { createTokenCounter, unwrapError, unwrapValue } from '#tests/support/stores.ts';

const time = { at: Date.UTC(2026, 10, 22), offset: 0 };
const keptEvent: EventBody = { kind: 'conceptKept', concept: 'crossing' };
/** Waits until the callbacks of all settled promises have run. */
const flushPromises = () => new Promise((resolve) => setImmediate(resolve));

/**
 * Creates a lazy store whose loading the test controls. `finishLoad` makes the latest load succeed, `fail` makes it
 * fail, and `loads` counts the attempts.
 */
function setUpLazyStore() {
  const store = createMemoryStore(createTokenCounter());
  const pendingLoads: { resolve: (store: ProgressStore) => void; reject: (error: Error) => void }[] = [];
  const progress = createLazyProgressStore(
    () => new Promise((resolve, reject) => pendingLoads.push({ resolve, reject })),
  );
  return {
    progress,
    store,
    loads: () => pendingLoads.length,
    finishLoad: () => pendingLoads.at(-1)?.resolve(store),
    fail: () => pendingLoads.at(-1)?.reject(new Error('no such chunk')),
  };
}

test('the store is loaded on the first call, and only once for all calls', async () => {
  const { progress, loads, finishLoad } = setUpLazyStore();
  expect(loads()).toBe(0);
  const pendingCalls = Promise.all([
    unwrapValue(progress.append([keptEvent], time)),
    unwrapValue(progress.rows('card')),
  ]);
  finishLoad();
  expect((await pendingCalls)[0]).toHaveLength(1);
  expect(loads()).toBe(1);
  expect((await unwrapValue(progress.summary())).events).toBe(1);
  expect(await unwrapValue(progress.row('concept', 'crossing'))).toEqual({
    concept: 'crossing',
    isKept: true,
    added: expect.anything(),
  });
  expect(await unwrapValue(progress.events())).toHaveLength(1);
  expect(await unwrapValue(progress.rows('card'))).toEqual([]);
  expect(await unwrapValue(progress.dueCounts(1, 2))).toEqual(new Map());
  expect(await unwrapValue(progress.merge([]))).toMatchObject({ added: 0 });
  await unwrapValue(progress.deleteEverything());
  expect((await unwrapValue(progress.summary())).events).toBe(0);
});

test('a listener that subscribes before the store is loaded is notified of its changes', async () => {
  const { progress, finishLoad } = setUpLazyStore();
  const changedKinds: string[] = [];
  const unsubscribe = progress.subscribe((kinds) => changedKinds.push(...kinds));
  finishLoad();
  await progress.append([keptEvent], time);
  expect(changedKinds).toEqual(['concept']);
  unsubscribe();
  await progress.append([keptEvent], time);
  expect(changedKinds).toEqual(['concept']);
});

test('a listener that unsubscribes before the store is loaded is never notified', async () => {
  const { progress, finishLoad } = setUpLazyStore();
  const changedKinds: string[] = [];
  progress.subscribe((kinds) => changedKinds.push(...kinds))();
  finishLoad();
  await progress.append([keptEvent], time);
  await flushPromises();
  expect(changedKinds).toEqual([]);
});

test('if the store cannot be loaded, the call fails, and the next call loads it again and keeps all listeners', async () => {
  const { progress, loads, finishLoad, fail } = setUpLazyStore();
  const changedKinds: string[] = [];
  progress.subscribe((kinds) => changedKinds.push(...kinds));
  const firstCall = unwrapError(progress.append([keptEvent], time));
  fail();
  expect(await firstCall).toEqual({ kind: 'unknown', message: 'Error: no such chunk' });
  await flushPromises();
  const secondCall = unwrapValue(progress.append([keptEvent], time));
  expect(loads()).toBe(2);
  finishLoad();
  await secondCall;
  expect(changedKinds).toEqual(['concept']);
});

test('closing a store does not throw, either before it is loaded or during a load that fails', async () => {
  const { progress, fail } = setUpLazyStore();
  progress.close();
  const summary = progress.summary();
  progress.close();
  fail();
  expect((await summary).ok).toBe(false);
  await flushPromises();
});

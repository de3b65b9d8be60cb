import { expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { createLazyProgressStore } from '#device/services/study/lazy-progress.ts';
import type { ProgressStore } from '#device/services/study/progress-service.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { createTokenCounter, unwrapError, unwrapValue } from '#tests/support/stores.ts';

const time = { at: Date.UTC(2026, 10, 22), offset: 0 };
const kept: EventBody = { kind: 'conceptKept', concept: 'crossing' };
/** Waits until all settled promises have called their listeners. */
const settle = () => new Promise((resolve) => setImmediate(resolve));

/** A lazy store whose loading the test can let succeed or fail. */
function lazily() {
  const store = createMemoryStore(createTokenCounter());
  const loads: { resolve: (store: ProgressStore) => void; reject: (error: Error) => void }[] = [];
  const progress = createLazyProgressStore(() => new Promise((resolve, reject) => loads.push({ resolve, reject })));
  return {
    progress,
    store,
    loads: () => loads.length,
    come: () => loads.at(-1)?.resolve(store),
    fail: () => loads.at(-1)?.reject(new Error('no such chunk')),
  };
}

test('the store is loaded at the first call, and only once for all calls', async () => {
  const { progress, loads, come } = lazily();
  expect(loads()).toBe(0);
  const both = Promise.all([unwrapValue(progress.append([kept], time)), unwrapValue(progress.rows('card'))]);
  come();
  expect((await both)[0]).toHaveLength(1);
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

test('a listener that subscribes before the store is loaded is told of its changes', async () => {
  const { progress, come } = lazily();
  const heard: string[] = [];
  const stop = progress.subscribe((kinds) => heard.push(...kinds));
  come();
  await progress.append([kept], time);
  expect(heard).toEqual(['concept']);
  stop();
  await progress.append([kept], time);
  expect(heard).toEqual(['concept']);
});

test('a listener that unsubscribes before the store is loaded is told nothing', async () => {
  const { progress, come } = lazily();
  const heard: string[] = [];
  progress.subscribe((kinds) => heard.push(...kinds))();
  come();
  await progress.append([kept], time);
  await settle();
  expect(heard).toEqual([]);
});

test('if the store cannot be loaded, the call fails, and the next call loads it again and keeps all listeners', async () => {
  const { progress, loads, come, fail } = lazily();
  const heard: string[] = [];
  progress.subscribe((kinds) => heard.push(...kinds));
  const first = unwrapError(progress.append([kept], time));
  fail();
  expect(await first).toEqual({ kind: 'unknown', message: 'Error: no such chunk' });
  await settle();
  const second = unwrapValue(progress.append([kept], time));
  expect(loads()).toBe(2);
  come();
  await second;
  expect(heard).toEqual(['concept']);
});

test('closing a store that was never loaded does nothing', async () => {
  const { progress, fail } = lazily();
  progress.close();
  const summary = progress.summary();
  progress.close();
  fail();
  expect((await summary).ok).toBe(false);
  await settle();
});

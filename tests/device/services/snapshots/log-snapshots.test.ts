import { beforeEach, expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { createSnapshotService } from '#device/services/snapshots/log-snapshots.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { createMemorySnapshotCache } from '#tests/support/snapshot-cache.ts';
import { createTokenCounter, unwrapValue } from '#tests/support/stores.ts';

const DAY_MS = 86_400_000;
let now = { at: Date.UTC(2026, 2, 18, 8, 30), offset: 60 };
const clock = { now: () => now };
const passDays = (days: number) => {
  now = { ...now, at: now.at + days * DAY_MS };
};

const keep = (concept: string): EventBody => ({ kind: 'conceptKept', concept });

function device() {
  const progress = createMemoryStore(createTokenCounter());
  const backup = createBackupService({ progress, clock });
  const cache = createMemorySnapshotCache();
  return {
    progress,
    backup,
    cache,
    snapshots: createSnapshotService({ progress, backup, clock, openCache: async () => cache }),
  };
}

let one: ReturnType<typeof device>;
beforeEach(() => {
  one = device();
});
const append = (concept: string) => unwrapValue(one.progress.append([keep(concept)], now));

test('a copy has the text of a backup, and says when and why it was made', async () => {
  await append('lease');
  const { text } = await unwrapValue(one.backup.exportBackup());
  expect(await one.snapshots.take('restore')).toBe(true);
  const [copy, ...others] = await one.snapshots.list();
  expect(others).toEqual([]);
  expect(copy).toMatchObject({ at: now.at, reason: 'restore', device: 'token1', events: 1 });
  expect(copy && (await one.snapshots.read(copy))).toBe(text);
});

test('a copy that an earlier version kept uncompressed can still be read', async () => {
  await one.cache.put('/snapshot?at=1&reason=weekly&device=a&events=1&digest=b', new Response('plain text'));
  const [copy] = await one.snapshots.list();
  expect(copy && (await one.snapshots.read(copy))).toBe('plain text');
});

test('an empty log is not copied', async () => {
  expect(await one.snapshots.take('deletion')).toBe(true);
  expect(await one.snapshots.list()).toEqual([]);
});

test('a copy is made once a week, and only if the log has changed', async () => {
  const weekly = async () => {
    await one.snapshots.takeWeekly();
    return (await one.snapshots.list()).length;
  };
  await append('lease');
  expect(await weekly()).toBe(1);
  await append('quorum');
  passDays(6);
  expect(await weekly()).toBe(1);
  passDays(1);
  expect(await weekly()).toBe(2);
  passDays(30);
  expect(await weekly()).toBe(2);
});

test('there is no weekly copy if one was just made before an upgrade of the database', async () => {
  await append('lease');
  const summary = async () => {
    if ((await one.snapshots.list()).length === 0) await one.snapshots.take('upgrade');
    passDays(0.01);
    return one.progress.summary();
  };
  await createSnapshotService({ ...one, progress: { summary }, clock, openCache: async () => one.cache }).takeWeekly();
  expect(await one.snapshots.list()).toMatchObject([{ reason: 'upgrade' }]);
});

test('the same log is never kept twice, so that repeated attempts to restore do not push out older copies', async () => {
  await append('lease');
  await one.snapshots.take('week');
  passDays(1);
  await one.snapshots.take('restore');
  expect(await one.snapshots.list()).toMatchObject([{ at: now.at, reason: 'restore' }]);
});

test('if the device is full, the caller is told that no copy was made', async () => {
  await append('lease');
  one.cache.fill();
  expect(await one.snapshots.take('deletion')).toBe(false);
  await one.snapshots.takeWeekly();
  expect(await one.snapshots.list()).toEqual([]);
});

test('if the browser denies access to the cache, there are no copies, but nothing breaks', async () => {
  await append('lease');
  const openCache = () => Promise.reject(new DOMException('Denied', 'SecurityError'));
  const snapshots = createSnapshotService({ ...one, clock, openCache });
  expect(await snapshots.take('restore')).toBe(false);
  expect(await snapshots.list()).toEqual([]);
  await snapshots.removeAll();
});

test('all copies can be removed', async () => {
  await append('lease');
  await one.snapshots.take('restore');
  await one.snapshots.removeAll();
  expect(await one.snapshots.list()).toEqual([]);
});

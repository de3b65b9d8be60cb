import { expect, test } from 'vitest';
import { failed } from '#base/result.ts';
import { formatSyncFileName, parseSyncFileName } from '#optional/sync/worker/file-names.ts';
import type { Remote } from '#optional/sync/worker/remote.ts';
import { importSyncKey, seal } from '#optional/sync/worker/sealing.ts';
import { testConnection } from '#optional/sync/worker/test-connection.ts';
import { createMemoryRemote, type MemoryRemote } from '#tests/optional/sync/support/memory-remote.ts';
import { buildPastGrades, buildSyncKey, createSyncingDevice } from '#tests/optional/sync/support/syncing-device.ts';
import { unwrapError, unwrapValue } from '#tests/support/stores.ts';

const otherKey = await importSyncKey(buildSyncKey(2));

/** Stores a device's first log file under `otherKey`. Version 2.1.0 tested the connection with an empty one. */
async function putFirstFile(remote: MemoryRemote, text: string, device = 'old'): Promise<string> {
  const name = formatSyncFileName({ keyId: otherKey.id, device, number: 1 });
  remote.put(name, await seal(otherKey, name, text));
  return name;
}

test('a setup whose response is lost can be repeated with a new key, and leaves no log file under the first', async () => {
  const remote = createMemoryRemote();
  const { dependencies } = await createSyncingDevice(remote);
  const write: Remote['write'] = (...args) => remote.write(...args).then(() => failed({ kind: 'unreachable' }));
  await unwrapError(testConnection({ ...dependencies, key: otherKey, remote: { ...remote, write } }));
  await unwrapValue(testConnection(dependencies));
  expect([...remote.files.keys()].filter((name) => parseSyncFileName(name)?.keyId === otherKey.id)).toEqual([]);
});

test('the empty log file of an abandoned setup neither blocks the storage nor is reported or changed', async () => {
  const remote = createMemoryRemote();
  const name = await putFirstFile(remote, '');
  const abandonedFile = remote.files.get(name);
  const device = await createSyncingDevice(remote);
  await device.keepConcept('lease');
  await unwrapValue(testConnection(device.dependencies));
  expect(await unwrapValue(device.sync())).toMatchObject({ sent: 1, troubles: [] });
  expect(remote.files.get(name)).toBe(abandonedFile);
});

test.each<[string, (remote: MemoryRemote) => Promise<unknown>]>([
  ['has a single event', (remote) => putFirstFile(remote, `${JSON.stringify(buildPastGrades(1)[0])}\n`, 'other')],
  ['has synced without any events', async (remote) => (await createSyncingDevice(remote, { key: otherKey })).sync()],
  [
    'has only its course marker',
    async (remote) => {
      remote.files.clear();
      await (await createSyncingDevice(remote, { key: otherKey })).sync();
    },
  ],
  ['has a file without a known size', async (remote) => remote.put(`${otherKey.id}-other-1.bin`, new Uint8Array())],
])('storage is refused untouched if another key %s', async (_, useStorage) => {
  const remote = createMemoryRemote();
  await putFirstFile(remote, '');
  await useStorage(remote);
  const files = new Map(remote.files);
  const { dependencies } = await createSyncingDevice(remote);
  expect(await unwrapError(testConnection(dependencies))).toEqual({ kind: 'wrong-key' });
  expect(remote.files).toEqual(files);
});

/** What sync relies on in every kind of storage. It runs against the fake GitHub and the real servers. */
import { randomBytes } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { MAX_SYNC_DOWNLOAD_BYTES } from '#device/sync/sync-limits.ts';
import { openRemote } from '#device/sync/open-remote.ts';
import type { RemoteAccess } from '#device/sync/pairing.ts';
import type { Remote, RemoteFile } from '#device/sync/remote.ts';
import { importSyncKey } from '#device/sync/sealing.ts';
import { testConnection } from '#device/sync/test-connection.ts';
import { testImage } from '../images.ts';
import { unwrapError, unwrapValue } from '../stores.ts';
import { loopbackNetwork, type StorageServer } from './storage-server.ts';
import { buildPastGrades, buildSyncKey, type SyncingDevice, createSyncingDevice } from './syncing-device.ts';

const open = (access: RemoteAccess): Remote => openRemote(access, loopbackNetwork);
const deviceAt = (access: RemoteAccess): Promise<SyncingDevice> =>
  createSyncingDevice(open(access), { network: loopbackNetwork });

async function onlyFileOf(remote: Remote): Promise<RemoteFile> {
  const files = await unwrapValue(remote.list());
  expect(files).toHaveLength(1);
  return files[0] as RemoteFile;
}

export function testRemoteContract(start: () => Promise<StorageServer>): void {
  let server: StorageServer;
  beforeAll(async () => {
    server = await start();
  }, 600_000);
  afterAll(() => server?.stop());

  test('a new storage has no files', async () => {
    expect(await unwrapValue(open((await server.newStorage()).access).list())).toEqual([]);
  });

  test('a file is listed with the version that writing gave, and reads back until it is replaced', async () => {
    const remote = open((await server.newStorage()).access);
    let version: string | null = null;
    for (const content of [Uint8Array.from({ length: 256 }, (_, byte) => byte), Uint8Array.of(0, 13, 10, 255)]) {
      const written: string | null = await unwrapValue(remote.write('a.bin', content, version));
      expect(written).not.toBe(version);
      const file = await onlyFileOf(remote);
      expect(file).toEqual({ name: 'a.bin', version: written, bytes: content.length });
      expect(await unwrapValue(remote.read(file))).toEqual({ content, version: written });
      version = written;
    }
  });

  test('the largest file that sync reads comes back whole', async () => {
    const remote = open((await server.newStorage()).access);
    const content = new Uint8Array(randomBytes(MAX_SYNC_DOWNLOAD_BYTES));
    await unwrapValue(remote.write('large.bin', content, null));
    const read = await unwrapValue(remote.read(await onlyFileOf(remote)));
    expect(Buffer.compare(read.content, content)).toBe(0);
  });

  test('more than 1,000 files are all listed, but nothing outside or below the folder', async () => {
    const storage = await server.newStorage();
    const names = Array.from({ length: 1005 }, (_, index) => `${index}.bin`);
    const paths = ['README.md', 'quorum-old/a.bin', 'quorum/below/a.bin', ...names.map((name) => `quorum/${name}`)];
    await storage.put(Object.fromEntries(paths.map((path) => [path, 'x'])));
    expect((await unwrapValue(open(storage.access).list())).map(({ name }) => name).sort()).toEqual(names.sort());
  });

  test('a wrong token, a token that may only read, a missing storage and a wrong key are told apart', async () => {
    const { access, readOnly } = await server.newStorage();
    const errorAt = async (changed: RemoteAccess) =>
      (await unwrapError(testConnection((await deviceAt(changed)).parts))).kind;
    const isBucket = access.kind === 's3';
    expect(await errorAt(isBucket ? { ...access, secret: 'wrong' } : { ...access, token: 'wrong' })).toBe('bad-token');
    if (isBucket) expect(await errorAt({ ...access, accessKeyId: 'wrong' })).toBe('bad-token');
    expect(await errorAt(readOnly)).toBe('forbidden');
    const missing = isBucket ? { ...access, address: `${access.address}x` } : { ...access, repository: 'learner/none' };
    expect(await errorAt(missing)).toBe('not-found');
    const { parts } = await deviceAt(access);
    await unwrapValue(testConnection(parts));
    expect(await unwrapError(testConnection({ ...parts, key: await importSyncKey(buildSyncKey(2)) }))).toEqual({
      kind: 'wrong-key',
    });
  });

  test('a bucket is found with a folder in its address and a wrong region, and keeps to that folder', async ({
    skip,
  }) => {
    const storage = await server.newStorage();
    const { access } = storage;
    if (access.kind !== 's3') return skip();
    await storage.put({ 'apps/other.txt': 'x' });
    const locate = async (path: string) => {
      const typed = { ...access, address: access.address + path, region: 'us-east-1' };
      return (await unwrapValue(testConnection((await deviceAt(typed)).parts))).located;
    };
    expect(await locate('/apps')).toEqual({ ...access, folder: 'apps' });
    const inFolder = { ...access, folder: 'my%20apps/c%2B%2B' };
    expect(await locate('/my%20apps/c++/quorum')).toEqual(inFolder);
    const file = await onlyFileOf(open(inFolder));
    expect((await unwrapValue(open(inFolder).read(file))).content).toHaveLength(file.bytes);
    expect(await unwrapValue(open(access).list())).toEqual([]);
    expect(await locate('/quorum')).toEqual(access);
  });

  test('two devices end with the same pictures, also when these fill several bundles', async () => {
    const { access } = await server.newStorage();
    const phone = await deviceAt(access);
    const laptop = await deviceAt(access);
    const large = await Promise.all([1, 2, 3].map((seed) => testImage(seed, 1700, 1700)));
    const small = await testImage(4);
    await laptop.writeCard('large', large);
    await phone.writeCard('small', [small, ...large.slice(2)]);
    for (const device of [laptop, phone, phone, laptop, laptop]) await unwrapValue(device.sync());
    for (const device of [phone, laptop]) {
      for (const { id, bytes } of [...large, small]) {
        expect(Buffer.compare((await unwrapValue(device.parts.images.get(id)))!.bytes, bytes)).toBe(0);
      }
    }
    // On GitHub, each large picture has a bundle of its own.
    const bundles = (await unwrapValue(open(access).list())).filter(({ name }) => name.endsWith('.img'));
    expect(bundles).toHaveLength(access.kind === 'github' ? 4 : 3);
  }, 120_000);

  test('three devices that sync at the same moment end with one log, and fill an emptied storage again', async () => {
    const storage = await server.newStorage();
    const devices = await Promise.all([1, 2, 3].map(() => deviceAt(storage.access)));
    const [first] = devices as [SyncingDevice];
    await unwrapValue(first.store.merge(buildPastGrades(600)));
    await unwrapValue(first.sync());
    for (const round of [1, 2]) {
      await Promise.all(devices.map((device, index) => device.keep(`concept-${round}-${index}`)));
      // A collision may outlast the retries of one sync, and then the next sync makes up for it.
      for (const synced of await Promise.all(devices.map((device) => device.sync()))) {
        if (!synced.ok) expect(synced.error.kind).toBe('busy');
      }
    }
    for (const device of [...devices, ...devices]) await unwrapValue(device.sync());
    const log = await first.events();
    expect(log).toHaveLength(606);
    for (const device of devices) expect(await device.events()).toEqual(log);

    await storage.empty();
    expect(await unwrapValue(first.sync())).toMatchObject({ sent: 606, received: 0 });
    const newcomer = await deviceAt(storage.access);
    await unwrapValue(newcomer.sync());
    expect(await newcomer.events()).toEqual(log);
  });
}

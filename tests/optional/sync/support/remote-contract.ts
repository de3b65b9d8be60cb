/**
 * Contract tests for the behaviour that sync needs from every kind of remote. They run against the fake GitHub and the
 * real servers.
 */
import { randomBytes } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { MAX_SYNC_DOWNLOAD_BYTES } from '#optional/sync/worker/sync-limits.ts';
import { openRemote } from '#optional/sync/worker/open-remote.ts';
import type { RemoteAccess } from '#optional/sync/worker/pairing.ts';
import type { Remote, RemoteFile } from '#optional/sync/worker/remote.ts';
import { importSyncKey, seal } from '#optional/sync/worker/sealing.ts';
import { testConnection } from '#optional/sync/worker/test-connection.ts';
import { testImage } from '#tests/support/images.ts';
import { unwrapError, unwrapValue } from '#tests/support/stores.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import { loopbackNetwork, type StorageServer } from './storage-server.ts';
import { buildPastGrades, buildSyncKey, type SyncingDevice, createSyncingDevice } from './syncing-device.ts';

const openLoopbackRemote = (access: RemoteAccess): Remote => openRemote(access, loopbackNetwork);
const createDevice = (access: RemoteAccess): Promise<SyncingDevice> =>
  createSyncingDevice(openLoopbackRemote(access), { network: loopbackNetwork });

async function expectSingleFile(remote: Remote): Promise<RemoteFile> {
  const files = await unwrapValue(remote.list());
  expect(files).toHaveLength(1);
  return files[0] as RemoteFile;
}

export function testRemoteContract(startServer: () => Promise<StorageServer>): void {
  let server: StorageServer;
  beforeAll(async () => {
    server = await startServer();
  }, 600_000);
  afterAll(() => server?.stop());

  test('a new remote has no files', async () => {
    expect(await unwrapValue(openLoopbackRemote((await server.newStorage()).access).list())).toEqual([]);
  });

  test('a file is listed with the version that its write returned, and can be read back until it’s replaced', async () => {
    const remote = openLoopbackRemote((await server.newStorage()).access);
    let version: string | null = null;
    for (const content of [Uint8Array.from({ length: 256 }, (_, byte) => byte), Uint8Array.of(0, 13, 10, 255)]) {
      const newVersion: string | null = await unwrapValue(remote.write('a.bin', content, version));
      expect(newVersion).not.toBe(version);
      const file = await expectSingleFile(remote);
      expect(file).toEqual({ name: 'a.bin', version: newVersion, bytes: content.length });
      expect(await unwrapValue(remote.read(file))).toEqual({ content, version: newVersion });
      version = newVersion;
    }
  });

  test('a file of the maximum download size is read back intact', async () => {
    const remote = openLoopbackRemote((await server.newStorage()).access);
    const content = new Uint8Array(randomBytes(MAX_SYNC_DOWNLOAD_BYTES));
    await unwrapValue(remote.write('large.bin', content, null));
    const download = await unwrapValue(remote.read(await expectSingleFile(remote)));
    expect(Buffer.compare(download.content, content)).toBe(0);
  });

  test('more than 1,000 files are all listed, but none from outside the folder or from its subfolders', async ({
    skip,
  }) => {
    const storage = await server.newStorage();
    skip(chooseSweepSize(storage.access.kind === 'gitea', false), 'Gitea takes half a minute to commit these files.');
    const names = Array.from({ length: 1005 }, (_, index) => `${index}.bin`);
    // In a repository, these notes put the folder on the second page of the root's listing.
    const notes = storage.access.kind === 's3' ? ['README.md'] : names.map((name) => `note-${name}`);
    const paths = [...notes, 'quorum-old/a.bin', 'quorum/below/a.bin', ...names.map((name) => `quorum/${name}`)];
    await storage.put(Object.fromEntries(paths.map((path) => [path, 'x'])));
    expect((await unwrapValue(openLoopbackRemote(storage.access).list())).map(({ name }) => name).sort()).toEqual(
      names.sort(),
    );
  });

  test('a wrong token, a read-only token, a missing remote and a wrong key each give a different error', async () => {
    const { access, readOnly } = await server.newStorage();
    const getConnectionErrorKind = async (testedAccess: RemoteAccess) =>
      (await unwrapError(testConnection((await createDevice(testedAccess)).dependencies))).kind;
    const isBucket = access.kind === 's3';
    expect(
      await getConnectionErrorKind(isBucket ? { ...access, secret: 'wrong' } : { ...access, token: 'wrong' }),
    ).toBe('bad-token');
    if (isBucket) expect(await getConnectionErrorKind({ ...access, accessKeyId: 'wrong' })).toBe('bad-token');
    expect(await getConnectionErrorKind(readOnly)).toBe('forbidden');
    const missingAccess = isBucket
      ? { ...access, address: `${access.address}x` }
      : { ...access, repository: 'learner/none' };
    expect(await getConnectionErrorKind(missingAccess)).toBe('not-found');
    const { dependencies, sync } = await createDevice(access);
    const otherKey = await importSyncKey(buildSyncKey(2));
    // Neither an earlier test nor an abandoned setup's empty log file ties the storage to a key, but a sync does.
    await unwrapValue(testConnection({ ...dependencies, key: otherKey }));
    const abandonedName = `${otherKey.id}-old-1.bin`;
    await unwrapValue(dependencies.remote.write(abandonedName, await seal(otherKey, abandonedName, ''), null));
    await unwrapValue(testConnection(dependencies));
    await unwrapValue(sync());
    expect(await unwrapError(testConnection({ ...dependencies, key: await importSyncKey(buildSyncKey(3)) }))).toEqual({
      kind: 'wrong-key',
    });
  });

  test('a bucket is found despite a folder in its URL and a wrong region, and sync stays inside that folder', async ({
    skip,
  }) => {
    const storage = await server.newStorage();
    const { access } = storage;
    if (access.kind !== 's3') return skip();
    await storage.put({ 'apps/other.txt': 'x' });
    const locate = async (path: string) => {
      const enteredAccess = { ...access, address: access.address + path, region: 'us-east-1' };
      return (await unwrapValue(testConnection((await createDevice(enteredAccess)).dependencies))).correctedAccess;
    };
    expect(await locate('/apps')).toEqual({ ...access, folder: 'apps' });
    const folderAccess = { ...access, folder: 'my%20apps/c%2B%2B' };
    expect(await locate('/my%20apps/c++/quorum')).toEqual(folderAccess);
    const file = await expectSingleFile(openLoopbackRemote(folderAccess));
    expect((await unwrapValue(openLoopbackRemote(folderAccess).read(file))).content).toHaveLength(file.bytes);
    expect(await unwrapValue(openLoopbackRemote(access).list())).toEqual([]);
    expect(await locate('/quorum')).toEqual(access);
  });

  test('two devices end up with the same images, even when they fill several bundles', async () => {
    const { access } = await server.newStorage();
    const phone = await createDevice(access);
    const laptop = await createDevice(access);
    const largeImages = await Promise.all([1, 2, 3].map((seed) => testImage(seed, 1700, 1700)));
    const smallImage = await testImage(4);
    await laptop.writeCard('large', largeImages);
    await phone.writeCard('small', [smallImage, ...largeImages.slice(2)]);
    for (const device of [laptop, phone, phone, laptop, laptop]) await unwrapValue(device.sync());
    for (const device of [phone, laptop]) {
      for (const { id, bytes } of [...largeImages, smallImage]) {
        expect(Buffer.compare((await unwrapValue(device.dependencies.images.get(id)))!.bytes, bytes)).toBe(0);
      }
    }
    // On GitHub, each large image gets its own bundle.
    const bundles = (await unwrapValue(openLoopbackRemote(access).list())).filter(({ name }) => name.endsWith('.img'));
    expect(bundles).toHaveLength(access.kind === 'github' ? 4 : 3);
  }, 120_000);

  test('three devices that sync concurrently converge on one log, and refill a remote that has been emptied', async () => {
    const storage = await server.newStorage();
    const devices = await Promise.all([1, 2, 3].map(() => createDevice(storage.access)));
    const [firstDevice] = devices as [SyncingDevice];
    await unwrapValue(firstDevice.store.merge(buildPastGrades(600)));
    await unwrapValue(firstDevice.sync());
    for (const round of [1, 2]) {
      await Promise.all(devices.map((device, index) => device.keepConcept(`concept-${round}-${index}`)));
      // A write conflict can outlast one sync's retries. If so, the next sync catches up.
      for (const result of await Promise.all(devices.map((device) => device.sync()))) {
        if (!result.ok) expect(result.error.kind).toBe('busy');
      }
    }
    for (const device of [...devices, ...devices]) await unwrapValue(device.sync());
    const log = await firstDevice.events();
    expect(log).toHaveLength(606);
    for (const device of devices) expect(await device.events()).toEqual(log);

    await storage.empty();
    expect(await unwrapValue(firstDevice.sync())).toMatchObject({ sent: 606, received: 0 });
    const newDevice = await createDevice(storage.access);
    await unwrapValue(newDevice.sync());
    expect(await newDevice.events()).toEqual(log);
  });
}

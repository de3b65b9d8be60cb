/** Opens the files that each release's real build uploaded, together with the storage of the device that wrote them. */
import { describe, expect, test } from 'vitest';
import { decodeSyncCode } from '#optional/sync/services/sync-code.ts';
import type { CardImage } from '#device/storage/images/image-file.ts';
import { openImageStore } from '#device/storage/images/image-store.ts';
import { openKnownFiles } from '#optional/sync/worker/known-files.ts';
import { getRemoteUrl } from '#optional/sync/worker/pairing.ts';
import { REMOTE_FOLDER } from '#optional/sync/worker/remote.ts';
import { importSyncKey } from '#optional/sync/worker/sealing.ts';
import type { SyncDependencies } from '#optional/sync/worker/sync-types.ts';
import { sync } from '#optional/sync/worker/sync.ts';
import { openSyncedLog } from '#optional/sync/worker/synced-log.ts';
import { testConnection } from '#optional/sync/worker/test-connection.ts';
import { getPinnedFiles } from '#tests/support/pinned-course.ts';
import { fakeDatabaseDependencies, resetIndexedDb, unwrapValue } from '#tests/support/stores.ts';
import { createMemoryRemote } from '#tests/optional/sync/support/memory-remote.ts';
import { createSyncingDevice, MORNING_MS } from '#tests/optional/sync/support/syncing-device.ts';
import { linesOf, releasesWithSync, sample } from '#tests/released/samples.ts';
import { listDumpEvents, listDumpRecords, readStorageDump, restoreStorageDump } from '#tests/released/storage-dump.ts';

const { ids: contentIds } = getPinnedFiles().get('stored-ids') as { ids: string[] };

/** Creates an empty device that has the release's sync code, and a remote with the release's files. */
async function joinReleaseSync(release: string) {
  resetIndexedDb();
  const dump = readStorageDump(release);
  const remote = createMemoryRemote();
  for (const line of linesOf(sample(`sync-${release}.jsonl`))) {
    const { name, content } = JSON.parse(line) as { name: string; content: string };
    remote.put(name.replace(REMOTE_FOLDER, ''), new Uint8Array(Buffer.from(content, 'base64')));
  }
  const { key, access } = await unwrapValue(Promise.resolve(decodeSyncCode(dump.localStorage['quorum.sync-code']!)));
  const device = await createSyncingDevice(remote, {
    course: { id: 'distributed-systems', title: 'Distributed Systems', contentIds },
    key: await importSyncKey(key),
    address: getRemoteUrl(access),
  });
  return { dump, device };
}

describe.each(releasesWithSync)('the sync files of %s', (release) => {
  test('give a new device every event and every image', async () => {
    const { dump, device } = await joinReleaseSync(release);
    await unwrapValue(testConnection(device.dependencies));
    // The images come in the sync after the events.
    for (let i = 0; i < 2; i++) expect((await unwrapValue(device.sync())).troubles).toEqual([]);
    expect(await device.events()).toEqual(listDumpEvents(dump));
    const images = listDumpRecords<CardImage>(dump, 'images');
    expect(images).toHaveLength(release === '3c1a735d' ? 0 : 1);
    for (const image of images) expect(await unwrapValue(device.dependencies.images.get(image.id))).toEqual(image);
  });

  test('are continued by the device that wrote them, which only uploads what’s new', async () => {
    const { dump, device: otherDevice } = await joinReleaseSync(release);
    await restoreStorageDump(dump);
    await otherDevice.keepConcept('latency');
    await unwrapValue(otherDevice.sync());
    const updatedDevice: SyncDependencies = {
      ...otherDevice.dependencies,
      log: openSyncedLog({ ...fakeDatabaseDependencies(), name: 'quorum' }),
      images: openImageStore('quorum-images'),
      knownFiles: openKnownFiles('quorum-sync'),
      knownBundles: openKnownFiles('quorum-sync-bundles'),
    };
    const report = await unwrapValue(sync(updatedDevice, { isThorough: true, nowMs: MORNING_MS }));
    expect(report).toMatchObject({ sent: 0, troubles: [], stored: (await otherDevice.events()).length });
  });
});

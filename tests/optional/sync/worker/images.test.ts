import { expect, test, vi } from 'vitest';
import { failed, ok } from '#base/result.ts';
import { buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { MAX_SYNC_DOWNLOAD_BYTES } from '#optional/sync/worker/sync-limits.ts';
import type { RemoteError } from '#optional/sync/worker/remote.ts';
import { syncImages } from '#optional/sync/worker/sync-images.ts';
import { testImage } from '#tests/support/images.ts';
import { unwrapError, unwrapValue } from '#tests/support/stores.ts';
import { createMemoryRemote } from '#tests/optional/sync/support/memory-remote.ts';
import { MORNING_MS, createSyncingDevice } from '#tests/optional/sync/support/syncing-device.ts';

const [firstImage, secondImage] = await Promise.all([testImage(1), testImage(2)]);

/**
 * Sets up a laptop that has uploaded a card with an image, and a phone that has received the card but not yet the
 * image. `firstReport` is the report of the phone's first sync. `bundles` lists the remote's image files as `[name,
 * file]` pairs (the `.bin` files hold the log).
 */
async function setUpTwoDevices() {
  const remote = createMemoryRemote();
  const laptop = await createSyncingDevice(remote);
  const phone = await createSyncingDevice(remote);
  await laptop.writeCard('first', [firstImage]);
  await unwrapValue(laptop.sync());
  const firstReport = await unwrapValue(phone.sync());
  const bundles = () => [...remote.files].filter(([name]) => name.endsWith('.img'));
  return { remote, laptop, phone, firstReport, bundles };
}

test('images arrive after the log, encrypted, and only if a card refers to them', async () => {
  const { laptop, phone, firstReport, bundles } = await setUpTwoDevices();
  expect(firstReport).toMatchObject({ received: 1, images: { received: 0, hasMore: true } });
  await laptop.dependencies.images.add([secondImage]);
  await unwrapValue(laptop.sync());
  expect(await unwrapValue(phone.sync())).toMatchObject({
    images: { received: 1, sent: 0, hasMore: false },
    troubles: [],
  });
  expect(await phone.imageIds()).toEqual([firstImage.id]);
  expect(bundles()).toHaveLength(1);
  expect(Buffer.from(bundles()[0]![1].content).includes('PNG')).toBe(false);
});

test('a sync after a review does not read any bundles, images or card texts', async () => {
  const { remote, phone } = await setUpTwoDevices();
  await unwrapValue(phone.sync());
  await phone.keepConcept('leases');
  const readSpies = [
    vi.spyOn(phone.dependencies.log, 'rows'),
    vi.spyOn(phone.dependencies.images, 'get'),
    vi.spyOn(remote, 'read'),
  ];
  expect(await unwrapValue(phone.sync())).toMatchObject({ sent: 1 });
  for (const spy of readSpies) expect(spy).not.toHaveBeenCalled();
});

test('a large collection is uploaded in several bundles, and none exceeds the download limit', async () => {
  const { remote, laptop, bundles } = await setUpTwoDevices();
  await laptop.writeCard('large', await Promise.all([3, 4, 5].map((seed) => testImage(seed, 1700, 1700))));
  const syncOneBundle = async () =>
    (
      await unwrapValue(
        syncImages(laptop.dependencies, await unwrapValue(remote.list()), {
          isThorough: false,
          nowMs: MORNING_MS,
          maxBundles: 1,
          onTransfer: () => {},
        }),
      )
    )?.report;
  expect(await syncOneBundle()).toMatchObject({ sent: 2, unsent: 1, hasMore: true });
  expect(await syncOneBundle()).toMatchObject({ sent: 1, unsent: 0, hasMore: false });
  for (const [, { content }] of bundles()) expect(content.length).toBeLessThanOrEqual(MAX_SYNC_DOWNLOAD_BYTES);
});

test('a damaged bundle is reported, and is replaced by a device that has its images', async () => {
  const { remote, laptop, phone, bundles } = await setUpTwoDevices();
  const [name, { content }] = bundles()[0]!;
  remote.put(name, content.slice(0, -1));
  expect((await unwrapValue(phone.sync())).troubles).toEqual([{ name, trouble: 'damaged' }]);
  expect((await unwrapValue(laptop.sync())).troubles).toEqual([]);
  expect(await unwrapValue(phone.sync())).toMatchObject({ images: { received: 1 }, troubles: [] });
});

test('a bundle that was deleted from the remote is uploaded again, and only once even if the response is lost', async () => {
  const { remote, laptop, bundles } = await setUpTwoDevices();
  remote.files.delete(bundles()[0]![0]);
  vi.spyOn(remote, 'write').mockImplementationOnce(async (name, content) => {
    remote.put(name, content);
    return failed({ kind: 'unreachable' });
  });
  expect(await unwrapError(laptop.sync())).toEqual({ kind: 'unreachable' });
  await unwrapValue(laptop.sync());
  expect(bundles()).toHaveLength(1);
});

test('a removed image is not downloaded while its card is deleted, and returns when the card is restored', async () => {
  const { laptop } = await setUpTwoDevices();
  const editFirstCard = (edit: object, version: string) =>
    laptop.store.append(buildTextsWrittenEvents('ownCard', [{ key: 'first', ...edit }], version), {
      at: MORNING_MS,
      offset: 0,
    });
  await editFirstCard({ deletes: ['first'] }, 'deleted');
  await laptop.dependencies.images.remove([firstImage.id]);
  // `true` asks for a thorough sync.
  await unwrapValue(laptop.sync(true));
  expect(await laptop.imageIds()).toEqual([]);
  await editFirstCard({ revives: ['deleted'] }, 'restored');
  await unwrapValue(laptop.sync());
  expect(await laptop.imageIds()).toEqual([firstImage.id]);
});

test('a full disk is reported after the log has been synced, and the images arrive once there is space', async () => {
  const { phone } = await setUpTwoDevices();
  vi.spyOn(phone.dependencies.images, 'add').mockResolvedValueOnce(failed({ kind: 'quota' }));
  await phone.keepConcept('leases');
  expect(await unwrapError(phone.sync())).toEqual({ kind: 'device', fault: { kind: 'quota' } });
  expect(await unwrapValue(phone.sync())).toMatchObject({ sent: 0, images: { received: 1 } });
});

/**
 * Sets up a laptop whose server rejects any file larger than `limit.bytes` with `rejection`, and counts those uploads
 * in `limit.refusals`. `syncNewDevice` syncs a new device, and returns the IDs of the images that it receives.
 */
async function setUpUploadLimit(rejection: RemoteError) {
  const remote = createMemoryRemote();
  const limit = { bytes: 1_000_000, refusals: 0 };
  const laptop = await createSyncingDevice({
    ...remote,
    write: async (name, content, replaced) => {
      if (content.length <= limit.bytes) return remote.write(name, content, replaced);
      limit.refusals++;
      return failed(rejection);
    },
  });
  const syncNewDevice = async () => {
    const phone = await createSyncingDevice(remote);
    while ((await unwrapValue(phone.sync())).images?.hasMore);
    return phone.imageIds();
  };
  return { limit, laptop, syncNewDevice };
}

const createImages = (count: number, sidePx: number) =>
  Promise.all(Array.from({ length: count }, (_, index) => testImage(10 + index, sidePx, sidePx)));

test.each<[string, RemoteError]>([
  ['a status', { kind: 'upload-too-large' }],
  ['an error page that the browser hides', { kind: 'no-cors' }],
])(
  'a bundle that is rejected with %s is split, and only the image that is too large stays unsent',
  async (_description, rejection) => {
    const { limit, laptop, syncNewDevice } = await setUpUploadLimit(rejection);
    const largeImage = await testImage(9, 1100, 1100);
    const normalImages = await createImages(6, 500);
    await laptop.writeCard('first', [largeImage, ...normalImages]);
    const tooLarge = [{ id: largeImage.id, bytes: largeImage.bytes.length }];
    expect(await unwrapError(laptop.sync())).toEqual({ kind: 'upload-too-large' });
    expect(await syncNewDevice()).toHaveLength(6);
    expect((await unwrapValue(laptop.sync())).images).toEqual({
      received: 0,
      sent: 0,
      unsent: 1,
      hasMore: false,
      tooLarge,
    });

    limit.refusals = 0;
    await laptop.writeCard('later', [firstImage]);
    expect((await unwrapValue(laptop.sync())).images).toMatchObject({ sent: 1, tooLarge });
    expect(limit.refusals).toBe(0);
    expect(await syncNewDevice()).toEqual([firstImage, ...normalImages].map(({ id }) => id).sort());

    limit.bytes = 2_000_000;
    // The server's limit has been raised, and a thorough sync (`true`) tries the large image again.
    expect((await unwrapValue(laptop.sync(true))).images).toEqual({ received: 0, sent: 1, unsent: 0, hasMore: false });
  },
);

test.each([
  ['after a day', DAY_MS],
  ['when the clock is set back', -1],
])('an upload limit that two syncs have hit expires %s', async (_description, elapsedMs) => {
  const { limit, laptop } = await setUpUploadLimit({ kind: 'no-cors' });
  await laptop.writeCard('first', await createImages(1, 1100));
  await unwrapError(laptop.sync());
  await unwrapValue(laptop.sync());
  limit.bytes = Number.POSITIVE_INFINITY;
  expect((await unwrapValue(laptop.sync(false, MORNING_MS + DAY_MS - 1))).images?.tooLarge).toHaveLength(1);
  expect((await unwrapValue(laptop.sync(false, MORNING_MS + elapsedMs))).images).toMatchObject({ sent: 1, unsent: 0 });
});

test('an upload limit saved by an earlier release does not hold back any image', async () => {
  const { laptop } = await setUpTwoDevices();
  await laptop.dependencies.knownBundles.update([{ name: 'refused', version: '160000', ids: '' }]);
  await laptop.writeCard('second', await createImages(1, 500));
  expect((await unwrapValue(laptop.sync())).images).toMatchObject({ sent: 1, unsent: 0 });
});

test('no upload limit is guessed for a server whose error responses are readable', async () => {
  const remote = createMemoryRemote();
  const laptop = await createSyncingDevice({
    ...remote,
    errorsHaveCorsHeaders: true,
    write: async (name, ...rest) => (name.endsWith('.img') ? failed({ kind: 'no-cors' }) : remote.write(name, ...rest)),
  });
  await laptop.writeCard('first', await createImages(1, 500));
  for (let attempt = 0; attempt < 2; attempt++) expect(await unwrapError(laptop.sync())).toEqual({ kind: 'no-cors' });
});

test('a download that is truncated once is not mistaken for a damaged file', async () => {
  const { remote, laptop, phone } = await setUpTwoDevices();
  await laptop.keepConcept('leases');
  await unwrapValue(laptop.sync());
  // The first sync downloads the log file, and the second downloads the bundle.
  for (const expected of [{ received: 1 }, { images: { received: 1 } }]) {
    vi.spyOn(remote, 'read').mockImplementationOnce(async ({ version }) => ok({ content: Uint8Array.of(1), version }));
    expect(await unwrapValue(phone.sync())).toMatchObject({ ...expected, troubles: [] });
  }
});

test('one lost response is not mistaken for an upload limit', async () => {
  const { remote, laptop } = await setUpTwoDevices();
  await laptop.writeCard('second', await createImages(1, 800));
  const { write } = remote;
  let responsesToLose = 1;
  vi.spyOn(remote, 'write').mockImplementation(async (name, ...rest) =>
    name.endsWith('.img') && responsesToLose-- > 0 ? failed({ kind: 'no-cors' }) : write(name, ...rest),
  );
  expect((await unwrapValue(laptop.sync())).images).toEqual({ received: 0, sent: 1, unsent: 0, hasMore: false });
});

test('twenty small images that are synced one by one share a bundle, and all of them arrive', async () => {
  const { laptop, phone, bundles } = await setUpTwoDevices();
  for (const image of await createImages(20, 40)) {
    await laptop.writeCard(image.id, [image]);
    // The phone syncs twice, because images arrive one sync after their card.
    for (const device of [laptop, phone, phone]) await unwrapValue(device.sync());
  }
  expect(bundles()).toHaveLength(1);
  // The 20 new images, plus the one from the set-up.
  expect(await phone.imageIds()).toHaveLength(21);
});

test('a bundle is never rewritten by another device, or by a device that has removed one of its images', async () => {
  const { laptop, phone, bundles } = await setUpTwoDevices();
  const bundlesBefore = bundles();
  await unwrapValue(phone.sync());
  await phone.writeCard('second', [secondImage]);
  await unwrapValue(phone.sync());
  await laptop.store.append(buildTextsWrittenEvents('ownCard', [{ key: 'first', deletes: ['first'] }], 'deleted'), {
    at: MORNING_MS,
    offset: 0,
  });
  await laptop.dependencies.images.remove([firstImage.id]);
  await laptop.writeCard('third', [await testImage(3)]);
  for (const device of [laptop, laptop]) await unwrapValue(device.sync());
  expect(bundles()).toHaveLength(3);
  expect(bundles()[0]).toEqual(bundlesBefore[0]);
});

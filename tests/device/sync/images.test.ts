import { expect, test, vi } from 'vitest';
import { failed, ok } from '#base/result.ts';
import { buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { MAX_SYNC_DOWNLOAD_BYTES } from '#device/sync/sync-limits.ts';
import type { RemoteError } from '#device/sync/remote.ts';
import { syncImages } from '#device/sync/sync-images.ts';
import { testImage } from '#tests/support/images.ts';
import { unwrapError, unwrapValue } from '#tests/support/stores.ts';
import { createMemoryRemote } from '#tests/support/sync/memory-remote.ts';
import { MORNING_MS, createSyncingDevice } from '#tests/support/sync/syncing-device.ts';

const [one, two] = await Promise.all([testImage(1), testImage(2)]);

/** The laptop has sent a card with a picture, and the phone has received the card. */
async function twoDevices() {
  const remote = createMemoryRemote();
  const laptop = await createSyncingDevice(remote);
  const phone = await createSyncingDevice(remote);
  await laptop.writeCard('first', [one]);
  await unwrapValue(laptop.sync());
  const first = await unwrapValue(phone.sync());
  const bundles = () => [...remote.files].filter(([name]) => !name.endsWith('.bin'));
  return { remote, laptop, phone, first, bundles };
}

test('pictures arrive after the log, encrypted, and only if a card names them', async () => {
  const { laptop, phone, first, bundles } = await twoDevices();
  expect(first).toMatchObject({ received: 1, images: { received: 0, hasMore: true } });
  await laptop.parts.images.add([two]);
  await unwrapValue(laptop.sync());
  expect(await unwrapValue(phone.sync())).toMatchObject({
    images: { received: 1, sent: 0, hasMore: false },
    troubles: [],
  });
  expect(await phone.imageIds()).toEqual([one.id]);
  expect(bundles()).toHaveLength(1);
  expect(Buffer.from(bundles()[0]![1].content).includes('PNG')).toBe(false);
});

test('a sync after a review reads neither a bundle, a picture nor the texts of the cards', async () => {
  const { remote, phone } = await twoDevices();
  await unwrapValue(phone.sync());
  await phone.keep('leases');
  const reads = [vi.spyOn(phone.parts.log, 'rows'), vi.spyOn(phone.parts.images, 'get'), vi.spyOn(remote, 'read')];
  expect(await unwrapValue(phone.sync())).toMatchObject({ sent: 1 });
  for (const read of reads) expect(read).not.toHaveBeenCalled();
});

test('a large collection goes in parts, and no bundle is larger than a device reads', async () => {
  const { remote, laptop, bundles } = await twoDevices();
  await laptop.writeCard('large', await Promise.all([3, 4, 5].map((seed) => testImage(seed, 1700, 1700))));
  const part = async () =>
    (
      await unwrapValue(
        syncImages(laptop.parts, await unwrapValue(remote.list()), {
          isThorough: false,
          nowMs: MORNING_MS,
          maxBundles: 1,
          onTransfer: () => {},
        }),
      )
    )?.report;
  expect(await part()).toMatchObject({ sent: 2, unsent: 1, hasMore: true });
  expect(await part()).toMatchObject({ sent: 1, unsent: 0, hasMore: false });
  for (const [, { content }] of bundles()) expect(content.length).toBeLessThanOrEqual(MAX_SYNC_DOWNLOAD_BYTES);
});

test('a damaged bundle is named, and replaced by a device that has its pictures', async () => {
  const { remote, laptop, phone, bundles } = await twoDevices();
  const [name, { content }] = bundles()[0]!;
  remote.put(name, content.slice(0, -1));
  expect((await unwrapValue(phone.sync())).troubles).toEqual([{ name, trouble: 'damaged' }]);
  expect((await unwrapValue(laptop.sync())).troubles).toEqual([]);
  expect(await unwrapValue(phone.sync())).toMatchObject({ images: { received: 1 }, troubles: [] });
});

test('an emptied storage is filled again, and a lost answer uploads nothing twice', async () => {
  const { remote, laptop, bundles } = await twoDevices();
  remote.files.delete(bundles()[0]![0]);
  vi.spyOn(remote, 'write').mockImplementationOnce(async (name, content) => {
    remote.put(name, content);
    return failed({ kind: 'unreachable' });
  });
  expect(await unwrapError(laptop.sync())).toEqual({ kind: 'unreachable' });
  await unwrapValue(laptop.sync());
  expect(bundles()).toHaveLength(1);
});

test('a removed picture stays away while its card is deleted, and returns with the card', async () => {
  const { laptop } = await twoDevices();
  const change = (edit: object, version: string) =>
    laptop.store.append(buildTextsWrittenEvents('ownCard', [{ key: 'first', ...edit }], version), {
      at: MORNING_MS,
      offset: 0,
    });
  await change({ deletes: ['first'] }, 'deleted');
  await laptop.parts.images.remove([one.id]);
  await unwrapValue(laptop.sync(true));
  expect(await laptop.imageIds()).toEqual([]);
  await change({ revives: ['deleted'] }, 'restored');
  await unwrapValue(laptop.sync());
  expect(await laptop.imageIds()).toEqual([one.id]);
});

test('a full disk is reported after the log has been synced, and the pictures come when there is room', async () => {
  const { phone } = await twoDevices();
  vi.spyOn(phone.parts.images, 'add').mockResolvedValueOnce(failed({ kind: 'quota' }));
  await phone.keep('leases');
  expect(await unwrapError(phone.sync())).toEqual({ kind: 'device', fault: { kind: 'quota' } });
  expect(await unwrapValue(phone.sync())).toMatchObject({ sent: 0, images: { received: 1 } });
});

/** A storage whose server refuses a file of more than `limit.bytes` with this error. */
async function behindLimit(refusal: RemoteError) {
  const remote = createMemoryRemote();
  const limit = { bytes: 1_000_000, refusals: 0 };
  const laptop = await createSyncingDevice({
    ...remote,
    write: async (name, content, replaced) => {
      if (content.length <= limit.bytes) return remote.write(name, content, replaced);
      limit.refusals++;
      return failed(refusal);
    },
  });
  const arrivedIds = async () => {
    const phone = await createSyncingDevice(remote);
    while ((await unwrapValue(phone.sync())).images?.hasMore);
    return phone.imageIds();
  };
  return { limit, laptop, arrivedIds };
}

const picturesOf = (count: number, side: number) =>
  Promise.all(Array.from({ length: count }, (_, index) => testImage(10 + index, side, side)));

test.each<[string, RemoteError]>([
  ['a status', { kind: 'upload-too-large' }],
  ['an error page that the browser hides', { kind: 'no-cors' }],
])('a bundle that is refused with %s is split, and only a picture that is too large stays', async (_how, refusal) => {
  const { limit, laptop, arrivedIds } = await behindLimit(refusal);
  const large = await testImage(9, 1100, 1100);
  const usual = await picturesOf(6, 500);
  await laptop.writeCard('first', [large, ...usual]);
  const tooLarge = [{ id: large.id, bytes: large.bytes.length }];
  expect(await unwrapError(laptop.sync())).toEqual({ kind: 'upload-too-large' });
  expect(await arrivedIds()).toHaveLength(6);
  expect((await unwrapValue(laptop.sync())).images).toEqual({
    received: 0,
    sent: 0,
    unsent: 1,
    hasMore: false,
    tooLarge,
  });

  limit.refusals = 0;
  await laptop.writeCard('later', [one]);
  expect((await unwrapValue(laptop.sync())).images).toMatchObject({ sent: 1, tooLarge });
  expect(limit.refusals).toBe(0);
  expect(await arrivedIds()).toEqual([one, ...usual].map(({ id }) => id).sort());

  limit.bytes = 2_000_000;
  expect((await unwrapValue(laptop.sync(true))).images).toEqual({ received: 0, sent: 1, unsent: 0, hasMore: false });
});

test.each([
  ['after a day', DAY_MS],
  ['when the clock is set back', -1],
])('a limit that two syncs have met expires %s', async (_when, laterMs) => {
  const { limit, laptop } = await behindLimit({ kind: 'no-cors' });
  await laptop.writeCard('first', await picturesOf(1, 1100));
  await unwrapError(laptop.sync());
  await unwrapValue(laptop.sync());
  limit.bytes = Number.POSITIVE_INFINITY;
  expect((await unwrapValue(laptop.sync(false, MORNING_MS + DAY_MS - 1))).images?.tooLarge).toHaveLength(1);
  expect((await unwrapValue(laptop.sync(false, MORNING_MS + laterMs))).images).toMatchObject({ sent: 1, unsent: 0 });
});

test('a limit that an earlier release has remembered holds no picture back', async () => {
  const { laptop } = await twoDevices();
  await laptop.parts.knownBundles.change([{ name: 'refused', version: '160000', ids: '' }]);
  await laptop.writeCard('second', await picturesOf(1, 500));
  expect((await unwrapValue(laptop.sync())).images).toMatchObject({ sent: 1, unsent: 0 });
});

test('no limit is guessed for a server whose refusals can be read', async () => {
  const remote = createMemoryRemote();
  const laptop = await createSyncingDevice({
    ...remote,
    hasReadableRefusals: true,
    write: async (name, ...rest) => (name.endsWith('.img') ? failed({ kind: 'no-cors' }) : remote.write(name, ...rest)),
  });
  await laptop.writeCard('first', await picturesOf(1, 500));
  for (let syncs = 0; syncs < 2; syncs++) expect(await unwrapError(laptop.sync())).toEqual({ kind: 'no-cors' });
});

test('a download that is cut short once is not taken for a damaged file', async () => {
  const { remote, laptop, phone } = await twoDevices();
  await laptop.keep('leases');
  await unwrapValue(laptop.sync());
  for (const expected of [{ received: 1 }, { images: { received: 1 } }]) {
    vi.spyOn(remote, 'read').mockImplementationOnce(async ({ version }) => ok({ content: Uint8Array.of(1), version }));
    expect(await unwrapValue(phone.sync())).toMatchObject({ ...expected, troubles: [] });
  }
});

test('one lost answer is not taken for a limit on uploads', async () => {
  const { remote, laptop } = await twoDevices();
  await laptop.writeCard('second', await picturesOf(1, 800));
  const { write } = remote;
  let losses = 1;
  vi.spyOn(remote, 'write').mockImplementation(async (name, ...rest) =>
    name.endsWith('.img') && losses-- > 0 ? failed({ kind: 'no-cors' }) : write(name, ...rest),
  );
  expect((await unwrapValue(laptop.sync())).images).toEqual({ received: 0, sent: 1, unsent: 0, hasMore: false });
});

test('twenty small pictures that are synced one by one share a file, and all of them arrive', async () => {
  const { laptop, phone, bundles } = await twoDevices();
  for (const image of await picturesOf(20, 40)) {
    await laptop.writeCard(image.id, [image]);
    for (const device of [laptop, phone, phone]) await unwrapValue(device.sync());
  }
  expect(bundles()).toHaveLength(1);
  expect(await phone.imageIds()).toHaveLength(21);
});

test('a bundle is not rewritten by another device, nor without a picture that was removed here', async () => {
  const { laptop, phone, bundles } = await twoDevices();
  const before = bundles();
  await unwrapValue(phone.sync());
  await phone.writeCard('second', [two]);
  await unwrapValue(phone.sync());
  await laptop.store.append(buildTextsWrittenEvents('ownCard', [{ key: 'first', deletes: ['first'] }], 'deleted'), {
    at: MORNING_MS,
    offset: 0,
  });
  await laptop.parts.images.remove([one.id]);
  await laptop.writeCard('third', [await testImage(3)]);
  for (const device of [laptop, laptop]) await unwrapValue(device.sync());
  expect(bundles()).toHaveLength(3);
  expect(bundles()[0]).toEqual(before[0]);
});

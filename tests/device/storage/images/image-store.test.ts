import 'fake-indexeddb/auto';
import { createHash } from 'node:crypto';
import { afterEach, expect, test, vi } from 'vitest';
import { failed, ok } from '#base/result.ts';
import { MAX_IMAGE_BYTES, MAX_TOTAL_IMAGE_BYTES, MAX_IMAGE_COUNT } from '#content/own-cards/card-images.ts';
import { parseImageFile } from '#device/storage/images/image-file.ts';
import { openImageStore } from '#device/storage/images/image-store.ts';
import { createNoisePng, testImage } from '#tests/support/images.ts';

let databaseCount = 0;
const openEmptyStore = () => openImageStore(`images ${++databaseCount}`);
const [firstImage, secondImage] = await Promise.all([testImage(1), testImage(2)]);
const largeImages = await Promise.all([3, 4, 5].map((seed) => testImage(seed, 2100, 2100)));

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

test('an image’s ID is its hash, even on a page without Web Crypto', async () => {
  expect(firstImage.id).toBe(createHash('sha256').update(createNoisePng(1)).digest('hex').slice(0, 32));
  vi.stubGlobal('crypto', {});
  expect(await parseImageFile(createNoisePng(1))).toMatchObject(ok({ id: firstImage.id, type: 'image/png' }));
});

test.each([
  ['<?xml version="1.0"?>\n<!-- drawn by hand -->\n<svg xmlns="http://www.w3.org/2000/svg"/>', 'image/svg+xml'],
  ['GIF89a…', 'image/gif'],
  ['RIFF1234WEBPVP8', 'image/webp'],
  ['<html><svg >', 'not-an-image'],
  ['BMW makes cars', 'not-an-image'],
  ['', 'not-an-image'],
  [`GIF89a${' '.repeat(MAX_IMAGE_BYTES)}`, 'image-too-large'],
])('a file’s type is detected from its first bytes (%#)', async (text, expected) => {
  const result = await parseImageFile(new TextEncoder().encode(text));
  expect(result.ok ? result.value.type : result.error.kind).toBe(expected);
});

test('an image is stored only once, and undoing an addition keeps the images that were already there', async () => {
  const store = openEmptyStore();
  await store.add([firstImage]);
  expect(await store.add([firstImage, secondImage, secondImage])).toEqual(ok([secondImage.id]));
  await store.remove([secondImage.id]);
  expect(await store.sizes()).toEqual(ok(new Map([[firstImage.id, firstImage.bytes.length]])));
  expect(await store.get(firstImage.id)).toEqual(ok(firstImage));
  expect(await store.get(secondImage.id)).toEqual(ok(undefined));
});

test('no images are kept if the source throws after some have been written', async () => {
  const store = openEmptyStore();
  async function* yieldThenThrow() {
    yield* largeImages;
    throw new Error('damaged');
  }
  await expect(store.add(yieldThenThrow())).rejects.toThrow('damaged');
  expect(await store.sizes()).toEqual(ok(new Map()));
});

test('no images are kept if the disk fills up', async () => {
  const store = openEmptyStore();
  async function* yieldThenFillDisk() {
    yield* largeImages;
    vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
      throw new DOMException('', 'QuotaExceededError');
    });
  }
  expect(await store.add(yieldThenFillDisk())).toEqual(failed({ kind: 'quota' }));
  expect(await store.sizes()).toEqual(ok(new Map()));
});

test('the capacity check rejects too many images, too many bytes, and images that do not fit on the disk', async () => {
  const store = openEmptyStore();
  const buildImageSizes = (count: number) => new Map(Array.from({ length: count }, (_, index) => [String(index), 1]));
  expect(await store.checkCapacity(buildImageSizes(MAX_IMAGE_COUNT))).toEqual(ok(undefined));
  expect(await store.checkCapacity(buildImageSizes(MAX_IMAGE_COUNT + 1))).toMatchObject(
    failed({ kind: 'too-many-images' }),
  );
  expect(await store.checkCapacity(new Map([['', MAX_TOTAL_IMAGE_BYTES + 1]]))).toMatchObject(failed({ count: 1 }));
  vi.stubGlobal('navigator', { storage: { estimate: async () => ({ quota: 100, usage: 95 }) } });
  // Six one-byte images don't fit in the five bytes that are left.
  expect(await store.checkCapacity(buildImageSizes(6))).toEqual(failed({ kind: 'quota' }));
});

import 'fake-indexeddb/auto';
import { createHash } from 'node:crypto';
import { afterEach, expect, test, vi } from 'vitest';
import { failed, ok } from '#base/result.ts';
import { MAX_IMAGE_BYTES, MAX_TOTAL_IMAGE_BYTES, MAX_IMAGE_COUNT } from '#content/own-cards/card-images.ts';
import { parseImageFile } from '#device/storage/image-file.ts';
import { openImageStore } from '#device/storage/image-store.ts';
import { createNoisePng, testImage } from '#tests/support/images.ts';

let databases = 0;
const newStore = () => openImageStore(`images ${++databases}`);
const [first, second] = await Promise.all([testImage(1), testImage(2)]);
const large = await Promise.all([3, 4, 5].map((seed) => testImage(seed, 2100, 2100)));

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

test('an image is named by its hash, also on a page without the browser’s own hashing', async () => {
  expect(first.id).toBe(createHash('sha256').update(createNoisePng(1)).digest('hex').slice(0, 32));
  vi.stubGlobal('crypto', {});
  expect(await parseImageFile(createNoisePng(1))).toMatchObject(ok({ id: first.id, type: 'image/png' }));
});

test.each([
  ['<?xml version="1.0"?>\n<!-- drawn by hand -->\n<svg xmlns="http://www.w3.org/2000/svg"/>', 'image/svg+xml'],
  ['GIF89a…', 'image/gif'],
  ['RIFF1234WEBPVP8', 'image/webp'],
  ['<html><svg >', 'not-an-image'],
  ['BMW makes cars', 'not-an-image'],
  ['', 'not-an-image'],
  [`GIF89a${' '.repeat(MAX_IMAGE_BYTES)}`, 'image-too-large'],
])('the first bytes tell what a file is (%#)', async (text, expected) => {
  const image = await parseImageFile(new TextEncoder().encode(text));
  expect(image.ok ? image.value.type : image.error.kind).toBe(expected);
});

test('an image is stored once, and undoing an addition leaves what was there before', async () => {
  const store = newStore();
  await store.add([first]);
  expect(await store.add([first, second, second])).toEqual(ok([second.id]));
  await store.remove([second.id]);
  expect(await store.sizes()).toEqual(ok(new Map([[first.id, first.bytes.length]])));
  expect(await store.get(first.id)).toEqual(ok(first));
  expect(await store.get(second.id)).toEqual(ok(undefined));
});

test('nothing stays when the source breaks after some images were written', async () => {
  const store = newStore();
  async function* damaged() {
    yield* large;
    throw new Error('damaged');
  }
  await expect(store.add(damaged())).rejects.toThrow('damaged');
  expect(await store.sizes()).toEqual(ok(new Map()));
});

test('nothing stays when the disk fills up', async () => {
  const store = newStore();
  async function* filling() {
    yield* large;
    vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
      throw new DOMException('', 'QuotaExceededError');
    });
  }
  expect(await store.add(filling())).toEqual(failed({ kind: 'quota' }));
  expect(await store.sizes()).toEqual(ok(new Map()));
});

test('too many images, too many bytes and a full disk are refused before anything is read', async () => {
  const store = newStore();
  const many = (count: number) => new Map(Array.from({ length: count }, (_, index) => [String(index), 1]));
  expect(await store.checkCapacity(many(MAX_IMAGE_COUNT))).toEqual(ok(undefined));
  expect(await store.checkCapacity(many(MAX_IMAGE_COUNT + 1))).toMatchObject(failed({ kind: 'too-many-images' }));
  expect(await store.checkCapacity(new Map([['', MAX_TOTAL_IMAGE_BYTES + 1]]))).toMatchObject(failed({ count: 1 }));
  vi.stubGlobal('navigator', { storage: { estimate: async () => ({ quota: 100, usage: 95 }) } });
  expect(await store.checkCapacity(many(6))).toEqual(failed({ kind: 'quota' }));
});

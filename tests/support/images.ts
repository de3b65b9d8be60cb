import { deflateSync, crc32 } from 'node:zlib';
import { ok } from '#base/result.ts';
import { type CardImage, parseImageFile } from '#device/storage/image-file.ts';
import type { ImageStore } from '#device/storage/image-store.ts';

/** A real PNG file of grey noise, which does not compress. Each seed gives another one. */
export function createNoisePng(seed: number, width = 40, height = 30): Buffer {
  const pixels = Buffer.alloc((width + 1) * height);
  let state = seed * 2_654_435_761 + 1;
  for (let at = 0; at < pixels.length; at++) {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    if (at % (width + 1) > 0) pixels[at] = state >>> 24;
  }
  const numbers = (...values: number[]) => Buffer.from(Uint32Array.from(values).buffer).swap32();
  const chunk = (name: string, data: Buffer) => {
    const body = Buffer.concat([Buffer.from(name), data]);
    return Buffer.concat([numbers(data.length), body, numbers(crc32(body))]);
  };
  return Buffer.concat([
    Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'),
    chunk('IHDR', Buffer.concat([numbers(width, height), Buffer.from([8, 0, 0, 0, 0])])),
    chunk('IDAT', deflateSync(pixels, { level: 0 })),
    chunk('IEND', Buffer.alloc(0)),
  ]);
}

export async function testImage(seed: number, width?: number, height?: number): Promise<CardImage> {
  const image = await parseImageFile(new Uint8Array(createNoisePng(seed, width, height)));
  if (!image.ok) throw new Error(image.error.kind);
  return image.value;
}

/** A store without limits. */
export function createMemoryImageStore(): ImageStore {
  const stored = new Map<string, CardImage>();
  return {
    get: async (id) => ok(stored.get(id)),
    sizes: async () => ok(new Map(Array.from(stored, ([id, { bytes }]) => [id, bytes.length]))),
    checkCapacity: async () => ok(undefined),
    add: async (images) => {
      const added = new Map<string, CardImage>();
      for await (const image of images) if (!stored.has(image.id)) added.set(image.id, image);
      for (const [id, image] of added) stored.set(id, image);
      return ok([...added.keys()]);
    },
    remove: async (ids) => ok(ids.forEach((id) => stored.delete(id))),
  };
}

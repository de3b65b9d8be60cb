import { deflateSync, crc32 } from 'node:zlib';
import { ok } from '#base/result.ts';
import { type CardImage, parseImageFile } from '#device/storage/images/image-file.ts';
import type { ImageStore } from '#device/storage/images/image-store.ts';

/** Creates a valid PNG file of grey noise, which doesn't compress. Each seed gives a different image. */
export function createNoisePng(seed: number, width = 40, height = 30): Buffer {
  const pixels = Buffer.alloc((width + 1) * height);
  let state = seed * 2_654_435_761 + 1;
  // Fill the rows from a linear congruential generator. Each row's first byte is its filter type, which stays 0.
  for (let offset = 0; offset < pixels.length; offset++) {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    if (offset % (width + 1) > 0) pixels[offset] = state >>> 24;
  }
  const toBigEndianBytes = (...values: number[]) => Buffer.from(Uint32Array.from(values).buffer).swap32();
  const buildChunk = (type: string, data: Buffer) => {
    const body = Buffer.concat([Buffer.from(type), data]);
    return Buffer.concat([toBigEndianBytes(data.length), body, toBigEndianBytes(crc32(body))]);
  };
  return Buffer.concat([
    Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'),
    // 8-bit greyscale, with the default compression and filtering, and no interlacing.
    buildChunk('IHDR', Buffer.concat([toBigEndianBytes(width, height), Buffer.from([8, 0, 0, 0, 0])])),
    buildChunk('IDAT', deflateSync(pixels, { level: 0 })),
    buildChunk('IEND', Buffer.alloc(0)),
  ]);
}

export async function testImage(seed: number, width?: number, height?: number): Promise<CardImage> {
  const result = await parseImageFile(new Uint8Array(createNoisePng(seed, width, height)));
  if (!result.ok) throw new Error(result.error.kind);
  return result.value;
}

/** Creates an in-memory image store with no size limits. */
export function createMemoryImageStore(): ImageStore {
  const imagesById = new Map<string, CardImage>();
  return {
    get: async (id) => ok(imagesById.get(id)),
    sizes: async () => ok(new Map(Array.from(imagesById, ([id, { bytes }]) => [id, bytes.length]))),
    checkCapacity: async () => ok(undefined),
    add: async (images) => {
      const newImages = new Map<string, CardImage>();
      for await (const image of images) if (!imagesById.has(image.id)) newImages.set(image.id, image);
      for (const [id, image] of newImages) imagesById.set(id, image);
      return ok([...newImages.keys()]);
    },
    remove: async (ids) => ok(ids.forEach((id) => imagesById.delete(id))),
    removeAll: async () => ok(imagesById.clear()),
  };
}

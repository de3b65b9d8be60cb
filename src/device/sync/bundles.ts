/** A bundle is a file of the storage that holds images. docs/formats.md describes its bytes. */
import { failed, ok, type Result } from '#base/result.ts';
import { type CardImage, parseImageFile } from '#device/storage/image-file.ts';
import type { Bytes } from './base64.ts';
import { decrypt, encrypt, type SyncKey, type UnsealError } from './sealing.ts';

const MAGIC = 'QIMG';
const LENGTH_BYTES = 4;
/** Leaves room for what the encryption adds. */
const ENCRYPTION_BYTES = 100;

/** The name must not end in `.bin`, because every release reads such a file as a part of the log. */
export const newBundleName = ({ id }: SyncKey): string =>
  `${id}-${crypto.randomUUID().replaceAll('-', '').slice(-16)}.img`;

export const isBundleForKey = ({ id }: SyncKey, name: string): boolean =>
  new RegExp(`^${id}-[0-9a-f]{16}\\.img$`).test(name);

/** The most that a bundle of images with these sizes takes in the storage. */
export const estimateBundleBytes = (imageBytes: readonly number[]): number =>
  imageBytes.reduce((sum, bytes) => sum + LENGTH_BYTES + bytes, ENCRYPTION_BYTES);

export function sealBundle(key: SyncKey, name: string, images: readonly CardImage[]): Promise<Bytes> {
  const content = new Uint8Array(images.reduce((sum, { bytes }) => sum + LENGTH_BYTES + bytes.length, 0));
  let at = 0;
  for (const { bytes } of images) {
    new DataView(content.buffer).setUint32(at, bytes.length);
    content.set(bytes, at + LENGTH_BYTES);
    at += LENGTH_BYTES + bytes.length;
  }
  return encrypt(key, MAGIC, name, content);
}

/** A kind of image that only a newer version knows is passed over. */
export async function unsealBundle(
  key: SyncKey,
  name: string,
  file: Bytes,
): Promise<Result<readonly CardImage[], UnsealError>> {
  const opened = await decrypt(key, MAGIC, name, file);
  if (!opened.ok) return opened;
  const content = opened.value;
  const images: CardImage[] = [];
  for (let at = 0; at < content.length;) {
    const from = at + LENGTH_BYTES;
    if (from > content.length) return failed('damaged');
    at = from + new DataView(content.buffer).getUint32(at);
    if (at > content.length) return failed('damaged');
    const image = await parseImageFile(content.subarray(from, at));
    if (image.ok) images.push(image.value);
  }
  return ok(images);
}

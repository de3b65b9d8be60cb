/** A bundle is a file on the remote that contains images. docs/formats.md describes the format. */
import { failed, ok, type Result } from '#base/result.ts';
import { type CardImage, parseImageFile } from '#device/storage/images/image-file.ts';
import type { Bytes } from '#device/storage/encoding/base64.ts';
import { decrypt, encrypt, type SyncKey, type UnsealError } from './sealing.ts';

const MAGIC = 'QIMG';
const LENGTH_PREFIX_BYTES = 4;
/** An upper bound on the bytes that encryption adds. */
const ENCRYPTION_OVERHEAD_BYTES = 100;

/**
 * Returns `<key ID>-<16 random hex digits>.img`. The name mustn't end in `.bin`, because those files are read
 * as part of the log.
 */
export const newBundleName = ({ id }: SyncKey): string =>
  `${id}-${crypto.randomUUID().replaceAll('-', '').slice(-16)}.img`;

export const isBundleForKey = ({ id }: SyncKey, name: string): boolean =>
  new RegExp(`^${id}-[0-9a-f]{16}\\.img$`).test(name);

/** Returns an upper bound on the size of a sealed bundle that contains images of these sizes. */
export const estimateBundleBytes = (imageSizes: readonly number[]): number =>
  imageSizes.reduce((sum, bytes) => sum + LENGTH_PREFIX_BYTES + bytes, ENCRYPTION_OVERHEAD_BYTES);

/** Concatenates the images, each preceded by its length as a big-endian 32-bit integer, and encrypts the result. */
export function sealBundle(key: SyncKey, name: string, images: readonly CardImage[]): Promise<Bytes> {
  const content = new Uint8Array(images.reduce((sum, { bytes }) => sum + LENGTH_PREFIX_BYTES + bytes.length, 0));
  let offset = 0;
  for (const { bytes } of images) {
    new DataView(content.buffer).setUint32(offset, bytes.length);
    content.set(bytes, offset + LENGTH_PREFIX_BYTES);
    offset += LENGTH_PREFIX_BYTES + bytes.length;
  }
  return encrypt(key, MAGIC, name, content);
}

/** Decrypts a bundle and returns its images. Skips any that we can't parse, such as a type from a newer version. */
export async function unsealBundle(
  key: SyncKey,
  name: string,
  file: Bytes,
): Promise<Result<readonly CardImage[], UnsealError>> {
  const decryptResult = await decrypt(key, MAGIC, name, file);
  if (!decryptResult.ok) return decryptResult;
  const content = decryptResult.value;
  const images: CardImage[] = [];
  for (let offset = 0; offset < content.length;) {
    const imageStart = offset + LENGTH_PREFIX_BYTES;
    if (imageStart > content.length) return failed('damaged');
    offset = imageStart + new DataView(content.buffer).getUint32(offset);
    if (offset > content.length) return failed('damaged');
    const image = await parseImageFile(content.subarray(imageStart, offset));
    if (image.ok) images.push(image.value);
  }
  return ok(images);
}

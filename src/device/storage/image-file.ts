/** Recognises an image by its first bytes, whatever its file is called, and gives it its id. */
import { sha256 } from '@noble/hashes/sha2.js';
import { failed, ok, type Result } from '#base/result.ts';
import { MAX_IMAGE_BYTES } from '#content/own-cards/card-images.ts';

export interface CardImage {
  /** The first half of the SHA-256 of the bytes, in hexadecimal. */
  readonly id: string;
  /** The media type, such as `image/png`. */
  readonly type: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

export type ImageFileError = { readonly kind: 'not-an-image' } | { readonly kind: 'image-too-large' };

const signatures: readonly (readonly [type: string, start: RegExp])[] = [
  ['image/png', /^\x89PNG/],
  ['image/jpeg', /^\xff\xd8\xff/],
  ['image/gif', /^GIF8[79]a/],
  ['image/webp', /^RIFF[^]{4}WEBP/],
  ['image/avif', /^[^]{4}ftypavi[fs]/],
  ['image/bmp', /^BM[^]{4}\0{4}/],
  ['image/svg+xml', /^(?:\xef\xbb\xbf)?\s*(?:<(?:\?xml|!--|!DOCTYPE svg)[^]*)?<svg[\s>]/],
];

/** An SVG file may begin with a long comment. */
const SIGNATURE_BYTES = 2048;

export async function parseImageFile(bytes: Uint8Array): Promise<Result<CardImage, ImageFileError>> {
  const start = String.fromCharCode(...bytes.subarray(0, SIGNATURE_BYTES));
  const type = signatures.find(([, signature]) => signature.test(start))?.[0];
  if (type === undefined) return failed({ kind: 'not-an-image' });
  if (bytes.length > MAX_IMAGE_BYTES) return failed({ kind: 'image-too-large' });
  // The database would store the whole buffer of which these bytes are a part.
  const own = bytes.length === bytes.buffer.byteLength ? (bytes as CardImage['bytes']) : new Uint8Array(bytes);
  // A page that came over plain HTTP has no `crypto.subtle`.
  const digest = crypto.subtle ? new Uint8Array(await crypto.subtle.digest('SHA-256', own)) : sha256(own);
  const id = Array.from(digest.subarray(0, 16), (byte) => byte.toString(16).padStart(2, '0')).join('');
  return ok({ id, type, bytes: own });
}

export const imageFileName = ({ id, type }: CardImage): string => `${id}.${type.replaceAll(/^image\/|\+xml$/g, '')}`;

/** Detects an image's type from its first bytes, regardless of its file name, and computes its ID. */
import { sha256 } from '@noble/hashes/sha2.js';
import { failed, ok, type Result } from '#base/result.ts';
import { MAX_IMAGE_BYTES } from '#content/own-cards/card-images.ts';

export interface CardImage {
  /** The first half of the SHA-256 hash of `bytes`, in hexadecimal. */
  readonly id: string;
  /** The media type, such as `image/png`. */
  readonly type: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

export type ImageFileError = { readonly kind: 'not-an-image' } | { readonly kind: 'image-too-large' };

/** Each pattern is matched against the start of the file, read as one character per byte. */
const SIGNATURES: readonly (readonly [type: string, start: RegExp])[] = [
  ['image/png', /^\x89PNG/],
  ['image/jpeg', /^\xff\xd8\xff/],
  ['image/gif', /^GIF8[79]a/],
  ['image/webp', /^RIFF[^]{4}WEBP/],
  ['image/avif', /^[^]{4}ftypavi[fs]/],
  ['image/bmp', /^BM[^]{4}\0{4}/],
  ['image/svg+xml', /^(?:\xef\xbb\xbf)?\s*(?:<(?:\?xml|!--|!DOCTYPE svg)[^]*)?<svg[\s>]/],
];

/** This is generous, because an SVG file can start with a long comment. */
const SIGNATURE_BYTES = 2048;

export async function parseImageFile(bytes: Uint8Array): Promise<Result<CardImage, ImageFileError>> {
  const prefix = String.fromCharCode(...bytes.subarray(0, SIGNATURE_BYTES));
  const type = SIGNATURES.find(([, signature]) => signature.test(prefix))?.[0];
  if (type === undefined) return failed({ kind: 'not-an-image' });
  if (bytes.length > MAX_IMAGE_BYTES) return failed({ kind: 'image-too-large' });
  // Copy the bytes if they're a view into a larger buffer, because IndexedDB would store the whole buffer.
  const standaloneBytes =
    bytes.length === bytes.buffer.byteLength ? (bytes as CardImage['bytes']) : new Uint8Array(bytes);
  // `crypto.subtle` isn't available on pages served over plain HTTP.
  const digest = crypto.subtle
    ? new Uint8Array(await crypto.subtle.digest('SHA-256', standaloneBytes))
    : sha256(standaloneBytes);
  const id = Array.from(digest.subarray(0, 16), (byte) => byte.toString(16).padStart(2, '0')).join('');
  return ok({ id, type, bytes: standaloneBytes });
}

/** Returns a name such as `<id>.png` or `<id>.svg`. */
export const imageFileName = ({ id, type }: CardImage): string => `${id}.${type.replaceAll(/^image\/|\+xml$/g, '')}`;

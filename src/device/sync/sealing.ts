/** Compresses and encrypts the text of a file, and opens it again. docs/formats.md describes the bytes. */
import { assert } from '#base/assert.ts';
import { failed, ok, type Result } from '#base/result.ts';
import { type Bytes, fromBase64 } from './base64.ts';
import { MAX_DECOMPRESSED_FILE_BYTES } from './sync-limits.ts';
import { readAtMost } from './read-at-most.ts';

const MAGIC = 'QSYN';
const FORMAT = 1;
const NONCE_AT = MAGIC.length + 1;
const CIPHERTEXT_AT = NONCE_AT + 12;

export interface SyncKey {
  /** Tells keys apart in the names of files, without giving the key away. */
  readonly id: string;
  readonly secret: CryptoKey;
}

/** Why a file cannot be read. */
export type UnsealError = 'damaged' | 'too-large' | 'newer-format';

export async function importSyncKey(base64: string): Promise<SyncKey> {
  const bytes = fromBase64(base64);
  assert(bytes?.length === 32, 'a key has 256 bits');
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes), 0, 4);
  return {
    id: Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join(''),
    secret: await crypto.subtle.importKey('raw', bytes, 'AES-GCM', false, ['encrypt', 'decrypt']),
  };
}

/** The name is authenticated too, so a file does not open under another one. */
const cipher = (name: string, iv: Bytes): AesGcmParams => ({
  name: 'AES-GCM',
  iv,
  additionalData: new TextEncoder().encode(name),
});

const streamOf = (bytes: Bytes): ReadableStream<Bytes> =>
  new ReadableStream({
    start: (controller) => {
      // In small chunks, so that decompressing can stop at the limit before it has used up the memory.
      for (let from = 0; from < bytes.length; from += 16_384) controller.enqueue(bytes.subarray(from, from + 16_384));
      controller.close();
    },
  });

/** `magic` has four letters, and says what kind of file this is. */
export async function encrypt({ secret }: SyncKey, magic: string, name: string, content: BufferSource): Promise<Bytes> {
  const nonce = crypto.getRandomValues(new Uint8Array(CIPHERTEXT_AT - NONCE_AT));
  const ciphertext = new Uint8Array(await crypto.subtle.encrypt(cipher(name, nonce), secret, content));
  const file = new Uint8Array(CIPHERTEXT_AT + ciphertext.length);
  file.set([...new TextEncoder().encode(magic), FORMAT, ...nonce]);
  file.set(ciphertext, CIPHERTEXT_AT);
  return file;
}

export async function decrypt(
  { secret }: SyncKey,
  magic: string,
  name: string,
  file: Bytes,
): Promise<Result<Bytes, UnsealError>> {
  const format = file[magic.length] ?? 0;
  if (new TextDecoder().decode(file.subarray(0, magic.length)) !== magic || format < FORMAT) return failed('damaged');
  if (format > FORMAT) return failed('newer-format');
  const nonce = file.slice(NONCE_AT, CIPHERTEXT_AT);
  return crypto.subtle.decrypt(cipher(name, nonce), secret, file.subarray(CIPHERTEXT_AT)).then(
    (content) => ok(new Uint8Array(content)),
    () => failed('damaged' as const),
  );
}

export async function seal(key: SyncKey, name: string, text: string): Promise<Bytes> {
  const packing = streamOf(new TextEncoder().encode(text)).pipeThrough(new CompressionStream('gzip'));
  return encrypt(key, MAGIC, name, await new Response(packing).arrayBuffer());
}

export async function unseal(key: SyncKey, name: string, file: Bytes): Promise<Result<string, UnsealError>> {
  const packed = await decrypt(key, MAGIC, name, file);
  if (!packed.ok) return packed;
  try {
    const text = await readAtMost(
      streamOf(packed.value).pipeThrough(new DecompressionStream('gzip')),
      MAX_DECOMPRESSED_FILE_BYTES,
    );
    return text === null ? failed('too-large') : ok(new TextDecoder().decode(text));
  } catch {
    // Browsers throw different errors for bad gzip data, and all of them mean the same here.
    return failed('damaged');
  }
}

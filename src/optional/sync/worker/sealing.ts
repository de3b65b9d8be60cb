/**
 * Sealing a file compresses and encrypts its text, and unsealing reverses that. docs/formats.md describes the format.
 */
import { assert } from '#base/assert.ts';
import { failed, ok, type Result } from '#base/result.ts';
import { type Bytes, fromBase64 } from '#device/storage/encoding/base64.ts';
import { MAX_DECOMPRESSED_FILE_BYTES } from './sync-limits.ts';
import { readAtMost } from './read-at-most.ts';

const MAGIC = 'QSYN';
const FORMAT_VERSION = 1;
// A file consists of the magic bytes, a one-byte format version, a 12-byte nonce and the ciphertext.
const NONCE_OFFSET = MAGIC.length + 1;
const CIPHERTEXT_OFFSET = NONCE_OFFSET + 12;

export interface SyncKey {
  /** Identifies the key in file names, without revealing it. */
  readonly id: string;
  readonly secret: CryptoKey;
}

/** The reason why a file can't be read. */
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

/** The file's name is authenticated too, so a renamed file fails to decrypt. */
const buildCipherParams = (name: string, iv: Bytes): AesGcmParams => ({
  name: 'AES-GCM',
  iv,
  additionalData: new TextEncoder().encode(name),
});

const toChunkedStream = (bytes: Bytes): ReadableStream<Bytes> =>
  new ReadableStream({
    start: (controller) => {
      // Use small chunks, so that decompression can stop at the size limit before it runs out of memory.
      for (let offset = 0; offset < bytes.length; offset += 16_384) {
        controller.enqueue(bytes.subarray(offset, offset + 16_384));
      }
      controller.close();
    },
  });

/** Returns the encrypted file with its header. `magic` is four letters that identify the kind of file. */
export async function encrypt({ secret }: SyncKey, magic: string, name: string, content: BufferSource): Promise<Bytes> {
  const nonce = crypto.getRandomValues(new Uint8Array(CIPHERTEXT_OFFSET - NONCE_OFFSET));
  const ciphertext = new Uint8Array(await crypto.subtle.encrypt(buildCipherParams(name, nonce), secret, content));
  const file = new Uint8Array(CIPHERTEXT_OFFSET + ciphertext.length);
  file.set([...new TextEncoder().encode(magic), FORMAT_VERSION, ...nonce]);
  file.set(ciphertext, CIPHERTEXT_OFFSET);
  return file;
}

/** Reverses `encrypt`. A wrong key or file name fails with `damaged`, just like corrupted content. */
export async function decrypt(
  { secret }: SyncKey,
  magic: string,
  name: string,
  file: Bytes,
): Promise<Result<Bytes, UnsealError>> {
  const formatVersion = file[magic.length] ?? 0;
  if (new TextDecoder().decode(file.subarray(0, magic.length)) !== magic || formatVersion < FORMAT_VERSION) {
    return failed('damaged');
  }
  if (formatVersion > FORMAT_VERSION) return failed('newer-format');
  const nonce = file.slice(NONCE_OFFSET, CIPHERTEXT_OFFSET);
  return crypto.subtle.decrypt(buildCipherParams(name, nonce), secret, file.subarray(CIPHERTEXT_OFFSET)).then(
    (content) => ok(new Uint8Array(content)),
    () => failed('damaged' as const),
  );
}

export async function seal(key: SyncKey, name: string, text: string): Promise<Bytes> {
  const gzipStream = toChunkedStream(new TextEncoder().encode(text)).pipeThrough(new CompressionStream('gzip'));
  return encrypt(key, MAGIC, name, await new Response(gzipStream).arrayBuffer());
}

export async function unseal(key: SyncKey, name: string, file: Bytes): Promise<Result<string, UnsealError>> {
  const decryptResult = await decrypt(key, MAGIC, name, file);
  if (!decryptResult.ok) return decryptResult;
  try {
    const textBytes = await readAtMost(
      toChunkedStream(decryptResult.value).pipeThrough(new DecompressionStream('gzip')),
      MAX_DECOMPRESSED_FILE_BYTES,
    );
    return textBytes === null ? failed('too-large') : ok(new TextDecoder().decode(textBytes));
  } catch {
    // Browsers throw different errors for invalid gzip data, and they all mean the same thing here.
    return failed('damaged');
  }
}

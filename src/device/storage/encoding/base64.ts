export type Bytes = Uint8Array<ArrayBuffer>;

/** There's a limit to how many arguments a call can have, so `String.fromCharCode` is called in chunks. */
const BYTES_PER_CALL = 0x4000;

export function toBase64(bytes: Uint8Array): string {
  let binary = '';
  for (let offset = 0; offset < bytes.length; offset += BYTES_PER_CALL) {
    binary += String.fromCharCode(...bytes.subarray(offset, offset + BYTES_PER_CALL));
  }
  return btoa(binary);
}

/** Ignores line breaks. Returns `null` if the text isn't valid base64. */
export function fromBase64(text: string): Bytes | null {
  let binary: string;
  try {
    binary = atob(text);
  } catch {
    return null;
  }
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < bytes.length; index++) bytes[index] = binary.charCodeAt(index);
  return bytes;
}

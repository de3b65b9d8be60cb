import type { Bytes } from '#device/storage/encoding/base64.ts';

/** Reads a stream to the end. Returns `null` as soon as it exceeds `maxBytes`, and rejects if the stream fails. */
export async function readAtMost(
  stream: ReadableStream<Uint8Array>,
  maxBytes: number,
  onChunk: () => void = () => {},
): Promise<Bytes | null> {
  const reader = stream.getReader();
  const chunks: Uint8Array[] = [];
  let totalBytes = 0;
  for (let result = await reader.read(); !result.done; result = await reader.read()) {
    totalBytes += result.value.length;
    if (totalBytes > maxBytes) {
      await reader.cancel();
      return null;
    }
    chunks.push(result.value);
    onChunk();
  }
  const bytes = new Uint8Array(totalBytes);
  let offset = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, offset);
    offset += chunk.length;
  }
  return bytes;
}

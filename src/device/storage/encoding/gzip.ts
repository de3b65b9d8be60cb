/**
 * Gzip helpers for both pages and workers. If the browser has no compression streams, `src/device/fallbacks` supplies a
 * polyfill.
 */

export const gzip = (blob: Blob): Promise<Blob> => pipeBlobThrough(blob, new CompressionStream('gzip'));

/** Rejects if the data isn't gzip, or is truncated. */
export const gunzip = (compressedBlob: Blob): Promise<Blob> =>
  pipeBlobThrough(compressedBlob, new DecompressionStream('gzip'));

const pipeBlobThrough = async (blob: Blob, stream: CompressionStream): Promise<Blob> =>
  new Blob([await new Response(blob.stream().pipeThrough(stream)).arrayBuffer()]);

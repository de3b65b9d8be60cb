/**
 * Sends requests to the worker that parses Anki packages. Each request gets a new worker, so its memory is freed
 * afterwards.
 */
import type { PreviewChunk } from '#device/workers/import/preview-chunks.ts';
import type { PackageResults, PackageReply, PackageRequest } from '#device/workers/package-worker.ts';
import type { PackageError } from '#device/workers/package/archive.ts';
import type { PackageDeck } from '#device/workers/package/read-package.ts';
import { askStorageWorker } from '../ask-storage-worker.ts';
import type { TypedWorker } from '../ask-worker.ts';

export type { PackageDeck };

/** `noReader` means that the worker's script couldn't be downloaded, or the worker ran out of memory. */
export type PackageReaderError = PackageError | 'noReader';

interface PackageWorkerOptions {
  readonly onProgress?: (fraction: number) => void;
  /** Receives all the preview chunks just before the result, so that none comes from a worker that was replaced. */
  readonly onChunks?: (chunks: readonly PreviewChunk[]) => void;
  readonly signal?: AbortSignal;
}

const startPackageWorker = (): TypedWorker<PackageRequest, PackageReply> =>
  new Worker(new URL('../../workers/package-worker.ts', import.meta.url), { type: 'module' });

/** Resolves with `null` if the worker fails or the signal aborts. */
export function askPackageWorker<Kind extends PackageRequest['kind']>(
  request: PackageRequest & { readonly kind: Kind },
  { onProgress, onChunks, signal }: PackageWorkerOptions = {},
): Promise<PackageResults[Kind] | null> {
  return askStorageWorker<PackageRequest, PackageReply, PackageResults[Kind] | null>(
    startPackageWorker,
    (worker, resolve) => {
      const chunks: PreviewChunk[] = [];
      signal?.addEventListener('abort', () => resolve(null));
      worker.addEventListener('message', ({ data }) => {
        if (data.kind === 'progress') onProgress?.(data.fraction);
        else if (data.kind === 'part') chunks.push(data);
        else {
          onChunks?.(chunks);
          resolve(data.answer as PackageResults[Kind]);
        }
      });
      worker.postMessage(request);
    },
  );
}

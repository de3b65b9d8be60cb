/** Asks the worker that reads Anki's packages. Each request has a worker of its own, whose memory ends with it. */
import type { PreviewChunk } from '#device/workers/import/preview-chunks.ts';
import type { PackageResults, PackageReply, PackageRequest } from '#device/workers/package-worker.ts';
import type { PackageError } from '#device/workers/package/archive.ts';
import type { PackageDeck } from '#device/workers/package/read-package.ts';
import { askStorageWorker } from '../ask-storage-worker.ts';
import type { TypedWorker } from '../ask-worker.ts';

export type { PackageDeck };

/** `noReader` means that the worker could not be downloaded, or has run out of memory. */
export type PackageReaderError = PackageError | 'noReader';

interface Listeners {
  readonly onProgress?: (fraction: number) => void;
  /** Gets all parts just before the answer, so that none comes from a worker that was replaced. */
  readonly onParts?: (parts: readonly PreviewChunk[]) => void;
  readonly signal?: AbortSignal;
}

const startPackageWorker = (): TypedWorker<PackageRequest, PackageReply> =>
  new Worker(new URL('../../workers/package-worker.ts', import.meta.url), { type: 'module' });

/** Resolves with `null` if the worker fails or the signal aborts. */
export function askPackageWorker<Kind extends PackageRequest['kind']>(
  request: PackageRequest & { readonly kind: Kind },
  { onProgress, onParts, signal }: Listeners = {},
): Promise<PackageResults[Kind] | null> {
  return askStorageWorker<PackageRequest, PackageReply, PackageResults[Kind] | null>(
    startPackageWorker,
    (worker, resolve) => {
      const parts: PreviewChunk[] = [];
      signal?.addEventListener('abort', () => resolve(null));
      worker.addEventListener('message', ({ data }) => {
        if (data.kind === 'progress') onProgress?.(data.fraction);
        else if (data.kind === 'part') parts.push(data);
        else {
          onParts?.(parts);
          resolve(data.answer as PackageResults[Kind]);
        }
      });
      worker.postMessage(request);
    },
  );
}

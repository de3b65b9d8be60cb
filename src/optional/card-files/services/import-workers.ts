/** Sends requests to the workers that parse card files. Each request gets a new worker, so its memory is freed afterwards. */
import { failed, ok, type Result } from '#base/result.ts';
import type { ReadMediaFile } from '#device/storage/named-images.ts';
import type { TextRequest } from '#optional/card-files/worker/import/text-requests.ts';
import type { PreviewChunk, WorkerReply } from '#optional/card-files/worker/import/worker-replies.ts';
import type { PackageRequest } from '#optional/card-files/worker/package-worker.ts';
import { askStorageWorker } from '#device/services/ask-storage-worker.ts';

export const startTextWorker = (): Worker =>
  new Worker(new URL('../worker/import-worker.ts', import.meta.url), { type: 'module' });

export const startPackageWorker = (): Worker =>
  new Worker(new URL('../worker/package-worker.ts', import.meta.url), { type: 'module' });

type ImportRequest = TextRequest | PackageRequest;

interface WorkerOptions {
  readonly onProgress?: (fraction: number) => void;
  readonly readMediaFile?: ReadMediaFile;
  readonly signal?: AbortSignal;
}

/** `noReader` means that the worker's script couldn't be downloaded, or that the worker ran out of memory. */
export type ImportWorkerError = 'noReader' | 'unreadable';

type WorkerResult<Answer> = Result<
  { readonly answer: Answer; readonly chunks: readonly PreviewChunk[] },
  ImportWorkerError
>;

export async function askImportWorker<Answer>(
  startWorker: () => Worker,
  request: ImportRequest,
  { onProgress, readMediaFile, signal }: WorkerOptions = {},
): Promise<WorkerResult<Answer>> {
  const result = await askStorageWorker<ImportRequest, WorkerReply<Answer>, WorkerResult<Answer>>(
    startWorker,
    (worker, resolve) => {
      const chunks: PreviewChunk[] = [];
      let mediaQueue = Promise.resolve();
      const giveUp = (): void => resolve(failed('unreadable'));
      if (signal?.aborted) return giveUp();
      signal?.addEventListener('abort', giveUp);
      worker.addEventListener('message', ({ data }) => {
        if (data.kind === 'progress') onProgress?.(data.fraction);
        else if (data.kind === 'part') chunks.push(data);
        else if (data.kind === 'done') resolve(ok({ answer: data.answer, chunks }));
        else {
          mediaQueue = mediaQueue
            .then(() => readMediaFile?.(data.name, data.maxBytes))
            .then((bytes) => worker.postMessage({ kind: 'medium', bytes }), giveUp);
        }
      });
      worker.postMessage(request);
    },
  );
  return result ?? failed('noReader');
}

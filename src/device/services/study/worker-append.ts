import { ok } from '#base/result.ts';
import type { EventBody, ProgressEvent } from '#study/progress/log/event.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import type { AppendReply, AppendRequest, LogNames } from '#device/workers/log-worker.ts';
import { askStorageWorker } from '../ask-storage-worker.ts';
import type { TypedWorker } from '../ask-worker.ts';

type Append = ProgressStore['append'];

/** An import's events are up to 100 KB each. Sending only a few at a time doesn't delay a frame. */
const EVENTS_PER_MESSAGE = 4;

const startLogWorker = (): TypedWorker<AppendRequest, AppendReply> =>
  new Worker(new URL('../../workers/log-worker.ts', import.meta.url), { type: 'module' });

/**
 * Appends events to the log in a worker. Resolves with `null` if the worker is unavailable or fails, and the caller can
 * then retry with the same token.
 */
export function appendInWorker(
  names: LogNames,
  ...[bodies, time, token, onProgress]: Required<Parameters<Append>>
): Promise<Awaited<ReturnType<Append>> | null> {
  return askStorageWorker(startLogWorker, (worker, resolve) => {
    let sentCount = 0;
    const sendNext = (): void => {
      const batch: readonly EventBody[] = bodies.slice(sentCount, (sentCount += EVENTS_PER_MESSAGE));
      // Once all the events have been sent, a final message tells the worker to append them.
      worker.postMessage(batch.length > 0 ? { bodies: batch } : { ...names, time, token });
    };
    // The worker only sends back the events' heads, so the last branch merges them with the bodies that we already
    // have.
    worker.addEventListener('message', ({ data }) => {
      if (data.kind === 'received') sendNext();
      else if (data.kind === 'progress') onProgress(data.fraction);
      else if (!data.heads.ok) resolve(data.heads);
      else resolve(ok(data.heads.value.map((head, index) => ({ ...bodies[index], ...head }) as ProgressEvent)));
    });
    sendNext();
  });
}

import { ok } from '#base/result.ts';
import type { EventBody, ProgressEvent } from '#study/progress/log/event.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import type { AppendReply, AppendRequest, LogNames } from '#device/workers/log-worker.ts';
import { askStorageWorker } from '../ask-storage-worker.ts';
import type { TypedWorker } from '../ask-worker.ts';

type Append = ProgressStore['append'];

/** An event of an import has up to 100 KB. Sending so few does not delay a frame. */
const EVENTS_PER_MESSAGE = 4;

const startLogWorker = (): TypedWorker<AppendRequest, AppendReply> =>
  new Worker(new URL('../../workers/log-worker.ts', import.meta.url), { type: 'module' });

/** Resolves with `null` if the worker fails. The caller can then repeat the call with the same token. */
export function appendInWorker(
  names: LogNames,
  ...[bodies, time, token, onProgress]: Required<Parameters<Append>>
): Promise<Awaited<ReturnType<Append>> | null> {
  return askStorageWorker(startLogWorker, (worker, resolve) => {
    let sent = 0;
    const sendNext = (): void => {
      const part: readonly EventBody[] = bodies.slice(sent, (sent += EVENTS_PER_MESSAGE));
      worker.postMessage(part.length > 0 ? { bodies: part } : { ...names, time, token });
    };
    worker.addEventListener('message', ({ data }) => {
      if (data.kind === 'received') sendNext();
      else if (data.kind === 'progress') onProgress(data.fraction);
      else if (!data.heads.ok) resolve(data.heads);
      else resolve(ok(data.heads.value.map((head, index) => ({ ...bodies[index], ...head }) as ProgressEvent)));
    });
    sendNext();
  });
}

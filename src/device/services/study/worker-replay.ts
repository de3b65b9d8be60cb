import type { LogEvent } from '#study/progress/log/event.ts';
import type { ReplayedRows } from '#study/progress/projections/replay.ts';
import type { RebuildReply, RebuildRequest } from '#device/workers/log-replay.ts';
import { askWorker, type TypedWorker } from '../ask-worker.ts';

export type ReplayWorker = TypedWorker<RebuildRequest, RebuildReply>;

/** Small enough that sending one message to the worker doesn't delay a frame. */
const EVENTS_PER_MESSAGE = 2000;

export const startReplayWorker = (): ReplayWorker =>
  new Worker(new URL('../../workers/rebuild-worker.ts', import.meta.url), { type: 'module' });

/** Replays a log in a worker. Resolves with `null` if the worker is unavailable or fails. */
export function replayInWorker(
  events: readonly LogEvent[],
  onProgress: (fraction: number) => void,
  startWorker: (() => ReplayWorker) | null = startReplayWorker,
): Promise<ReplayedRows | null> {
  return askWorker(startWorker, (worker, resolve) => {
    let sentCount = 0;
    const sendNext = (): void => {
      if (sentCount >= events.length) return worker.postMessage({ kind: 'replay' });
      worker.postMessage({ kind: 'addEvents', events: events.slice(sentCount, sentCount + EVENTS_PER_MESSAGE) });
      sentCount += EVENTS_PER_MESSAGE;
    };
    worker.addEventListener('message', ({ data }) => {
      if (data.kind === 'eventsAdded') sendNext();
      else if (data.kind === 'replayed') onProgress(data.events / events.length);
      else resolve(data.rows);
    });
    sendNext();
  });
}

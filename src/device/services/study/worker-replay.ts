import type { LogEvent } from '#study/progress/log/event.ts';
import type { ReplayedRows } from '#study/progress/projections/replay.ts';
import type { RebuildReply, RebuildRequest } from '#device/workers/log-replay.ts';
import { askWorker, type TypedWorker } from '../ask-worker.ts';

export type ReplayWorker = TypedWorker<RebuildRequest, RebuildReply>;

/** How many events one message to the worker contains. Sending so few does not delay a frame. */
const EVENTS_PER_MESSAGE = 2000;

export const startReplayWorker = (): ReplayWorker =>
  new Worker(new URL('../../workers/rebuild-worker.ts', import.meta.url), { type: 'module' });

/** Replays a log in a worker. Resolves with `null` if that is not possible. */
export function replayInWorker(
  events: readonly LogEvent[],
  onProgress: (fraction: number) => void,
  start: (() => ReplayWorker) | null = startReplayWorker,
): Promise<ReplayedRows | null> {
  return askWorker(start, (worker, resolve) => {
    let sent = 0;
    const sendNext = (): void => {
      if (sent >= events.length) return worker.postMessage({ kind: 'replay' });
      worker.postMessage({ kind: 'addEvents', events: events.slice(sent, sent + EVENTS_PER_MESSAGE) });
      sent += EVENTS_PER_MESSAGE;
    };
    worker.addEventListener('message', ({ data }) => {
      if (data.kind === 'eventsAdded') sendNext();
      else if (data.kind === 'replayed') onProgress(data.events / events.length);
      else resolve(data.rows);
    });
    sendNext();
  });
}

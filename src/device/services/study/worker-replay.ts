import type { ReplayInWorker } from '#device/storage/rebuild.ts';
import type { RebuildTasks } from '#device/workers/rebuild-worker.ts';
import { callWorker, type StartWorker } from '../call-worker.ts';

/** Small enough that sending one message to the worker doesn't delay a frame. */
const EVENTS_PER_MESSAGE = 2000;

const startRebuildWorker: StartWorker<RebuildTasks> = () =>
  new Worker(new URL('../../workers/rebuild-worker.ts', import.meta.url), { type: 'module' });

export const replayInWorker: ReplayInWorker = (events, onProgress) =>
  callWorker(startRebuildWorker, 'replayPageLog', null, {
    report: (replayedCount) => onProgress(replayedCount / events.length),
    ask: async (start) => events.slice(start, start + EVENTS_PER_MESSAGE),
  });

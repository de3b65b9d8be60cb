import { ok } from '#base/result.ts';
import type { EventBody, ProgressEvent } from '#study/progress/log/event.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import type { LogNames, LogTasks } from '#device/workers/log-worker.ts';
import { callWorker, type StartWorker } from '../call-worker.ts';
import { restartIfFrozen } from '../restart-if-frozen.ts';

/** An import's events are up to 100 KB each. Sending only a few at a time doesn't delay a frame. */
const EVENTS_PER_MESSAGE = 4;

const startLogWorker: StartWorker<LogTasks> = () =>
  new Worker(new URL('../../workers/log-worker.ts', import.meta.url), { type: 'module' });

/**
 * Appends events to the log in a worker. Resolves with `null` if the worker fails, and the caller can then retry with
 * the same token.
 */
export async function appendInWorker(
  names: LogNames,
  bodies: readonly EventBody[],
  time: Instant,
  token: string,
  report: (fraction: number) => void,
): Promise<Awaited<ReturnType<ProgressStore['append']>> | null> {
  const ask = async (start: number) => bodies.slice(start, start + EVENTS_PER_MESSAGE);
  const heads = await restartIfFrozen((signal) =>
    callWorker(startLogWorker, 'append', { ...names, time, token }, { report, ask }, signal),
  );
  if (!heads?.ok) return heads;
  return ok(heads.value.map((head, index) => ({ ...bodies[index], ...head }) as ProgressEvent));
}

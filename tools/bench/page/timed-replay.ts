import { replayInWorker } from '#services/study/worker-replay.ts';
import { storedHistory } from '../replay.bench.ts';

/** In milliseconds. */
export interface ReplayTimes {
  readonly inWorker: number;
  readonly withHandOver: number;
}

/** Measures the replay inside a worker, and then the same with sending the log there and getting the rows back. */
export async function timeReplay(reviews: number): Promise<ReplayTimes> {
  const worker = new Worker(new URL('./replay-worker.ts', import.meta.url), { type: 'module' });
  const inWorker = await new Promise<number>((resolve, reject) => {
    worker.addEventListener('message', ({ data }: MessageEvent<number>) => resolve(data));
    worker.addEventListener('error', ({ message }) => reject(new Error(message)));
    worker.postMessage(reviews);
  });
  worker.terminate();

  const events = storedHistory(reviews);
  const start = performance.now();
  const rows = await replayInWorker(events, () => {});
  if (rows === null) throw new Error('The worker failed.');
  return { inWorker, withHandOver: performance.now() - start };
}

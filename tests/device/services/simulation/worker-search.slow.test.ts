import { expect, test } from 'vitest';
import type { SearchOptions } from '#device/services/simulation/search-service.ts';
import { runSearch, type SearchWorker } from '#device/services/simulation/worker-search.ts';
import { createSearcher, type ProtocolSearchRequest, type SearchReply } from '#device/workers/protocol-search.ts';

const request: ProtocolSearchRequest = { protocol: 'two-phase-commit', limit: 50_000 };
const defaultOptions: SearchOptions = { onProgress: () => {}, signal: new AbortController().signal };

/**
 * Runs the worker's code on this thread. Messages are cloned, as they are between threads, and replies stop once the
 * worker is terminated.
 */
function createLocalWorker(): SearchWorker & { isTerminated: boolean } {
  let onMessage = (_event: { readonly data: SearchReply }): void => {};
  const handleRequest = createSearcher((reply) => !worker.isTerminated && onMessage({ data: structuredClone(reply) }));
  const worker = {
    isTerminated: false,
    postMessage: (message: ProtocolSearchRequest) => void handleRequest(structuredClone(message)),
    addEventListener: (type: string, listener: typeof onMessage) => {
      if (type === 'message') onMessage = listener;
    },
    terminate: () => {
      worker.isTerminated = true;
    },
  };
  return worker as SearchWorker & { isTerminated: boolean };
}

const failingWorker: SearchWorker = {
  postMessage: () => {},
  addEventListener: (type: string, listener: unknown) => {
    if (type === 'error') queueMicrotask(listener as () => void);
  },
  terminate: () => {},
};

test('a search in a worker gives the same answer as on this thread, reports its progress, and terminates the worker', async () => {
  const worker = createLocalWorker();
  const stateCounts: number[] = [];
  const answer = await runSearch(
    request,
    { ...defaultOptions, onProgress: ({ states }) => stateCounts.push(states) },
    () => worker,
  );
  // 4,682 is the number of states that the search visits. It changes if the protocol or its bounds do.
  expect(answer).toMatchObject({ kind: 'holds', states: 4682 });
  expect(stateCounts).toHaveLength(2);
  expect(worker.isTerminated).toBe(true);
  expect(await runSearch(request, defaultOptions, null)).toEqual(answer);
});

test('if the worker cannot be started, or if it fails, the search runs on this thread', async () => {
  const failToStart = () => {
    throw new Error('refused');
  };
  expect(await runSearch(request, defaultOptions, failToStart)).toMatchObject({ kind: 'holds' });
  expect(await runSearch(request, defaultOptions, () => failingWorker)).toMatchObject({ kind: 'holds' });
});

test.each([
  ['in a worker', createLocalWorker],
  ['on this thread', null],
])('a search %s stops when it is aborted, and reports nothing more', async (_, startWorker) => {
  const controller = new AbortController();
  const stateCounts: number[] = [];
  const onProgress = ({ states }: { readonly states: number }) => {
    stateCounts.push(states);
    controller.abort();
  };
  expect(await runSearch(request, { onProgress, signal: controller.signal }, startWorker)).toEqual({ kind: 'stopped' });
  expect(stateCounts).toHaveLength(1);
});

test('a search that is already aborted does not start a worker', async () => {
  const worker = createLocalWorker();
  let startCount = 0;
  const startWorker = () => {
    startCount++;
    return worker;
  };
  expect(await runSearch(request, { ...defaultOptions, signal: AbortSignal.abort() }, startWorker)).toEqual({
    kind: 'stopped',
  });
  expect(startCount).toBe(0);
});

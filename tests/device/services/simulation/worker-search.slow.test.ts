import { expect, test, vi } from 'vitest';
import type { SearchOptions } from '#device/services/simulation/search-service.ts';
import { workerSearches } from '#device/services/simulation/worker-search.ts';
import { searchProtocol, type ProtocolSearchRequest } from '#device/workers/protocol-search.ts';
import { crash, stubWorker } from '#tests/support/stub-worker.ts';

const request: ProtocolSearchRequest = { protocol: 'two-phase-commit', limit: 50_000 };
const defaultOptions: SearchOptions = { onProgress: () => {}, signal: new AbortController().signal };

test('a search in a worker reports its progress, and terminates the worker', async () => {
  const workers = stubWorker({ searchProtocol });
  const stateCounts: number[] = [];
  const answer = await workerSearches.run(request, {
    ...defaultOptions,
    onProgress: ({ states }) => stateCounts.push(states),
  });
  // 4,682 is the number of states that the search visits. It changes if the protocol or its bounds do.
  expect(answer).toMatchObject({ kind: 'holds', states: 4682 });
  expect(stateCounts).toHaveLength(2);
  expect(workers).toMatchObject([{ isTerminated: true }]);
});

test('if the worker fails, the outcome says so', async () => {
  stubWorker({ searchProtocol: crash });
  expect(await workerSearches.run(request, defaultOptions)).toEqual({
    kind: 'failed',
    why: expect.stringMatching(/^The solver failed/),
  });
});

test('a search stops when it is aborted, and reports nothing more', async () => {
  const workers = stubWorker({ searchProtocol });
  const controller = new AbortController();
  const onProgress = vi.fn(() => controller.abort());
  expect(await workerSearches.run(request, { onProgress, signal: controller.signal })).toEqual({ kind: 'stopped' });
  expect(onProgress).toHaveBeenCalledOnce();
  expect(workers).toMatchObject([{ isTerminated: true }]);
});

test('a search that is already aborted does not start a worker', async () => {
  const workers = stubWorker({ searchProtocol });
  expect(await workerSearches.run(request, { ...defaultOptions, signal: AbortSignal.abort() })).toEqual({
    kind: 'stopped',
  });
  expect(workers).toEqual([]);
});

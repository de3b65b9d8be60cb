import type {
  SearchWorkerResult,
  SearchWorkerRequest,
  SearchReply,
  ProtocolSearchRequest,
} from '#device/workers/protocol-search.ts';
import { askWorker, type TypedWorker } from '../ask-worker.ts';
import type { ProofOutcome, SearchOptions, SearchOutcome, PathOutcome } from './search-service.ts';
import type { ProofRequest, PathRequest } from '#device/workers/puzzle-proof.ts';

export type SearchWorker = TypedWorker<SearchWorkerRequest, SearchReply>;

/** Even a slow phone explores this many simulated states well within 50 ms, so the page stays responsive. */
const WORLDS_PER_SLICE = 50;
const SLICES_PER_PROGRESS_REPORT = 40;

const startSearchWorker = (): SearchWorker =>
  new Worker(new URL('../../workers/search-worker.ts', import.meta.url), { type: 'module' });

type WorkerFactory = (() => SearchWorker) | null;
type Outcome = SearchWorkerResult | { readonly kind: 'stopped' };

/**
 * Searches in a worker, which is terminated when the search ends. If the worker is unavailable or fails, this searches
 * on the main thread in slices.
 */
export const runSearch = (
  request: ProtocolSearchRequest,
  options: SearchOptions,
  startWorker: WorkerFactory = startSearchWorker,
) => searchWithFallback(request, options, startWorker) as Promise<SearchOutcome>;

/** Like `runSearch`, but for the goal of a puzzle. */
export const runProof = (
  request: ProofRequest,
  options: SearchOptions,
  startWorker: WorkerFactory = startSearchWorker,
) => searchWithFallback(request, options, startWorker) as Promise<ProofOutcome>;

/** Like `runSearch`, but for the path from a player's position to the goal. */
export const runPathSearch = (
  request: PathRequest,
  options: SearchOptions,
  startWorker: WorkerFactory = startSearchWorker,
) => searchWithFallback(request, options, startWorker) as Promise<PathOutcome>;

async function searchWithFallback(
  request: SearchWorkerRequest,
  options: SearchOptions,
  startWorker: WorkerFactory,
): Promise<Outcome> {
  const { onProgress, signal } = options;
  if (signal.aborted) return { kind: 'stopped' };
  const outcome = await askWorker<SearchWorkerRequest, SearchReply, Outcome>(startWorker, (worker, resolve) => {
    signal.addEventListener('abort', () => resolve({ kind: 'stopped' }), { once: true });
    worker.addEventListener('message', ({ data }) => {
      if (data.kind === 'answer') resolve(data.answer);
      else if (!signal.aborted) onProgress(data.progress);
    });
    worker.postMessage(request);
  });
  return outcome ?? searchOnMainThread(request, options);
}

async function searchOnMainThread(
  request: SearchWorkerRequest,
  { onProgress, signal }: SearchOptions,
): Promise<Outcome> {
  const { runSearchRequest } = await import('#device/workers/protocol-search.ts');
  const steps = runSearchRequest(request, WORLDS_PER_SLICE);
  for (let slice = 1; ; slice++) {
    if (signal.aborted) return { kind: 'stopped' };
    const step = await steps.next();
    if (step.done) return step.value;
    if (slice % SLICES_PER_PROGRESS_REPORT === 0) onProgress(step.value);
    await yieldToPage();
  }
}

/** Lets the page handle taps and paint before the search continues. */
const yieldToPage = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

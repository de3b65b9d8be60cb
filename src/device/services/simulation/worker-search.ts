import type { SearchWorkerResult, SearchWorkerRequest, SearchReply } from '#device/workers/protocol-search.ts';
import { askWorker, type TypedWorker } from '../ask-worker.ts';
import type {
  ProofOutcome,
  ProofRequest,
  SearchOptions,
  SearchOutcome,
  ProtocolSearchRequest,
  PathOutcome,
  PathRequest,
} from './search-service.ts';

export type SearchWorker = TypedWorker<SearchWorkerRequest, SearchReply>;

/** Even a slow phone expands this many worlds well within 50 ms, so the page still responds at once. */
const WORLDS_PER_SLICE = 50;
const SLICES_PER_REPORT = 40;

const startSearchWorker = (): SearchWorker =>
  new Worker(new URL('../../workers/search-worker.ts', import.meta.url), { type: 'module' });

type Start = (() => SearchWorker) | null;
type Outcome = SearchWorkerResult | { readonly kind: 'stopped' };

/**
 * Searches in a worker, which ends with the search. If there is no worker or if it fails, searches on this thread in
 * slices.
 */
export const runSearch = (question: ProtocolSearchRequest, options: SearchOptions, start: Start = startSearchWorker) =>
  answerTo(question, options, start) as Promise<SearchOutcome>;

/** Like `runSearch`, but for the goal of a puzzle. */
export const runProof = (question: ProofRequest, options: SearchOptions, start: Start = startSearchWorker) =>
  answerTo(question, options, start) as Promise<ProofOutcome>;

/** Like `runSearch`, but for the path from a player's position to the goal. */
export const runPathSearch = (question: PathRequest, options: SearchOptions, start: Start = startSearchWorker) =>
  answerTo(question, options, start) as Promise<PathOutcome>;

async function answerTo(question: SearchWorkerRequest, options: SearchOptions, start: Start): Promise<Outcome> {
  const { onProgress, signal } = options;
  if (signal.aborted) return { kind: 'stopped' };
  const answer = await askWorker<SearchWorkerRequest, SearchReply, Outcome>(start, (worker, resolve) => {
    signal.addEventListener('abort', () => resolve({ kind: 'stopped' }), { once: true });
    worker.addEventListener('message', ({ data }) => {
      if (data.kind === 'answer') resolve(data.answer);
      else if (!signal.aborted) onProgress(data.progress);
    });
    worker.postMessage(question);
  });
  return answer ?? searchOnThisThread(question, options);
}

async function searchOnThisThread(
  question: SearchWorkerRequest,
  { onProgress, signal }: SearchOptions,
): Promise<Outcome> {
  const { runSearchRequest } = await import('#device/workers/protocol-search.ts');
  const steps = runSearchRequest(question, WORLDS_PER_SLICE);
  for (let slice = 1; ; slice++) {
    if (signal.aborted) return { kind: 'stopped' };
    const step = await steps.next();
    if (step.done) return step.value;
    if (slice % SLICES_PER_REPORT === 0) onProgress(step.value);
    await yieldToPage();
  }
}

/** Lets the page respond to taps and paint before the search goes on. */
const yieldToPage = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

import type {
  ProofOutcome,
  ProofRequest,
  SearchOptions,
  SearchOutcome,
  ProtocolSearchRequest,
  SearchService,
  PathOutcome,
  PathRequest,
} from '#device/services/simulation/search-service.ts';

/** A search that the app has started. The test reports its progress and decides how it ends. */
export interface FakeSearch<Question = ProtocolSearchRequest, Outcome = SearchOutcome> {
  readonly question: Question;
  readonly signal: AbortSignal;
  readonly progress: SearchOptions['onProgress'];
  readonly end: (outcome: Outcome) => void;
  /** Makes the search fail, as it does if its code cannot be loaded. */
  readonly fail: (error: Error) => void;
}

type Stopped = Extract<SearchOutcome, { kind: 'stopped' }>;

/** Searches that make no progress by themselves, but stop when they are aborted. */
export function fakeSearches(): SearchService & {
  readonly asked: readonly FakeSearch[];
  readonly proofs: readonly FakeSearch<ProofRequest, ProofOutcome>[];
  readonly paths: readonly FakeSearch<PathRequest, PathOutcome>[];
} {
  const asked: FakeSearch[] = [];
  const proofs: FakeSearch<ProofRequest, ProofOutcome>[] = [];
  const paths: FakeSearch<PathRequest, PathOutcome>[] = [];
  const heldIn =
    <Question, Outcome>(list: FakeSearch<Question, Outcome | Stopped>[]) =>
    (question: Question, { onProgress, signal }: SearchOptions) =>
      new Promise<Outcome | Stopped>((resolve, reject) => {
        signal.addEventListener('abort', () => resolve({ kind: 'stopped' }), { once: true });
        list.push({ question, signal, progress: onProgress, end: resolve, fail: reject });
      });
  return { asked, proofs, paths, run: heldIn(asked), prove: heldIn(proofs), findPath: heldIn(paths) };
}

import type {
  ProofOutcome,
  SearchOptions,
  SearchOutcome,
  SearchService,
  PathOutcome,
} from '#device/services/simulation/search-service.ts';
import type { ProofRequest, PathRequest } from '#device/workers/puzzle-proof.ts';
import type { ProtocolSearchRequest } from '#device/workers/protocol-search.ts';

/** A search that the app has started. The test reports its progress and decides how it ends. */
export interface FakeSearch<Question = ProtocolSearchRequest, Outcome = SearchOutcome> {
  readonly question: Question;
  readonly signal: AbortSignal;
  readonly progress: SearchOptions['onProgress'];
  readonly end: (outcome: Outcome) => void;
  /** Makes the search fail, as it would if its code couldn't be loaded. */
  readonly fail: (error: Error) => void;
}

type StoppedOutcome = Extract<SearchOutcome, { kind: 'stopped' }>;

/**
 * Fake searches that never progress by themselves, but stop when they're aborted. Calls to `run`, `prove` and
 * `findPath` are recorded in `asked`, `proofs` and `paths` respectively.
 */
export function fakeSearches(): SearchService & {
  readonly asked: readonly FakeSearch[];
  readonly proofs: readonly FakeSearch<ProofRequest, ProofOutcome>[];
  readonly paths: readonly FakeSearch<PathRequest, PathOutcome>[];
} {
  const asked: FakeSearch[] = [];
  const proofs: FakeSearch<ProofRequest, ProofOutcome>[] = [];
  const paths: FakeSearch<PathRequest, PathOutcome>[] = [];
  const recordCallsIn =
    <Question, Outcome>(searches: FakeSearch<Question, Outcome | StoppedOutcome>[]) =>
    (question: Question, { onProgress, signal }: SearchOptions) =>
      new Promise<Outcome | StoppedOutcome>((resolve, reject) => {
        signal.addEventListener('abort', () => resolve({ kind: 'stopped' }), { once: true });
        searches.push({ question, signal, progress: onProgress, end: resolve, fail: reject });
      });
  return {
    asked,
    proofs,
    paths,
    run: recordCallsIn(asked),
    prove: recordCallsIn(proofs),
    findPath: recordCallsIn(paths),
  };
}

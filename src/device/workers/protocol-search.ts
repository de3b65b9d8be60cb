/**
 * Tries everything that can happen in a protocol's cluster, in every order, and puts the result into words. It works in
 * slices, and knows nothing about threads or clocks.
 */
import type { ProtocolExample } from '#simulation/protocols/kit/catalog-entry.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { toSearchAnswer, type SearchAnswer } from '#simulation/protocols/kit/search-answer.ts';
import { allowScriptedFaults } from '#simulation/protocols/kit/allow-scripted-faults.ts';
import { buildExample, describeVariationError, type ExampleVariation } from '#simulation/protocols/kit/variation.ts';
import { brokenInvariant } from '#simulation/simulator/checkers/invariants.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { searchInSlices, type SearchProgress } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import {
  searchPathToGoal,
  proveRoundInSlices,
  type RoundProofResult,
  type ProofRequest,
  type InconclusiveResult,
  type PathSearchResult,
  type PathRequest,
} from './puzzle-proof.ts';

export interface ProtocolSearchRequest extends ExampleVariation {
  /** The id of a protocol in the catalog. */
  readonly protocol: string;
  /** The number of worlds after which the search gives up. */
  readonly limit: number;
  /**
   * The moves of the run that the learner has just seen, as sentences. The search allows at least the faults among
   * them.
   */
  readonly shown?: readonly string[];
}

export type ProtocolSearchResult = SearchAnswer | InconclusiveResult;

/**
 * What the search worker can be asked: whether a cluster keeps its invariants, whether a puzzle's goal can be reached, or
 * how a player gets there from the present position.
 */
export type SearchWorkerRequest = ProtocolSearchRequest | ProofRequest | PathRequest;
export type SearchWorkerResult = ProtocolSearchResult | RoundProofResult | PathSearchResult;

export type SearchReply =
  | { readonly kind: 'progress'; readonly progress: SearchProgress }
  | { readonly kind: 'answer'; readonly answer: SearchWorkerResult };

/** Yields its progress each time it has expanded `slice` worlds. The caller can stop at any yield. */
export async function* searchProtocol(
  { protocol, limit, shown = [], ...variation }: ProtocolSearchRequest,
  slice?: number,
): AsyncGenerator<SearchProgress, ProtocolSearchResult> {
  const load = Object.hasOwn(protocolCatalog, protocol) ? protocolCatalog[protocol] : undefined;
  if (load === undefined) return { kind: 'failed', why: `There is no protocol “${protocol}”.` };
  const entry = await load();
  const varied = buildExample(entry, variation);
  if (!varied.ok) return { kind: 'failed', why: `${entry.name}: ${describeVariationError(varied.error)}.` };
  const answer = yield* searchingWithFaults(varied.value, limit, shown, slice);
  const missing = entry.brokenRules[variation.broken ?? ''];
  return answer.kind === 'found' && missing !== undefined ? { ...answer, missing } : answer;
}

/**
 * Searches the example as it is, and then with the faults that the learner has seen. The first search is small enough
 * for any phone, and may already find a broken invariant.
 */
async function* searchingWithFaults(
  example: ProtocolExample<AnyProtocol>,
  limit: number,
  shown: readonly string[],
  slice: number | undefined,
): AsyncGenerator<SearchProgress, ProtocolSearchResult> {
  const answer = yield* searchingExample(example, limit, slice);
  const withFaults = allowScriptedFaults(example, shown);
  if (answer.kind !== 'holds' || withFaults === null) return answer;
  const wider = yield* searchingExample(withFaults, limit, slice);
  return wider.kind === 'unknown' ? { ...answer, hasFewerFaults: true } : wider;
}

async function* searchingExample(
  example: ProtocolExample<AnyProtocol>,
  limit: number,
  slice: number | undefined,
): AsyncGenerator<SearchProgress, ProtocolSearchResult> {
  const result = yield* searchInSlices(
    systemOf(example.config, example.within),
    (world) => brokenInvariant(example.invariants, world) !== null,
    {
      limit,
      withDigest: true,
      ...(example.withoutIdlePackets && { representative: example.withoutIdlePackets }),
      ...(slice !== undefined && { slice }),
    },
  );
  return result.kind === 'unknown'
    ? { kind: 'unknown', states: result.states, limit }
    : toSearchAnswer(example, result);
}

/** Chooses the search that can answer the question, and starts it. */
export function runSearchRequest(
  question: SearchWorkerRequest,
  slice?: number,
): AsyncGenerator<SearchProgress, SearchWorkerResult> {
  if ('made' in question) return searchPathToGoal(question, slice);
  return 'goal' in question ? proveRoundInSlices(question, slice) : searchProtocol(question, slice);
}

/** Answers a question with a search, and reports the progress on the way. */
export function createSearcher(
  reply: (message: SearchReply) => void,
): (question: SearchWorkerRequest) => Promise<void> {
  return async (question) => {
    const steps = runSearchRequest(question);
    let step = await steps.next();
    for (; !step.done; step = await steps.next()) reply({ kind: 'progress', progress: step.value });
    reply({ kind: 'answer', answer: step.value });
  };
}

/**
 * Explores everything that can happen in a protocol's cluster, in every order, and describes the result. The search
 * runs in slices, and doesn't depend on threads or clocks.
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
  /** The ID of a protocol in `protocolCatalog`. */
  readonly protocol: string;
  /** The search gives up after this many worlds. */
  readonly limit: number;
  /**
   * The moves of the run that the learner has just watched, as script lines. The search allows at least the faults that
   * they include.
   */
  readonly shown?: readonly string[];
}

export type ProtocolSearchResult = SearchAnswer | InconclusiveResult;

/**
 * The search worker answers three kinds of request: whether a cluster maintains its invariants, whether a puzzle's goal
 * is reachable, and how a player can reach it from the current position.
 */
export type SearchWorkerRequest = ProtocolSearchRequest | ProofRequest | PathRequest;
export type SearchWorkerResult = ProtocolSearchResult | RoundProofResult | PathSearchResult;

/** The search worker's replies: any number of progress reports, and then the answer. */
export type SearchReply =
  | { readonly kind: 'progress'; readonly progress: SearchProgress }
  | { readonly kind: 'answer'; readonly answer: SearchWorkerResult };

/** Yields its progress after every `sliceSize` worlds that it expands. The caller can stop at any yield. */
export async function* searchProtocol(
  { protocol, limit, shown: shownMoves = [], ...variation }: ProtocolSearchRequest,
  sliceSize?: number,
): AsyncGenerator<SearchProgress, ProtocolSearchResult> {
  const loadProtocol = Object.hasOwn(protocolCatalog, protocol) ? protocolCatalog[protocol] : undefined;
  if (loadProtocol === undefined) return { kind: 'failed', why: `There is no protocol “${protocol}”.` };
  const entry = await loadProtocol();
  const exampleResult = buildExample(entry, variation);
  if (!exampleResult.ok) {
    return { kind: 'failed', why: `${entry.name}: ${describeVariationError(exampleResult.error)}.` };
  }
  const answer = yield* searchWithShownFaults(exampleResult.value, limit, shownMoves, sliceSize);
  // `broken` names a protocol rule that was deliberately disabled. If the search found a violation, add that rule's
  // description.
  const brokenRuleDescription = entry.brokenRules[variation.broken ?? ''];
  return answer.kind === 'found' && brokenRuleDescription !== undefined
    ? { ...answer, missing: brokenRuleDescription }
    : answer;
}

/**
 * Searches the example as it is and, if its invariants hold, again with the faults that the learner has seen. The first
 * search is small enough for any phone. If the second reaches the limit, we return the first one's answer, marked with
 * `hasFewerFaults`.
 */
async function* searchWithShownFaults(
  example: ProtocolExample<AnyProtocol>,
  limit: number,
  shownMoves: readonly string[],
  sliceSize: number | undefined,
): AsyncGenerator<SearchProgress, ProtocolSearchResult> {
  const answer = yield* searchExample(example, limit, sliceSize);
  const exampleWithFaults = allowScriptedFaults(example, shownMoves);
  if (answer.kind !== 'holds' || exampleWithFaults === null) return answer;
  const answerWithFaults = yield* searchExample(exampleWithFaults, limit, sliceSize);
  return answerWithFaults.kind === 'unknown' ? { ...answer, hasFewerFaults: true } : answerWithFaults;
}

async function* searchExample(
  example: ProtocolExample<AnyProtocol>,
  limit: number,
  sliceSize: number | undefined,
): AsyncGenerator<SearchProgress, ProtocolSearchResult> {
  const result = yield* searchInSlices(
    systemOf(example.config, example.within),
    (world) => brokenInvariant(example.invariants, world) !== null,
    {
      limit,
      withDigest: true,
      ...(example.withoutIdlePackets && { representative: example.withoutIdlePackets }),
      ...(sliceSize !== undefined && { slice: sliceSize }),
    },
  );
  return result.kind === 'unknown'
    ? { kind: 'unknown', states: result.states, limit }
    : toSearchAnswer(example, result);
}

/** Starts the kind of search that the request calls for. */
export function runSearchRequest(
  request: SearchWorkerRequest,
  sliceSize?: number,
): AsyncGenerator<SearchProgress, SearchWorkerResult> {
  if ('made' in request) return searchPathToGoal(request, sliceSize);
  return 'goal' in request ? proveRoundInSlices(request, sliceSize) : searchProtocol(request, sliceSize);
}

/** Returns a request handler that sends progress reports while it searches, and then the answer. */
export function createSearcher(reply: (message: SearchReply) => void): (request: SearchWorkerRequest) => Promise<void> {
  return async (request) => {
    const steps = runSearchRequest(request);
    let step = await steps.next();
    for (; !step.done; step = await steps.next()) reply({ kind: 'progress', progress: step.value });
    reply({ kind: 'answer', answer: step.value });
  };
}

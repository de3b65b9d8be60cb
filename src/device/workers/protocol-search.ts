/** Explores everything that can happen in a protocol's cluster, in every order, and describes the result. */
import type { ProtocolExample } from '#simulation/protocols/kit/catalog-entry.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { toSearchAnswer, type SearchAnswer } from '#simulation/protocols/kit/search-answer.ts';
import { allowScriptedFaults } from '#simulation/protocols/kit/allow-scripted-faults.ts';
import { buildExample, describeVariationError, type ExampleVariation } from '#simulation/protocols/kit/variation.ts';
import { brokenInvariant } from '#simulation/simulator/checkers/invariants.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { searchInSlices, type SearchProgress } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import type { InconclusiveResult } from './puzzle-proof.ts';
import { type Reporter, runWithReports } from './serve-tasks.ts';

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

export async function searchProtocol(
  { protocol, limit, shown: shownMoves = [], ...variation }: ProtocolSearchRequest,
  page: Reporter<SearchProgress>,
): Promise<ProtocolSearchResult> {
  const loadProtocol = Object.hasOwn(protocolCatalog, protocol) ? protocolCatalog[protocol] : undefined;
  if (loadProtocol === undefined) return { kind: 'failed', why: `There is no protocol “${protocol}”.` };
  const entry = await loadProtocol();
  const exampleResult = buildExample(entry, variation);
  if (!exampleResult.ok) {
    return { kind: 'failed', why: `${entry.name}: ${describeVariationError(exampleResult.error)}.` };
  }
  const answer = runWithReports(searchWithShownFaults(exampleResult.value, limit, shownMoves), page);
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
function* searchWithShownFaults(
  example: ProtocolExample<AnyProtocol>,
  limit: number,
  shownMoves: readonly string[],
): Generator<SearchProgress, ProtocolSearchResult> {
  const answer = yield* searchExample(example, limit);
  const exampleWithFaults = allowScriptedFaults(example, shownMoves);
  if (answer.kind !== 'holds' || exampleWithFaults === null) return answer;
  const answerWithFaults = yield* searchExample(exampleWithFaults, limit);
  return answerWithFaults.kind === 'unknown' ? { ...answer, hasFewerFaults: true } : answerWithFaults;
}

function* searchExample(
  example: ProtocolExample<AnyProtocol>,
  limit: number,
): Generator<SearchProgress, ProtocolSearchResult> {
  const result = yield* searchInSlices(
    systemOf(example.config, example.within),
    (world) => brokenInvariant(example.invariants, world) !== null,
    {
      limit,
      withDigest: true,
      ...(example.withoutIdlePackets && { representative: example.withoutIdlePackets }),
    },
  );
  return result.kind === 'unknown'
    ? { kind: 'unknown', states: result.states, limit }
    : toSearchAnswer(example, result);
}

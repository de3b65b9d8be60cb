/**
 * Tries everything that can happen in a protocol's cluster, in every order, and puts the result into words. It works in
 * slices, and knows nothing about threads or clocks.
 */
import type { Example } from '#simulation/protocols/kit/catalog-entry.ts';
import { catalog } from '#simulation/protocols/catalog.ts';
import { answerOf, type SettledAnswer } from '#simulation/protocols/kit/search-answer.ts';
import { withShownFaults } from '#simulation/protocols/kit/allow-scripted-faults.ts';
import { exampleOf, variationErrorText, type Variation } from '#simulation/protocols/kit/variation.ts';
import { brokenInvariant } from '#simulation/simulator/checkers/invariants.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { searchInSlices, type SearchProgress } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import {
  searchingPath,
  provingRound,
  type ProofAnswer,
  type ProofQuestion,
  type Unanswered,
  type PathAnswer,
  type PathQuestion,
} from './puzzle-proof.ts';

export interface SearchQuestion extends Variation {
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

export type SearchAnswer = SettledAnswer | Unanswered;

/**
 * What the search worker can be asked: whether a cluster keeps its invariants, whether a puzzle's goal can be reached, or
 * how a player gets there from the present position.
 */
export type WorkerQuestion = SearchQuestion | ProofQuestion | PathQuestion;
export type WorkerAnswer = SearchAnswer | ProofAnswer | PathAnswer;

export type SearchReply =
  | { readonly kind: 'progress'; readonly progress: SearchProgress }
  | { readonly kind: 'answer'; readonly answer: WorkerAnswer };

/** Yields its progress each time it has expanded `slice` worlds. The caller can stop at any yield. */
export async function* searching(
  { protocol, limit, shown = [], ...variation }: SearchQuestion,
  slice?: number,
): AsyncGenerator<SearchProgress, SearchAnswer> {
  const load = Object.hasOwn(catalog, protocol) ? catalog[protocol] : undefined;
  if (load === undefined) return { kind: 'failed', why: `There is no protocol “${protocol}”.` };
  const entry = await load();
  const varied = exampleOf(entry, variation);
  if (!varied.ok) return { kind: 'failed', why: `${entry.name}: ${variationErrorText(varied.error)}.` };
  const answer = yield* searchingWithFaults(varied.value, limit, shown, slice);
  const missing = entry.brokenRules[variation.broken ?? ''];
  return answer.kind === 'found' && missing !== undefined ? { ...answer, missing } : answer;
}

/**
 * Searches the example as it is, and then with the faults that the learner has seen. The first search is small enough
 * for any phone, and may already find a broken invariant.
 */
async function* searchingWithFaults(
  example: Example<AnyProtocol>,
  limit: number,
  shown: readonly string[],
  slice: number | undefined,
): AsyncGenerator<SearchProgress, SearchAnswer> {
  const answer = yield* searchingExample(example, limit, slice);
  const withFaults = withShownFaults(example, shown);
  if (answer.kind !== 'holds' || withFaults === null) return answer;
  const wider = yield* searchingExample(withFaults, limit, slice);
  return wider.kind === 'unknown' ? { ...answer, hasFewerFaults: true } : wider;
}

async function* searchingExample(
  example: Example<AnyProtocol>,
  limit: number,
  slice: number | undefined,
): AsyncGenerator<SearchProgress, SearchAnswer> {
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
  return result.kind === 'unknown' ? { kind: 'unknown', states: result.states, limit } : answerOf(example, result);
}

/** Chooses the search that can answer the question, and starts it. */
export function answering(question: WorkerQuestion, slice?: number): AsyncGenerator<SearchProgress, WorkerAnswer> {
  if ('made' in question) return searchingPath(question, slice);
  return 'goal' in question ? provingRound(question, slice) : searching(question, slice);
}

/** Answers a question with a search, and reports the progress on the way. */
export function createSearcher(reply: (message: SearchReply) => void): (question: WorkerQuestion) => Promise<void> {
  return async (question) => {
    const steps = answering(question);
    let step = await steps.next();
    for (; !step.done; step = await steps.next()) reply({ kind: 'progress', progress: step.value });
    reply({ kind: 'answer', answer: step.value });
  };
}

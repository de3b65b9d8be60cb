import { assert } from '#base/assert.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { brokenInvariant } from '#simulation/simulator/checkers/invariants.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { FoundResult, ImpossibleResult } from '#simulation/simulator/search.ts';
import { moveSentence } from '#simulation/simulator/sentence.ts';
import { describeSearchBounds } from './bounds.ts';
import type { ProtocolExample } from './catalog-entry.ts';

/** The result of searching an example for an invariant violation: either a counterexample, or a bounded proof. */
export type SearchAnswer =
  | {
      readonly kind: 'found';
      /** The name of the violated invariant. `why` explains the violation. */
      readonly invariant: string;
      readonly why: string;
      /** The moves of the shortest counterexample, as sentences. */
      readonly moves: readonly string[];
      /** The same moves as data, for the lab to replay. Sentences won't do, because two messages can share one. */
      readonly path: readonly Move<AnyProtocol>[];
      /** The description of the disabled rule, if there is one. */
      readonly missing?: string;
      /** How many states the search had found when it stopped. */
      readonly states: number;
    }
  | {
      readonly kind: 'holds';
      /**
       * Whether the search allowed fewer faults than the run that the learner has just seen, because allowing them all
       * would have produced too many worlds.
       */
      readonly hasFewerFaults: boolean;
      /** The names of the invariants that hold. */
      readonly invariants: readonly string[];
      /** How many states are reachable within the bounds. */
      readonly states: number;
      /** The number of moves needed to reach the most distant state. */
      readonly depth: number;
      /** A digest of all the reachable states, or an empty string if the search didn't compute one. */
      readonly digest: string;
      /** The search bounds, as phrases for the learner. */
      readonly bounds: readonly string[];
      /** The maximum number of timer firings within those bounds. Omitted if there's no limit. */
      readonly firings?: number;
    };

/** Converts a raw search result to the answer that the learner sees. */
export function toSearchAnswer(
  example: ProtocolExample<AnyProtocol>,
  result: FoundResult<Move<AnyProtocol>> | ImpossibleResult,
): SearchAnswer {
  const { states } = result;
  if (result.kind === 'found') return { kind: 'found', ...describeCounterexample(example, result.path), states };
  const { depth, digest = '' } = result;
  const invariants = example.invariants.map(({ name }) => name);
  const { fires } = example.config.budget;
  const limits = { bounds: describeSearchBounds(example), ...(Number.isFinite(fires) && { firings: fires }) };
  return { kind: 'holds', hasFewerFaults: false, invariants, states, depth, digest, ...limits };
}

/** Replays a path, and returns its moves as sentences along with the invariant that's violated at the end. */
function describeCounterexample(
  { config, invariants }: ProtocolExample<AnyProtocol>,
  path: readonly Move<AnyProtocol>[],
) {
  let world = initialWorld(config);
  const moves: string[] = [];
  for (const move of path) {
    moves.push(moveSentence(config, world, move));
    world = applyMove(config, world, move);
  }
  const violation = brokenInvariant(invariants, world);
  assert(violation !== null, 'the path of a search ends in a violation');
  return { ...violation, moves, path };
}

import { assert } from '#base/assert.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { brokenInvariant } from '#simulation/simulator/checkers/invariants.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { FoundResult, ImpossibleResult } from '#simulation/simulator/search.ts';
import { moveSentence } from '#simulation/simulator/sentence.ts';
import { describeSearchBounds } from './bounds.ts';
import type { ProtocolExample } from './catalog-entry.ts';

/** Whether an example can break one of its invariants. */
export type SearchAnswer =
  | {
      readonly kind: 'found';
      /** The invariant that was broken. `why` says how. */
      readonly invariant: string;
      readonly why: string;
      /** The moves of the shortest run that breaks it, as sentences. */
      readonly moves: readonly string[];
      /** The same moves for the lab. A sentence would not do, because two messages can have the same one. */
      readonly path: readonly Move<AnyProtocol>[];
      /** What is missing without the rule that was removed from the protocol, if one was. */
      readonly missing?: string;
      readonly states: number;
    }
  | {
      readonly kind: 'holds';
      /**
       * Whether the search allowed fewer faults than the run that the learner has just seen. With all of those faults,
       * there would be too many worlds.
       */
      readonly hasFewerFaults: boolean;
      readonly invariants: readonly string[];
      readonly states: number;
      readonly depth: number;
      readonly digest: string;
      readonly bounds: readonly string[];
      /** How often timers may fire within those bounds. Absent if there is no limit. */
      readonly firings?: number;
    };

/** Puts the result of a search into words. */
export function toSearchAnswer(
  example: ProtocolExample<AnyProtocol>,
  result: FoundResult<Move<AnyProtocol>> | ImpossibleResult,
): SearchAnswer {
  const { states } = result;
  if (result.kind === 'found') return { kind: 'found', ...counterexampleOf(example, result.path), states };
  const { depth, digest = '' } = result;
  const invariants = example.invariants.map(({ name }) => name);
  const { fires } = example.config.budget;
  const limits = { bounds: describeSearchBounds(example), ...(Number.isFinite(fires) && { firings: fires }) };
  return { kind: 'holds', hasFewerFaults: false, invariants, states, depth, digest, ...limits };
}

/** The moves of a path as sentences, and the invariant that is broken at its end. */
function counterexampleOf({ config, invariants }: ProtocolExample<AnyProtocol>, path: readonly Move<AnyProtocol>[]) {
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

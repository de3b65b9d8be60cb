/**
 * A search that finds no violation proves nothing if its bounds are so tight that nothing can happen. So every proof
 * comes with two runs within the same bounds: one in which the protocol does its job, and one in which a weakened
 * version of it breaks an invariant.
 */
import { isDeepEqual } from '#base/deep-equal.ts';
import { listMovesWithinBounds, fuzzForGoal } from '#optional/lab/rules/fuzz-run.ts';
import type { CatalogEntry, ProtocolExample, ObservedValue } from '#simulation/protocols/kit/catalog-entry.ts';
import { buildExample, type ExampleVariation } from '#simulation/protocols/kit/variation.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { brokenInvariant } from '#simulation/simulator/checkers/invariants.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { search, type SearchResult } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import type { World } from '#simulation/simulator/world.ts';

type AnyExample = ProtocolExample<AnyProtocol>;
type AnyWorld = World<AnyProtocol>;
type Goal = (world: AnyWorld) => boolean;

/** An example whose invariants are claimed to hold, with the catalog entry and variation that it was built from. */
export interface SafetyClaim {
  readonly entry: CatalogEntry;
  readonly variation: ExampleVariation;
  readonly example: AnyExample;
}

/** Each run is serialised as a space-separated list of move indexes. A field is `null` if no such run was found. */
export interface ProofEvidence {
  /** A run in which the protocol does its job. */
  readonly goodRun: string | null;
  /** A run that breaks an invariant when the protocol's `rule` is turned off. */
  readonly weakened: { readonly rule: string; readonly run: string } | null;
}

/** Random walks find most runs much faster than an exhaustive search, so they're tried first. */
const MAX_RANDOM_WALKS = 150;
const MAX_SEARCH_WORLDS = 60_000;

/** Returns a predicate for worlds that break one of the example's invariants. */
export const createViolationTest =
  ({ invariants }: AnyExample): Goal =>
  (world) =>
    brokenInvariant(invariants, world) !== null;

/**
 * Defines a good outcome for the protocols where `hasSettled` doesn't work, because it expects the default example's
 * requests or needs more time than a search allows. Each entry is an observation and the value that it must have.
 */
const GOOD_OUTCOME_OVERRIDES: Readonly<Record<string, readonly [observation: string, value: ObservedValue]>> = {
  'busy-server': ['customersServed', 1],
  'etcd-watch': ['upToDate', true],
  'last-writer-wins': ['replicasAgree', true],
  'or-set': ['differentValues', 1],
  outbox: ['parcelsPacked', 1],
  'shared-text': ['differentValues', 1],
  'version-vectors': ['replicasAgree', true],
};

/**
 * In a good outcome, every request has been made, all nodes are up, the protocol has done its job, and some node's
 * state has changed.
 */
function createGoodOutcomeTest({ entry, example: { config, hasSettled } }: SafetyClaim): Goal {
  const initialStates = initialWorld(config).nodes.map(getNodeState);
  const outcome = GOOD_OUTCOME_OVERRIDES[entry.id];
  const isDone: Goal = outcome
    ? (world) => entry.observations?.[outcome[0]]?.(world) === outcome[1]
    : (world) => world.waiting.every((operation) => operation === null) && hasSettled(world);
  return (world) =>
    config.requests.every((requests, node) => world.requestsMade[node] === requests.length) &&
    world.nodes.every(({ status }) => status === 'up') &&
    isDone(world) &&
    !isDeepEqual(world.nodes.map(getNodeState), initialStates);
}

const getNodeState = ({ durable, volatile }: AnyWorld['nodes'][number]): unknown => [durable, volatile];

export const searchExample = (example: AnyExample, isGoal: Goal, limit: number): SearchResult<Move<AnyProtocol>> =>
  search(systemOf(example.config, example.within), isGoal, {
    limit,
    ...(example.withoutIdlePackets && { representative: example.withoutIdlePackets }),
  });

/**
 * Turns off one of the protocol's rules, but keeps the claim's nodes, requests, faults and bounds. Returns `null` if
 * that version can't be built with the same number of nodes.
 */
function buildWeakenedExample({ entry, variation, example }: SafetyClaim, rule: string): AnyExample | null {
  const variant = buildExample(entry, { ...variation, broken: rule });
  if (!variant.ok || variant.value.config.size !== example.config.size) return null;
  const { withoutIdlePackets = (world: AnyWorld) => world, invariants, config } = variant.value;
  return { ...example, withoutIdlePackets, invariants, config: { ...example.config, protocol: config.protocol } };
}

/**
 * Searches for the two runs. For the weakened one, it tries random walks with each rule before any exhaustive search.
 */
export function findProofEvidence(claim: SafetyClaim): ProofEvidence {
  const { entry, example } = claim;
  const weakenedVariants = Object.keys(entry.brokenRules).flatMap((rule) => {
    const weakened = buildWeakenedExample(claim, rule);
    return weakened ? [{ rule, example: weakened }] : [];
  });
  const goodRun =
    findByRandomWalk(example, createGoodOutcomeTest(claim)) ?? findBySearch(example, createGoodOutcomeTest(claim));
  for (const findRun of [findByRandomWalk, findBySearch]) {
    for (const { rule, example: weakened } of weakenedVariants) {
      const run = findRun(weakened, createViolationTest(weakened));
      if (run !== null) return { goodRun, weakened: { rule, run } };
    }
  }
  return { goodRun, weakened: null };
}

/** Replays the evidence, and returns an error for each run that doesn't show what it should. */
export function checkProofEvidence(claim: SafetyClaim, { goodRun, weakened }: ProofEvidence): readonly string[] {
  const { example } = claim;
  const weakenedExample = weakened && buildWeakenedExample(claim, weakened.rule);
  return [
    ...(goodRun !== null && runReachesGoal(example, goodRun, createGoodOutcomeTest(claim))
      ? []
      : ['no run within the bounds lets the protocol do its job']),
    ...(weakened &&
    weakenedExample &&
    runReachesGoal(weakenedExample, weakened.run, createViolationTest(weakenedExample))
      ? []
      : ['no weakened protocol breaks within the bounds']),
  ];
}

function findByRandomWalk(example: AnyExample, isGoal: Goal): string | null {
  for (let seed = 1; seed <= MAX_RANDOM_WALKS; seed++) {
    const run = fuzzForGoal(example, isGoal, seed);
    if (run) return serialiseRun(example, run);
  }
  return null;
}

function findBySearch(example: AnyExample, isGoal: Goal): string | null {
  const result = searchExample(example, isGoal, MAX_SEARCH_WORLDS);
  return result.kind === 'found' ? serialiseRun(example, result.path) : null;
}

/** Encodes a run as the index of each move among those that were possible at that point, as in "0 2 1". */
export function serialiseRun(example: AnyExample, path: readonly Move<AnyProtocol>[]): string {
  let world = initialWorld(example.config);
  const indexes = path.map((move) => {
    const index = listMovesWithinBounds(example, world).findIndex((candidate) => isDeepEqual(candidate, move));
    world = applyMove(example.config, world, move);
    return index;
  });
  return indexes.join(' ');
}

/** Returns the run's moves and its final world, or `null` if one of the moves isn't possible within the bounds. */
export function replaySerialisedRun(
  example: AnyExample,
  run: string,
): { readonly path: readonly Move<AnyProtocol>[]; readonly world: AnyWorld } | null {
  let world = initialWorld(example.config);
  const path: Move<AnyProtocol>[] = [];
  for (const index of run.match(/\S+/g) ?? []) {
    const move = listMovesWithinBounds(example, world)[Number(index)];
    if (move === undefined) return null;
    path.push(move);
    world = applyMove(example.config, world, move);
  }
  return { path, world };
}

function runReachesGoal(example: AnyExample, run: string, isGoal: Goal): boolean {
  const replay = replaySerialisedRun(example, run);
  return replay !== null && isGoal(replay.world);
}

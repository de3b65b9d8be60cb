/**
 * A search that finds no harm proves nothing if its bounds are so tight that nothing can happen. So every proof comes
 * with two runs within the same bounds: in one the protocol does its job, and in the other a weakened version breaks.
 */
import { isSameMove, listMovesWithinBounds, fuzzForGoal } from '#simulation/lab/fuzz-run.ts';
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

/** An example whose invariants are said to hold, and the entry and variation that it was made from. */
export interface SafetyClaim {
  readonly entry: CatalogEntry;
  readonly variation: ExampleVariation;
  readonly example: AnyExample;
}

/** Runs are written as the indexes of their moves, with spaces between them. What was not found is `null`. */
export interface ProofEvidence {
  readonly goodRun: string | null;
  readonly weakened: { readonly rule: string; readonly run: string } | null;
}

/** Random walks find most runs much sooner than a search does, so they come first. */
const WALKS = 150;
const MOST_WORLDS = 60_000;

export const createViolationTest =
  ({ invariants }: AnyExample): Goal =>
  (world) =>
    brokenInvariant(invariants, world) !== null;

/**
 * What counts as a good outcome where `hasSettled` will not do, because it expects the requests of the usual example or
 * more time than a search allows. Each names an observation and the value that it must have.
 */
const goodOutcomes: Readonly<Record<string, readonly [observation: string, value: ObservedValue]>> = {
  'busy-server': ['customersServed', 1],
  'etcd-watch': ['upToDate', true],
  'last-writer-wins': ['replicasAgree', true],
  'or-set': ['differentValues', 1],
  outbox: ['parcelsPacked', 1],
  'shared-text': ['differentValues', 1],
  'version-vectors': ['replicasAgree', true],
};

/** Every request has been made, all nodes are up, and the protocol has done its job, which has changed something. */
function isGood({ entry, example: { config, hasSettled } }: SafetyClaim): Goal {
  const start = JSON.stringify(initialWorld(config).nodes.map(stateOf));
  const outcome = goodOutcomes[entry.id];
  const isDone: Goal = outcome
    ? (world) => entry.observations?.[outcome[0]]?.(world) === outcome[1]
    : (world) => world.waiting.every((operation) => operation === null) && hasSettled(world);
  return (world) =>
    config.requests.every((requests, node) => world.requestsMade[node] === requests.length) &&
    world.nodes.every(({ status }) => status === 'up') &&
    isDone(world) &&
    JSON.stringify(world.nodes.map(stateOf)) !== start;
}

const stateOf = ({ durable, volatile }: AnyWorld['nodes'][number]): unknown => [durable, volatile];

export const searchExample = (example: AnyExample, isGoal: Goal, limit: number): SearchResult<Move<AnyProtocol>> =>
  search(systemOf(example.config, example.within), isGoal, {
    limit,
    ...(example.withoutIdlePackets && { representative: example.withoutIdlePackets }),
  });

/** The claim's own nodes, requests, faults and bounds, with a protocol that lacks a rule. `null` if that needs other nodes. */
function weakenedExample({ entry, variation, example }: SafetyClaim, rule: string): AnyExample | null {
  const weak = buildExample(entry, { ...variation, broken: rule });
  if (!weak.ok || weak.value.config.size !== example.config.size) return null;
  const { withoutIdlePackets = (world: AnyWorld) => world, invariants, config } = weak.value;
  return { ...example, withoutIdlePackets, invariants, config: { ...example.config, protocol: config.protocol } };
}

export function findProofEvidence(claim: SafetyClaim): ProofEvidence {
  const { entry, example } = claim;
  const weak = Object.keys(entry.brokenRules).flatMap((rule) => {
    const each = weakenedExample(claim, rule);
    return each ? [{ rule, example: each }] : [];
  });
  const goodRun = walked(example, isGood(claim)) ?? searched(example, isGood(claim));
  for (const find of [walked, searched]) {
    for (const { rule, example: each } of weak) {
      const run = find(each, createViolationTest(each));
      if (run !== null) return { goodRun, weakened: { rule, run } };
    }
  }
  return { goodRun, weakened: null };
}

/** Replays the evidence, and says what it fails to show. */
export function checkProofEvidence(claim: SafetyClaim, { goodRun, weakened }: ProofEvidence): readonly string[] {
  const { example } = claim;
  const weak = weakened && weakenedExample(claim, weakened.rule);
  return [
    ...(goodRun !== null && reaches(example, goodRun, isGood(claim))
      ? []
      : ['no run within the bounds lets the protocol do its job']),
    ...(weakened && weak && reaches(weak, weakened.run, createViolationTest(weak))
      ? []
      : ['no weakened protocol breaks within the bounds']),
  ];
}

function walked(example: AnyExample, isGoal: Goal): string | null {
  for (let seed = 1; seed <= WALKS; seed++) {
    const run = fuzzForGoal(example, isGoal, seed);
    if (run) return serialiseRun(example, run);
  }
  return null;
}

function searched(example: AnyExample, isGoal: Goal): string | null {
  const result = searchExample(example, isGoal, MOST_WORLDS);
  return result.kind === 'found' ? serialiseRun(example, result.path) : null;
}

export function serialiseRun(example: AnyExample, path: readonly Move<AnyProtocol>[]): string {
  let world = initialWorld(example.config);
  const indexes = path.map((move) => {
    const index = listMovesWithinBounds(example, world).findIndex((possible) => isSameMove(possible, move));
    world = applyMove(example.config, world, move);
    return index;
  });
  return indexes.join(' ');
}

/** The moves of a run and the world at its end. `null` if one of the moves is not possible within the bounds. */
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

function reaches(example: AnyExample, run: string, isGoal: Goal): boolean {
  const end = replaySerialisedRun(example, run);
  return end !== null && isGoal(end.world);
}

/**
 * Turns each simulated figure in the course into the cheapest search that still answers the question in its proof
 * panel: can any run break an invariant? A `FigureClaim` describes that search.
 */
import { assert } from '#base/assert.ts';
import { createRandom } from '#base/random.ts';
import { simulation, type Simulation } from '#content/simulations/simulation.ts';
import { computeStoredAnswerKey, listFigureMoves } from '#view/figures/proof/figure-question.ts';
import { listMovesWithinBounds } from '#optional/lab/rules/fuzz-run.ts';
import { describeSearchBounds } from '#simulation/protocols/kit/bounds.ts';
import { buildExample, type ExampleVariation } from '#simulation/protocols/kit/variation.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { canonicalJson, formatDigest, hash64 } from '#simulation/simulator/digest.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { allowScriptedFaults } from '#simulation/protocols/kit/allow-scripted-faults.ts';
import { loadedProtocols } from '../loaded-protocols.ts';
import { readContent } from '../parse/read-content.ts';
import { createViolationTest, type SafetyClaim } from './evidence.ts';

export interface FigureClaim extends SafetyClaim {
  /** The key under which the search's result is stored. */
  readonly key: string;
  /** The name of the section's file, without `.json`. */
  readonly section: string;
  readonly simulation: Simulation;
  /** Sentences that tell the learner how this search differs from the one that their device would run. */
  readonly notes: readonly string[];
  /** Whether this search covers fewer runs than the one on a device would. */
  readonly isNarrower: boolean;
}

/**
 * These protocols' invariants don't look at the network or at pauses. So a lost message or a cut link is equivalent to
 * a message that's never delivered, and a pause is equivalent to a node that never gets a turn.
 */
const DELAY_ONLY_PROTOCOLS = new Set(['kubernetes-lease', 'lease-lock', 'paxos', 'primary-backup', 'raft']);

/** With more than the default number of nodes, these protocols have too many worlds to search, even on a computer. */
const DEFAULT_SIZE_ONLY_PROTOCOLS = new Set(['busy-server']);

/**
 * With fewer updates than this, the protocol would keep its invariants even with its rules turned off. In that case,
 * the search uses the requests from the protocol's default example instead.
 */
const MIN_UPDATES_BY_PROTOCOL: Readonly<Record<string, number>> = { 'or-set': 4, 'version-vectors': 2 };

export function loadFigureClaims(root: string): readonly FigureClaim[] {
  return readContent(root)
    .filter(({ path }) => path.includes('/sections/') && path.endsWith('.json'))
    .flatMap(({ path, text }) =>
      findSimulations(JSON.parse(text)).map((figure) =>
        buildFigureClaim(/([^/]+)\.json$/.exec(path)?.[1] ?? path, figure),
      ),
    );
}

/** Finds every `simulation` in a file's JSON, at any depth. */
function findSimulations(json: unknown): readonly Simulation[] {
  if (typeof json !== 'object' || json === null) return [];
  return Object.entries(json).flatMap(([key, value]) =>
    key === 'simulation' ? [simulation.parse(value)] : findSimulations(value),
  );
}

/** Builds the figure's search. Each way in which it departs from the figure adds a note for the learner. */
function buildFigureClaim(section: string, figure: Simulation): FigureClaim {
  const { protocol, broken, options, names } = figure;
  const entry = loadedProtocols.get(protocol);
  assert(entry !== undefined, `there is a protocol ${protocol}`);
  // A protocol lists its default size first.
  const size = DEFAULT_SIZE_ONLY_PROTOCOLS.has(protocol) ? entry.sizes?.[0] : figure.size;
  const updates = figure.requests?.flat().filter((request) => (request as { kind?: unknown }).kind !== 'read');
  const hasTooFewUpdates = updates !== undefined && updates.length < (MIN_UPDATES_BY_PROTOCOL[protocol] ?? 0);
  const requests = hasTooFewUpdates ? undefined : (figure.requests as ExampleVariation['requests']);
  const variation: ExampleVariation = { broken, size, options, names, requests };
  const baseExample = buildExample(entry, variation);
  assert(baseExample.ok, `the figure in ${section} names a cluster`);
  const fullExample = allowScriptedFaults(baseExample.value, listFigureMoves(figure)) ?? baseExample.value;
  // The budget is the maximum number of each kind of fault.
  const { budget } = fullExample.config;
  const replacesFaultsWithDelays = DELAY_ONLY_PROTOCOLS.has(protocol) && budget.drops + budget.cuts + budget.pauses > 0;
  const example = replacesFaultsWithDelays
    ? { ...fullExample, config: { ...fullExample.config, budget: { ...budget, drops: 0, cuts: 0, pauses: 0 } } }
    : fullExample;
  const hasFewerNodes = figure.size !== undefined && size !== figure.size;
  // An undelivered message still counts towards a limit on messages, but a lost one doesn't.
  const isLimitedByMessageCap = replacesFaultsWithDelays && fullExample.within !== undefined;
  const notes = [
    ...(replacesFaultsWithDelays ? [isLimitedByMessageCap ? MESSAGE_CAP_NOTE : DELAYS_NOTE] : []),
    ...(hasTooFewUpdates ? [MORE_REQUESTS_NOTE] : []),
    ...(hasFewerNodes
      ? [`The search had ${size} nodes, because the ${figure.size} of this run have too many orders.`]
      : []),
  ];
  const key = computeStoredAnswerKey(figure);
  return {
    key,
    section,
    simulation: figure,
    entry,
    variation,
    example,
    notes,
    isNarrower: isLimitedByMessageCap || hasFewerNodes,
  };
}

const MORE_REQUESTS_NOTE =
  'The clients made more updates than in this run, because with so few of them, even a broken protocol would pass.';
const DELAYS_NOTE =
  'That also covers lost messages, cut links and pauses, because the search can hold back any message or node for ever.';
const MESSAGE_CAP_NOTE =
  'In place of lost messages, cut links and pauses, the search held messages back. Those count towards its limit on messages, so it does not cover runs that lose many of them.';

const SAMPLE_WALK_COUNT = 8;
const MOVES_PER_SAMPLE_WALK = 40;

/**
 * Hashes the claim together with the outcomes of a few seeded random walks. This only takes milliseconds, and detects
 * nearly every change to the protocol or its bounds. The long tests repeat the full search to catch the rest.
 */
export function computeClaimFingerprint({ example, variation }: SafetyClaim): string {
  const { config, invariants } = example;
  const { toJson } = systemOf(config);
  const random = createRandom(1);
  const cluster = [variation.broken ?? '', variation.options ?? {}, config.requests];
  const hashInputs: unknown[] = [cluster, describeSearchBounds(example), invariants.map(({ name }) => name)];
  for (let walk = 0; walk < SAMPLE_WALK_COUNT; walk++) {
    let world = initialWorld(config);
    for (let moveCount = 0; moveCount < MOVES_PER_SAMPLE_WALK; moveCount++) {
      const possibleMoves = listMovesWithinBounds(example, world);
      const move = possibleMoves[Math.floor(random() * possibleMoves.length)];
      if (move === undefined) break;
      world = applyMove(config, world, move);
      hashInputs.push(possibleMoves.length);
    }
    hashInputs.push(toJson?.(world), createViolationTest(example)(world));
  }
  return formatDigest(hash64(canonicalJson(hashInputs)));
}

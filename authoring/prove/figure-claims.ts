/** Turns the figures of the course into the cheapest questions that still answer what their panels ask. */
import { assert } from '#base/assert.ts';
import { createRandom } from '#base/random.ts';
import { simulation, type Simulation } from '#content/simulations/simulation.ts';
import { computeStoredAnswerKey, listFigureMoves } from '#view/figures/proof/figure-question.ts';
import { listMovesWithinBounds } from '#simulation/lab/fuzz-run.ts';
import { describeSearchBounds } from '#simulation/protocols/kit/bounds.ts';
import { buildExample, type ExampleVariation } from '#simulation/protocols/kit/variation.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { canonicalJson, formatDigest, hash64 } from '#simulation/simulator/digest.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { allowScriptedFaults } from '#simulation/protocols/kit/allow-scripted-faults.ts';
import { migrateSimulationWording } from '#authoring/legacy-wordings/simulations.ts';
import { loadedProtocols } from '../loaded-protocols.ts';
import { readContent } from '../parse/read-content.ts';
import { createViolationTest, type SafetyClaim } from './evidence.ts';

export interface FigureClaim extends SafetyClaim {
  readonly key: string;
  readonly section: string;
  readonly simulation: Simulation;
  /** How this question differs from the one that a device would ask, in sentences for the reader. */
  readonly notes: readonly string[];
  /** Whether it covers less than the device's question would. */
  readonly isNarrower: boolean;
}

/**
 * The invariants of these protocols look neither at the network nor at pauses. So a lost message or a cut link is the
 * same to them as a message that is never delivered, and a pause is the same as a node that does not get its turn.
 */
const ONLY_SEES_DELAYS = new Set(['kubernetes-lease', 'lease-lock', 'paxos', 'primary-backup', 'raft']);

/** With more than the usual number of nodes, these protocols have too many worlds even for a computer. */
const ONLY_USUAL_SIZE = new Set(['busy-server']);

/**
 * With fewer updates than these, the protocol would keep its invariants even without its rules. The search then uses the
 * requests of the protocol's own example.
 */
const LEAST_UPDATES: Readonly<Record<string, number>> = { 'or-set': 4, 'version-vectors': 2 };

export function loadFigureClaims(root: string): readonly FigureClaim[] {
  return readContent(root)
    .filter(({ path }) => path.includes('/sections/') && path.endsWith('.json'))
    .flatMap(({ path, text }) =>
      simulationsIn(JSON.parse(text)).map((each) => claimOf(/([^/]+)\.json$/.exec(path)?.[1] ?? path, each)),
    );
}

/** Every simulation in a file, wherever it stands. */
function simulationsIn(json: unknown): readonly Simulation[] {
  if (typeof json !== 'object' || json === null) return [];
  return Object.entries(json).flatMap(([key, value]) =>
    key === 'simulation' ? [migrateSimulationWording(simulation.parse(value))] : simulationsIn(value),
  );
}

function claimOf(section: string, figure: Simulation): FigureClaim {
  const { protocol, broken, options, names } = figure;
  const entry = loadedProtocols.get(protocol);
  assert(entry !== undefined, `there is a protocol ${protocol}`);
  const size = ONLY_USUAL_SIZE.has(protocol) ? entry.sizes?.[0] : figure.size;
  const updates = figure.requests?.flat().filter((request) => (request as { kind?: unknown }).kind !== 'read');
  const hasTooFew = updates !== undefined && updates.length < (LEAST_UPDATES[protocol] ?? 0);
  const requests = hasTooFew ? undefined : (figure.requests as ExampleVariation['requests']);
  const variation: ExampleVariation = { broken, size, options, names, requests };
  const varied = buildExample(entry, variation);
  assert(varied.ok, `the figure in ${section} names a cluster`);
  const full = allowScriptedFaults(varied.value, listFigureMoves(figure)) ?? varied.value;
  const { budget } = full.config;
  const dropsFaults = ONLY_SEES_DELAYS.has(protocol) && budget.drops + budget.cuts + budget.pauses > 0;
  const example = dropsFaults
    ? { ...full, config: { ...full.config, budget: { ...budget, drops: 0, cuts: 0, pauses: 0 } } }
    : full;
  const isSmaller = figure.size !== undefined && size !== figure.size;
  // A message that is never delivered still counts towards a limit on messages, but one that is lost does not.
  const isCapped = dropsFaults && full.within !== undefined;
  const notes = [
    ...(dropsFaults ? [isCapped ? CAPPED_NOTE : DELAYS_NOTE] : []),
    ...(hasTooFew ? [MORE_REQUESTS_NOTE] : []),
    ...(isSmaller
      ? [`The search had ${size} nodes, because the ${figure.size} of this run have too many orders.`]
      : []),
  ];
  const key = computeStoredAnswerKey(figure);
  return { key, section, simulation: figure, entry, variation, example, notes, isNarrower: isCapped || isSmaller };
}

const MORE_REQUESTS_NOTE =
  'The clients made more updates than in this run, because with so few of them, even a broken protocol would pass.';
const DELAYS_NOTE =
  'That also covers lost messages, cut links and pauses, because the search can hold back any message or node for ever.';
const CAPPED_NOTE =
  'In place of lost messages, cut links and pauses, the search held messages back. Those count towards its limit on messages, so it does not cover runs that lose many of them.';

const SAMPLE_WALKS = 8;
const SAMPLE_MOVES = 40;

/**
 * A digest of the question and of the worlds along a few seeded walks. It takes milliseconds, and changes with nearly
 * every change of the protocol or its bounds. The long tests repeat the whole search for the rest.
 */
export function computeClaimFingerprint({ example, variation }: SafetyClaim): string {
  const { config, invariants } = example;
  const { toJson } = systemOf(config);
  const random = createRandom(1);
  const cluster = [variation.broken ?? '', variation.options ?? {}, config.requests];
  const seen: unknown[] = [cluster, describeSearchBounds(example), invariants.map(({ name }) => name)];
  for (let walk = 0; walk < SAMPLE_WALKS; walk++) {
    let world = initialWorld(config);
    for (let made = 0; made < SAMPLE_MOVES; made++) {
      const possible = listMovesWithinBounds(example, world);
      const move = possible[Math.floor(random() * possible.length)];
      if (move === undefined) break;
      world = applyMove(config, world, move);
      seen.push(possible.length);
    }
    seen.push(toJson?.(world), createViolationTest(example)(world));
  }
  return formatDigest(hash64(canonicalJson(seen)));
}

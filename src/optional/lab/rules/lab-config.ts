/** Builds the lab's configuration by applying the learner's settings to a protocol's example cluster. */
import { failed, ok, type Result } from '#base/result.ts';
import type { ConfigAssessment, CatalogEntry, ProtocolExample } from '#simulation/protocols/kit/catalog-entry.ts';
import { unlimitedFaults, parseFaultLine } from '#simulation/simulator/scripted-faults.ts';
import { buildExample, describeVariationError, type ExampleVariation } from '#simulation/protocols/kit/variation.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { NetworkFault, ScheduleOptions } from '#simulation/simulator/schedule-options.ts';
import type { TimedRun } from '#simulation/simulator/schedule.ts';
import { initialWorld } from '#simulation/simulator/apply.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import type { RunConfig, World } from '#simulation/simulator/world.ts';
import { assessLabSettings } from './assessment.ts';
import type { LabGuide } from './guides/guide.ts';
import { getLabGuide } from './guides/guides.ts';
import { labLimits, type LabFault, type LabSettings } from './lab-settings.ts';

/** Everything needed to start a lab run. Other types hold it in a property called `setUp`. */
export interface LabConfig {
  readonly entry: CatalogEntry;
  readonly guide: LabGuide;
  readonly settings: LabSettings;
  /** The simulator's configuration for the cluster. */
  readonly config: RunConfig<AnyProtocol>;
  readonly start: World<AnyProtocol>;
  /** The network, clock and fault options for the timed run. */
  readonly timed: ScheduleOptions<AnyProtocol>;
  readonly invariants: ProtocolExample<AnyProtocol>['invariants'];
  readonly observations: ProtocolExample<AnyProtocol>['observations'];
  /** The nodes' display names, indexed by node ID. */
  readonly names: readonly string[];
  /** The nodes that can make client requests. */
  readonly requestingNodes: readonly number[];
  /** The nodes in the order that the board shows them, with `clients` first. */
  readonly order: readonly number[];
  /**
   * The nodes that never crash in the protocol's example, which are usually its clients. The lab draws them apart from
   * the other nodes, but does let them crash.
   */
  readonly clients: readonly number[];
  /** The faults that happen at fixed times. */
  readonly faults: readonly LabFault[];
  readonly assessment: ConfigAssessment | null;
  /** Only set for a comparison's changed run. It starts a run that follows the original run instead of its own seed. */
  readonly follow?: (
    options: ScheduleOptions<AnyProtocol>,
    onRepair: (fault: NetworkFault) => void,
  ) => TimedRun<AnyProtocol>;
}

/** How many times clients make their requests by default. More rounds would fill the board with old values. */
export const DEFAULT_REQUEST_ROUNDS = 3;

/** On failure, the error is a sentence to show to the learner. */
export function buildLabConfig(entry: CatalogEntry, settings: LabSettings): Result<LabConfig, string> {
  const { broken, size, options, names, rounds = DEFAULT_REQUEST_ROUNDS } = settings;
  const assessment = assessLabSettings(entry, settings);
  if (assessment?.kind === 'invalid') return failed(`${entry.name}: ${assessment.text}`);
  const customRequests = settings.requests as ExampleVariation['requests'];
  const variation = { broken, size, options, names, requests: customRequests };
  const initialResult = buildExample(entry, variation);
  // A search for a violation may not need clients, so some broken-rule examples omit them. But the learner needs to
  // make requests, so in that case rebuild the example with the protocol's default options.
  const hasNoRequests =
    initialResult.ok && initialResult.value.config.requests.every((requests) => requests.length === 0);
  const exampleResult = hasNoRequests
    ? buildExample(entry, { ...variation, options: { ...entry.options, ...options } })
    : initialResult;
  if (!exampleResult.ok) return failed(`${entry.name}: ${describeVariationError(exampleResult.error)}.`);
  const { config: exampleConfig, timed, invariants, observations } = exampleResult.value;
  const requestingNodes = exampleConfig.requests.flatMap((requests, node) => (requests.length > 0 ? [node] : []));
  const activeClients = new Set(requestingNodes.slice(0, settings.clients));
  const requests = exampleConfig.requests.map((nodeRequests, node) =>
    activeClients.has(node) ? repeatRequests(nodeRequests, rounds) : [],
  );
  // The learner may cause any number of faults, on any node.
  const config = { ...exampleConfig, requests, budget: unlimitedFaults, sheltered: [] };
  const requestedFaults = settings.faults ?? parseScriptedFaults(config, settings.told);
  const faults = requestedFaults.filter(({ node, other = 0 }) => Math.max(node, other) < exampleConfig.size);
  const nodes = Array.from({ length: exampleConfig.size }, (_, node) => node);
  const clients = exampleConfig.sheltered ?? [];
  return ok({
    entry,
    guide: getLabGuide(entry.id),
    settings,
    config,
    start: initialWorld(config),
    timed: buildScheduleOptions(settings, timed, exampleConfig.size, faults),
    invariants,
    observations: { ...entry.observations, ...observations },
    names: nodes.map((node) => nodeName(exampleConfig, node)),
    requestingNodes,
    order: [...clients, ...nodes.filter((node) => !clients.includes(node))],
    clients,
    faults,
    assessment,
  });
}

function buildScheduleOptions(
  { latency, loss, duplication, thinkTime, clockRates }: LabSettings,
  defaults: ScheduleOptions<AnyProtocol>,
  size: number,
  faults: readonly LabFault[],
): ScheduleOptions<AnyProtocol> {
  const link = {
    latency: latency ?? defaults.link.latency,
    loss: loss ?? defaults.link.loss,
    duplication: duplication ?? defaults.link.duplication,
  };
  return {
    link,
    // The example's per-link overrides have their own latencies, so drop them if the learner has chosen one.
    ...(defaults.links && latency === undefined && { links: defaults.links }),
    ...((thinkTime ?? defaults.thinkTime) && { thinkTime: thinkTime ?? defaults.thinkTime }),
    ...((clockRates ?? defaults.clockRates) && { clockRates: clockRates ?? defaults.clockRates }),
    faults: faults.flatMap((fault) => expandLabFault(fault, size)),
  } as ScheduleOptions<AnyProtocol>;
}

/** Converts a fault to timed moves. Cutting off or reconnecting a whole node takes one move for each of its links. */
export function expandLabFault(
  { at, kind, node, other }: LabFault,
  size: number,
): { at: number; move: Move<AnyProtocol> }[] {
  if (kind !== 'cut' && kind !== 'heal') return [{ at, move: { kind, node } }];
  const peers = other === undefined ? Array.from({ length: size }, (_, peer) => peer) : [other];
  return peers
    .filter((peer) => peer !== node)
    .map((peer) => ({ at, move: { kind, between: [Math.min(node, peer), Math.max(node, peer)] } }));
}

/** Parses faults written as script lines, skipping any line that isn't a valid fault for this cluster. */
const parseScriptedFaults = (
  config: RunConfig<AnyProtocol>,
  scriptedFaults: LabSettings['told'] = [],
): readonly LabFault[] =>
  scriptedFaults.flatMap(({ at, move: line }): LabFault[] => {
    const move = parseFaultLine(config, line);
    if (move === undefined) return [];
    if ('between' in move) return [{ at, kind: move.kind, node: move.between[0], other: move.between[1] }];
    const isNodeFault =
      move.kind === 'crash' || move.kind === 'restart' || move.kind === 'pause' || move.kind === 'resume';
    return isNodeFault ? [{ at, kind: move.kind, node: move.node }] : [];
  });

/** Repeats the requests `rounds` times, up to a limit that any device can handle. */
function repeatRequests<Request>(requests: readonly Request[], rounds: number): readonly Request[] {
  const roundCount = Math.min(rounds, labLimits.rounds[1]);
  return Array.from({ length: roundCount }, (_, round) =>
    requests.map((request) => withUniqueValues(request, round)),
  ).flat();
}

/**
 * Returns a copy of a request for the given round, counting from 0. All the examples write single-letter values, and
 * later rounds add a number (x, x2, x3), because the checkers tell writes apart by their values.
 */
function withUniqueValues<Value>(value: Value, round: number): Value {
  if (round === 0) return value;
  if (typeof value === 'string') return (/^[a-z]$/.test(value) ? `${value}${round + 1}` : value) as Value;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, child]) => [key, withUniqueValues(child, round)]),
  ) as Value;
}

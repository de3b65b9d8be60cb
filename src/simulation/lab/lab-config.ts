/** A protocol's example, set up as the lab's settings say. */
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

export interface LabConfig {
  readonly entry: CatalogEntry;
  readonly guide: LabGuide;
  readonly settings: LabSettings;
  readonly config: RunConfig<AnyProtocol>;
  readonly start: World<AnyProtocol>;
  readonly timed: ScheduleOptions<AnyProtocol>;
  readonly invariants: ProtocolExample<AnyProtocol>['invariants'];
  readonly observations: ProtocolExample<AnyProtocol>['observations'];
  readonly names: readonly string[];
  /** Nodes whose clients may ask. */
  readonly requestingNodes: readonly number[];
  /** The nodes in the order in which the board shows them. Clients that are nodes themselves come first. */
  readonly order: readonly number[];
  /** The nodes that never crash, which in most protocols are the clients. They stand apart from the others. */
  readonly clients: readonly number[];
  /** The faults that happen at fixed times. */
  readonly faults: readonly LabFault[];
  readonly assessment: ConfigAssessment | null;
  /** Only in the changed run of a comparison, which follows another run instead of its seed. */
  readonly follow?: (
    options: ScheduleOptions<AnyProtocol>,
    onRepair: (fault: NetworkFault) => void,
  ) => TimedRun<AnyProtocol>;
}

/** How often clients make their requests if the settings do not say it. More would fill the board with old values. */
export const DEFAULT_REQUEST_ROUNDS = 3;

/** The error is a sentence. */
export function buildLabConfig(entry: CatalogEntry, settings: LabSettings): Result<LabConfig, string> {
  const { broken, size, options, names, rounds = DEFAULT_REQUEST_ROUNDS } = settings;
  const assessment = assessLabSettings(entry, settings);
  if (assessment?.kind === 'invalid') return failed(`${entry.name}: ${assessment.text}`);
  const asked = settings.requests as ExampleVariation['requests'];
  const variation = { broken, size, options, names, requests: asked };
  const own = buildExample(entry, variation);
  // A search for harm may not need any clients, so some examples without a rule leave them out. A reader wants to ask.
  const isSilent = own.ok && own.value.config.requests.every((requests) => requests.length === 0);
  const varied = isSilent ? buildExample(entry, { ...variation, options: { ...entry.options, ...options } }) : own;
  if (!varied.ok) return failed(`${entry.name}: ${describeVariationError(varied.error)}.`);
  const { config: example, timed, invariants, observations } = varied.value;
  const askers = example.requests.flatMap((requests, node) => (requests.length > 0 ? [node] : []));
  const asking = new Set(askers.slice(0, settings.clients));
  const requests = example.requests.map((each, node) => (asking.has(node) ? repeated(each, rounds) : []));
  const config = { ...example, requests, budget: unlimitedFaults, sheltered: [] };
  const wanted = settings.faults ?? toldFaults(config, settings.told);
  const faults = wanted.filter(({ node, other = 0 }) => Math.max(node, other) < example.size);
  const nodes = Array.from({ length: example.size }, (_, node) => node);
  const clients = example.sheltered ?? [];
  return ok({
    entry,
    guide: getLabGuide(entry.id),
    settings,
    config,
    start: initialWorld(config),
    timed: timedAs(settings, timed, example.size, faults),
    invariants,
    observations: { ...entry.observations, ...observations },
    names: nodes.map((node) => nodeName(example, node)),
    requestingNodes: askers,
    order: [...clients, ...nodes.filter((node) => !clients.includes(node))],
    clients,
    faults,
    assessment,
  });
}

function timedAs(
  { latency, loss, duplication, thinkTime, clockRates }: LabSettings,
  own: ScheduleOptions<AnyProtocol>,
  size: number,
  faults: readonly LabFault[],
): ScheduleOptions<AnyProtocol> {
  const link = {
    latency: latency ?? own.link.latency,
    loss: loss ?? own.link.loss,
    duplication: duplication ?? own.link.duplication,
  };
  return {
    link,
    // Links that the example sets apart differ in latency; whoever chooses one for all means all.
    ...(own.links && latency === undefined && { links: own.links }),
    ...((thinkTime ?? own.thinkTime) && { thinkTime: thinkTime ?? own.thinkTime }),
    ...((clockRates ?? own.clockRates) && { clockRates: clockRates ?? own.clockRates }),
    faults: faults.flatMap((fault) => expandLabFault(fault, size)),
  } as ScheduleOptions<AnyProtocol>;
}

/** A node is cut off by cutting each of its links. */
export function expandLabFault(
  { at, kind, node, other }: LabFault,
  size: number,
): { at: number; move: Move<AnyProtocol> }[] {
  if (kind !== 'cut' && kind !== 'heal') return [{ at, move: { kind, node } }];
  const others = other === undefined ? Array.from({ length: size }, (_, each) => each) : [other];
  return others
    .filter((each) => each !== node)
    .map((each) => ({ at, move: { kind, between: [Math.min(node, each), Math.max(node, each)] } }));
}

/** A sentence that is no fault of the cluster is left out. */
const toldFaults = (config: RunConfig<AnyProtocol>, told: LabSettings['told'] = []): readonly LabFault[] =>
  told.flatMap(({ at, move: said }): LabFault[] => {
    const move = parseFaultLine(config, said);
    if (move === undefined) return [];
    if ('between' in move) return [{ at, kind: move.kind, node: move.between[0], other: move.between[1] }];
    const isKnown = move.kind === 'crash' || move.kind === 'restart' || move.kind === 'pause' || move.kind === 'resume';
    return isKnown ? [{ at, kind: move.kind, node: move.node }] : [];
  });

/** The same requests again and again, up to a number that no device minds. */
function repeated<Request>(requests: readonly Request[], rounds: number): readonly Request[] {
  const times = Math.min(rounds, labLimits.rounds[1]);
  return Array.from({ length: times }, (_, round) => requests.map((request) => afresh(request, round))).flat();
}

/** Values are single letters in all examples. A repeat writes new ones, since checkers tell writes apart by what they write. */
function afresh<Value>(value: Value, round: number): Value {
  if (round === 0) return value;
  if (typeof value === 'string') return (/^[a-z]$/.test(value) ? `${value}${round + 1}` : value) as Value;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, afresh(each, round)])) as Value;
}

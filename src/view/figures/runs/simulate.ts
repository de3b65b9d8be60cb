/** Runs a protocol as a simulation in the content describes, and turns what happened into a run for the diagram. */
import { failed, ok, type Result } from '#base/result.ts';
import type { Run, RunEvent } from '#content/figures/figure.ts';
import type { Simulation, SimulationError } from '#content/simulations/simulation.ts';
import type { CatalogEntry, ProtocolExample } from '#simulation/protocols/kit/catalog-entry.ts';
import { buildExample, variationErrorPath, describeVariationError } from '#simulation/protocols/kit/variation.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { findFirstViolation } from '#simulation/simulator/checkers/invariants.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { schedule, type TimedMove } from '#simulation/simulator/schedule.ts';
import type { ScheduleOptions } from '#simulation/simulator/schedule-options.ts';
import { formatScriptLine } from '#simulation/simulator/script-line.ts';
import { unlimitedFaults, parseFaultLine } from '#simulation/simulator/scripted-faults.ts';
import type { RunConfig, World } from '#simulation/simulator/world.ts';
import { computeDiagramScale, TIME_UNITS_PER_MOVE } from './diagram-time.ts';
import { traceToRun } from './trace-to-run.ts';

type Outcome<Value> = Result<Value, SimulationError>;
type Happenings = readonly TimedMove<AnyProtocol>[];

/** A figure with more moves than this would be too long to follow. */
const MOST_MOVES = 300;

/** Returns the run that the simulation describes, on the cluster of `entry`. */
export function simulate(entry: CatalogEntry, simulation: Simulation): Outcome<Run> {
  const varied = buildExample(entry, simulation);
  if (!varied.ok)
    return failed({ path: variationErrorPath(varied.error), reason: describeVariationError(varied.error) });
  const { moves: script, timed, breaks } = simulation;
  const example = timed ? varied.value : withAnyFault(varied.value);
  const start = initialWorld(example.config);
  const happenings = timed ? byClock(example, start, timed) : byHand(example.config, start, script ?? []);
  if (!happenings.ok) return happenings;
  const verdict = verdictError(example, [start, ...happenings.value.map(({ world }) => world)], breaks);
  if (verdict !== null) return failed({ path: 'breaks', reason: verdict });
  const run = traceToRun(example.config, start, happenings.value, {
    scale: timed ? computeDiagramScale(timed) : 1,
    showsClocks: simulation.showsClocks === true,
    showsRows: simulation.showsRows === true,
    showsTimers: simulation.showsTimers ?? [],
    hides: simulation.hides ?? [],
  });
  const ordered = inOrder(run, simulation.columns);
  return ordered.ok ? inOtherWords(ordered.value, simulation.says ?? []) : ordered;
}

const withAnyFault = (example: ProtocolExample<AnyProtocol>): ProtocolExample<AnyProtocol> => ({
  ...example,
  config: { ...example.config, budget: unlimitedFaults, sheltered: [] },
});

function byHand(
  config: RunConfig<AnyProtocol>,
  start: World<AnyProtocol>,
  script: readonly string[],
): Outcome<Happenings> {
  const happenings: TimedMove<AnyProtocol>[] = [];
  let world = start;
  for (const [index, wanted] of script.entries()) {
    const possible = listPossibleMoves(config, world);
    const said = possible.map((move) => formatScriptLine(config, world, move));
    const move = possible[said.indexOf(wanted)];
    if (move === undefined) {
      return failed({
        path: `moves[${index}]`,
        reason: `“${wanted}” cannot be done here; what can: ${said.join('; ')}`,
      });
    }
    world = applyMove(config, world, move);
    happenings.push({ at: (index + 1) * TIME_UNITS_PER_MOVE, move, world });
  }
  return ok(happenings);
}

function byClock(
  { config, timed }: ProtocolExample<AnyProtocol>,
  start: World<AnyProtocol>,
  { seed, until, faults, ...options }: NonNullable<Simulation['timed']>,
): Outcome<Happenings> {
  const made = faults?.map(({ at, move }) => ({ at, move: parseFaultLine(config, move), said: move }));
  const unknown = made?.findIndex(({ move }) => move === undefined) ?? -1;
  if (unknown >= 0) {
    return failed({
      path: `timed.faults[${unknown}]`,
      reason: `“${made?.[unknown]?.said}” is no fault of this cluster`,
    });
  }
  const given = {
    ...timed,
    ...options,
    ...(made && { faults: made.flatMap(({ at, move }) => (move ? [{ at, move }] : [])) }),
  } as ScheduleOptions<AnyProtocol>;
  const happenings: TimedMove<AnyProtocol>[] = [];
  for (const happening of schedule(config, seed, given, start)) {
    if (happening.at > until) break;
    if (happenings.length === MOST_MOVES) {
      return failed({ path: 'timed.until', reason: `more than ${MOST_MOVES} moves happen until then` });
    }
    happenings.push(happening);
  }
  return ok(happenings);
}

/** Returns what is wrong if the run does not break exactly the invariant that its author names. */
function verdictError(
  { invariants }: ProtocolExample<AnyProtocol>,
  worlds: readonly World<AnyProtocol>[],
  breaks: string | undefined,
): string | null {
  const violation = findFirstViolation(invariants, worlds);
  if (violation?.invariant === breaks) return null;
  return violation === null
    ? `the run does not break “${breaks}”`
    : `the run breaks “${violation.invariant}”: ${violation.why}`;
}

function inOrder(run: Run, columns: readonly number[] | undefined): Outcome<Run> {
  if (columns === undefined) return ok(run);
  const nodes = columns.flatMap((index) => run.nodes[index] ?? []);
  if (new Set(nodes).size !== columns.length) {
    return failed({ path: 'columns', reason: `a column is one of ${run.nodes.length} nodes, counted from 0` });
  }
  const isDrawn = (id: string): boolean => nodes.some((node) => node.id === id);
  return ok({ nodes, events: run.events.filter((event) => nodesOf(event).every(isDrawn)) });
}

function nodesOf(event: RunEvent): readonly string[] {
  if (event.kind === 'message') return [event.from, event.to];
  return event.kind === 'cut' ? event.between : [event.node];
}

function inOtherWords(run: Run, says: NonNullable<Simulation['says']>): Outcome<Run> {
  const texts = run.events.map(({ text }) => text);
  const said = [...texts];
  for (const [index, { of, text, nth }] of says.entries()) {
    const indexes = texts.flatMap((each, index) => (each === of ? [index] : []));
    const meant = nth === undefined ? indexes : indexes.slice(nth - 1, nth);
    if (meant.length === 0) {
      return failed({ path: `says[${index}].of`, reason: `no step says this; the steps: ${texts.join(' | ')}` });
    }
    for (const index of meant) said[index] = text;
  }
  return ok({ ...run, events: run.events.map((event, index) => ({ ...event, text: said[index] ?? event.text })) });
}

/** Runs a simulation defined in the content, and converts the result to a run that the diagram can draw. */
import { failed, ok, type Result } from '#base/result.ts';
import type { Run, RunEvent } from '#content/figures/figure.ts';
import type { Simulation, SimulationError } from '#content/simulations/simulation.ts';
import type { CatalogEntry, ProtocolExample } from '#simulation/protocols/kit/catalog-entry.ts';
import { buildExample, getVariationErrorField, describeVariationError } from '#simulation/protocols/kit/variation.ts';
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

type SimulationResult<Value> = Result<Value, SimulationError>;
type TimedMoves = readonly TimedMove<AnyProtocol>[];

/** A figure with more moves than this would be too long to follow. */
const MAX_MOVES = 300;

/**
 * Runs the simulation on the cluster of the protocol in `entry`, either from a script of moves or from a seed in
 * virtual time (`timed`). If the simulation is invalid, the error's `path` says which of its keys the author has to
 * fix.
 */
export function simulate(entry: CatalogEntry, simulation: Simulation): SimulationResult<Run> {
  const exampleResult = buildExample(entry, simulation);
  if (!exampleResult.ok) {
    return failed({
      path: getVariationErrorField(exampleResult.error),
      reason: describeVariationError(exampleResult.error),
    });
  }
  const { moves: script, timed, breaks: expectedInvariant } = simulation;
  const example = timed ? exampleResult.value : withUnlimitedFaults(exampleResult.value);
  const startWorld = initialWorld(example.config);
  const movesResult = timed
    ? runInVirtualTime(example, startWorld, timed)
    : runScript(example.config, startWorld, script ?? []);
  if (!movesResult.ok) return movesResult;
  const violationError = checkExpectedViolation(
    example,
    [startWorld, ...movesResult.value.map(({ world }) => world)],
    expectedInvariant,
  );
  if (violationError !== null) return failed({ path: 'breaks', reason: violationError });
  const run = traceToRun(example.config, startWorld, movesResult.value, {
    scale: timed ? computeDiagramScale(timed) : 1,
    showsClocks: simulation.showsClocks === true,
    showsRows: simulation.showsRows === true,
    showsTimers: simulation.showsTimers ?? [],
    hides: simulation.hides ?? [],
  });
  const orderedRun = applyColumnOrder(run, simulation.columns);
  return orderedRun.ok ? applyRewordings(orderedRun.value, simulation.says ?? []) : orderedRun;
}

/** Lets a script use any number of faults, even on the nodes that are normally `sheltered` from crashes and pauses. */
const withUnlimitedFaults = (example: ProtocolExample<AnyProtocol>): ProtocolExample<AnyProtocol> => ({
  ...example,
  config: { ...example.config, budget: unlimitedFaults, sheltered: [] },
});

function runScript(
  config: RunConfig<AnyProtocol>,
  startWorld: World<AnyProtocol>,
  script: readonly string[],
): SimulationResult<TimedMoves> {
  const timedMoves: TimedMove<AnyProtocol>[] = [];
  let world = startWorld;
  for (const [index, scriptLine] of script.entries()) {
    const possibleMoves = listPossibleMoves(config, world);
    const possibleLines = possibleMoves.map((move) => formatScriptLine(config, world, move));
    const move = possibleMoves[possibleLines.indexOf(scriptLine)];
    if (move === undefined) {
      return failed({
        path: `moves[${index}]`,
        reason: `“${scriptLine}” cannot be done here; what can: ${possibleLines.join('; ')}`,
      });
    }
    world = applyMove(config, world, move);
    timedMoves.push({ at: (index + 1) * TIME_UNITS_PER_MOVE, move, world });
  }
  return ok(timedMoves);
}

function runInVirtualTime(
  { config, timed: defaultOptions }: ProtocolExample<AnyProtocol>,
  startWorld: World<AnyProtocol>,
  { seed, until, faults, ...options }: NonNullable<Simulation['timed']>,
): SimulationResult<TimedMoves> {
  const parsedFaults = faults?.map(({ at, move }) => ({ at, move: parseFaultLine(config, move), line: move }));
  const invalidIndex = parsedFaults?.findIndex(({ move }) => move === undefined) ?? -1;
  if (invalidIndex >= 0) {
    return failed({
      path: `timed.faults[${invalidIndex}]`,
      reason: `“${parsedFaults?.[invalidIndex]?.line}” is no fault of this cluster`,
    });
  }
  const scheduleOptions = {
    ...defaultOptions,
    ...options,
    ...(parsedFaults && { faults: parsedFaults.flatMap(({ at, move }) => (move ? [{ at, move }] : [])) }),
  } as ScheduleOptions<AnyProtocol>;
  const timedMoves: TimedMove<AnyProtocol>[] = [];
  for (const timedMove of schedule(config, seed, scheduleOptions, startWorld)) {
    if (timedMove.at > until) break;
    if (timedMoves.length === MAX_MOVES) {
      return failed({ path: 'timed.until', reason: `more than ${MAX_MOVES} moves happen until then` });
    }
    timedMoves.push(timedMove);
  }
  return ok(timedMoves);
}

/**
 * Returns `null` if the run's first violation is of `expectedInvariant`, or if there's no violation and none is
 * expected. Otherwise, returns an error message.
 */
function checkExpectedViolation(
  { invariants }: ProtocolExample<AnyProtocol>,
  worlds: readonly World<AnyProtocol>[],
  expectedInvariant: string | undefined,
): string | null {
  const violation = findFirstViolation(invariants, worlds);
  if (violation?.invariant === expectedInvariant) return null;
  return violation === null
    ? `the run does not break “${expectedInvariant}”`
    : `the run breaks “${violation.invariant}”: ${violation.why}`;
}

/** Reorders the nodes as `columns` specifies, and drops the events of any node that it leaves out. */
function applyColumnOrder(run: Run, columns: readonly number[] | undefined): SimulationResult<Run> {
  if (columns === undefined) return ok(run);
  const nodes = columns.flatMap((index) => run.nodes[index] ?? []);
  if (new Set(nodes).size !== columns.length) {
    return failed({ path: 'columns', reason: `a column is one of ${run.nodes.length} nodes, counted from 0` });
  }
  const isDrawn = (id: string): boolean => nodes.some((node) => node.id === id);
  return ok({ nodes, events: run.events.filter((event) => listEventNodeIds(event).every(isDrawn)) });
}

function listEventNodeIds(event: RunEvent): readonly string[] {
  if (event.kind === 'message') return [event.from, event.to];
  return event.kind === 'cut' ? event.between : [event.node];
}

/** Replaces the simulator's sentences with the author's wording, from the simulation's `says` key. */
function applyRewordings(run: Run, rewordings: NonNullable<Simulation['says']>): SimulationResult<Run> {
  const originalTexts = run.events.map(({ text }) => text);
  const newTexts = [...originalTexts];
  for (const [rewordingIndex, { of: textToReplace, text, nth }] of rewordings.entries()) {
    const matchingIndexes = originalTexts.flatMap((originalText, index) =>
      originalText === textToReplace ? [index] : [],
    );
    // `nth` picks one match, counting from 1. Without it, every match is replaced.
    const targetIndexes = nth === undefined ? matchingIndexes : matchingIndexes.slice(nth - 1, nth);
    if (targetIndexes.length === 0) {
      return failed({
        path: `says[${rewordingIndex}].of`,
        reason: `no step says this; the steps: ${originalTexts.join(' | ')}`,
      });
    }
    for (const index of targetIndexes) newTexts[index] = text;
  }
  return ok({ ...run, events: run.events.map((event, index) => ({ ...event, text: newTexts[index] ?? event.text })) });
}

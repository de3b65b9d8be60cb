/**
 * Migrates a simulation's quotes to the current wording. A quote that matches nothing is left unchanged, and is
 * reported when the simulation runs.
 */
import type { Simulation } from '#content/simulations/simulation.ts';
import { simulate } from '#view/figures/runs/simulate.ts';
import { buildExample } from '#simulation/protocols/kit/variation.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import { formatScriptLine } from '#simulation/simulator/script-line.ts';
import { unlimitedFaults } from '#simulation/simulator/scripted-faults.ts';
import { loadedProtocols } from '../loaded-protocols.ts';
import { findCurrentPhrases, migrateName } from './quotes.ts';

/** The author's replacement sentences for a run's steps. `of` quotes a step, and `nth` picks one of its occurrences. */
type StepOverrides = NonNullable<Simulation['says']>;

export function migrateSimulationWording(source: Simulation): Simulation {
  const { moves: script, timed, breaks, showsTimers, says } = source;
  const faults = timed?.faults?.map((fault) => ({ ...fault, move: migrateName(source, 'line', fault.move) }));
  const simulation = {
    ...source,
    ...(script && { moves: migrateScript(source, script) }),
    ...(timed && faults && { timed: { ...timed, faults } }),
    ...(breaks !== undefined && { breaks: migrateName(source, 'invariant', breaks) }),
    ...(showsTimers && { showsTimers: showsTimers.map((timer) => migrateName(source, 'timer', timer)) }),
  };
  return says ? { ...simulation, says: migrateSays(simulation, says) } : simulation;
}

/**
 * Migrates a script by playing it from the initial world. From the first line that matches no possible move, the rest
 * are returned unchanged.
 */
function migrateScript(simulation: Simulation, script: readonly string[]): string[] {
  const protocolEntry = loadedProtocols.get(simulation.protocol);
  const example = protocolEntry && buildExample(protocolEntry, simulation);
  if (!example?.ok) return [...script];
  const config = { ...example.value.config, budget: unlimitedFaults, sheltered: [] };
  const lines: string[] = [];
  let world = initialWorld(config);
  for (const quote of script) {
    const worldBefore = world;
    const possibleMoves = listPossibleMoves(config, worldBefore);
    const possibleLines = possibleMoves.map((move) => formatScriptLine(config, worldBefore, move));
    const [line = quote] = findCurrentPhrases(simulation, 'line', quote, possibleLines);
    const move = possibleMoves[possibleLines.indexOf(line)];
    if (move === undefined) break;
    lines.push(line);
    world = applyMove(config, worldBefore, move);
  }
  return [...lines, ...script.slice(lines.length)];
}

/**
 * Migrates the step that each override quotes. Steps that shared a legacy sentence may now have different ones, so each
 * matching step gets its own override, unless `nth` selects just one.
 */
function migrateSays(simulation: Simulation, says: StepOverrides): StepOverrides {
  const protocolEntry = loadedProtocols.get(simulation.protocol);
  const run = protocolEntry && simulate(protocolEntry, { ...simulation, says: undefined });
  if (!run?.ok) return says;
  const stepTexts = run.value.events.map(({ text }) => text);
  return says.flatMap((override) => {
    if (stepTexts.includes(override.of)) return [override];
    const matchingTexts = findCurrentPhrases(simulation, 'event', override.of, stepTexts);
    const overridesPerStep = stepTexts.flatMap((of, index) =>
      matchingTexts.includes(of)
        ? [{ ...override, of, nth: stepTexts.slice(0, index + 1).filter((text) => text === of).length }]
        : [],
    );
    const selectedOverrides =
      override.nth === undefined ? overridesPerStep : overridesPerStep.slice(override.nth - 1, override.nth);
    return selectedOverrides.length === 0 ? [override] : selectedOverrides;
  });
}

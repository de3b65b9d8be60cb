/** Puts the quotes of a simulation into the present words. One that means nothing stays, and running it reports that. */
import type { Simulation } from '#content/simulations/simulation.ts';
import { simulate } from '#view/figures/runs/simulate.ts';
import { buildExample } from '#simulation/protocols/kit/variation.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import { formatScriptLine } from '#simulation/simulator/script-line.ts';
import { unlimitedFaults } from '#simulation/simulator/scripted-faults.ts';
import { loadedProtocols } from '../loaded-protocols.ts';
import { findCurrentPhrases, migrateName } from './quotes.ts';

type Says = NonNullable<Simulation['says']>;

export function migrateSimulationWording(written: Simulation): Simulation {
  const { moves: script, timed, breaks, showsTimers, says } = written;
  const faults = timed?.faults?.map((fault) => ({ ...fault, move: migrateName(written, 'line', fault.move) }));
  const simulation = {
    ...written,
    ...(script && { moves: presentScript(written, script) }),
    ...(timed && faults && { timed: { ...timed, faults } }),
    ...(breaks !== undefined && { breaks: migrateName(written, 'invariant', breaks) }),
    ...(showsTimers && { showsTimers: showsTimers.map((timer) => migrateName(written, 'timer', timer)) }),
  };
  return says ? { ...simulation, says: presentSays(simulation, says) } : simulation;
}

function presentScript(simulation: Simulation, script: readonly string[]): string[] {
  const entry = loadedProtocols.get(simulation.protocol);
  const example = entry && buildExample(entry, simulation);
  if (!example?.ok) return [...script];
  const config = { ...example.value.config, budget: unlimitedFaults, sheltered: [] };
  const lines: string[] = [];
  let world = initialWorld(config);
  for (const quote of script) {
    const before = world;
    const possible = listPossibleMoves(config, before);
    const said = possible.map((move) => formatScriptLine(config, before, move));
    const [line = quote] = findCurrentPhrases(simulation, 'line', quote, said);
    const move = possible[said.indexOf(line)];
    if (move === undefined) break;
    lines.push(line);
    world = applyMove(config, before, move);
  }
  return [...lines, ...script.slice(lines.length)];
}

/** Steps that had the same sentence may have different ones now, so each gets an entry of its own. */
function presentSays(simulation: Simulation, says: Says): Says {
  const entry = loadedProtocols.get(simulation.protocol);
  const run = entry && simulate(entry, { ...simulation, says: undefined });
  if (!run?.ok) return says;
  const texts = run.value.events.map(({ text }) => text);
  return says.flatMap((better) => {
    if (texts.includes(better.of)) return [better];
    const meant = findCurrentPhrases(simulation, 'event', better.of, texts);
    const all = texts.flatMap((of, index) =>
      meant.includes(of)
        ? [{ ...better, of, nth: texts.slice(0, index + 1).filter((text) => text === of).length }]
        : [],
    );
    const chosen = better.nth === undefined ? all : all.slice(better.nth - 1, better.nth);
    return chosen.length === 0 ? [better] : chosen;
  });
}

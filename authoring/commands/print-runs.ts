import { readFileSync } from 'node:fs';
import type { Simulation } from '#content/simulations/simulation.ts';
import { formatIssue } from '../issue.ts';
import { decodeContentFile } from '#authoring/parse/decode-file.ts';
import { parseJson } from '../parse/parse-json.ts';
import { expandRuns, type RunSimulation } from '#authoring/parse/expand-runs.ts';
import { runSimulation } from '../parse/run-simulation.ts';

/** Prints the simulations of a content file step by step, or says why they cannot be run. */
export function main(): number {
  const [file] = process.argv.slice(3);
  if (file === undefined) {
    console.error('Specify a content file: npm run content:runs -- content/…/sections/….json');
    return 1;
  }
  const printAndRun: RunSimulation = (simulation) => {
    const run = runSimulation(simulation);
    console.log(`\n${simulation.protocol}${simulation.broken === undefined ? '' : `, without ${simulation.broken}`}`);
    const printable = run.ok ? run : upToError(simulation, run.error.path);
    if (printable?.ok) {
      for (const [index, event] of printable.value.events.entries()) console.log(stepLine(index, event));
    }
    return run;
  };
  const json = parseJson(decodeContentFile(file, readFileSync(file)));
  if (!json.ok) {
    console.error(formatIssue(json.error));
    return 1;
  }
  const result = expandRuns(json.value, printAndRun);
  if (result.ok) return 0;
  for (const { path, reason } of result.error) {
    console.error(`${path}: ${reason.replaceAll(/; (what can: )?|\| /g, '\n    ')}`);
  }
  return 1;
}

/** Runs a script again, but only up to the move that is not possible. */
function upToError(simulation: Simulation, path: string): ReturnType<RunSimulation> | undefined {
  const failing = Number(/^moves\[(\d+)\]$/.exec(path)?.[1] ?? 0);
  return failing === 0
    ? undefined
    : runSimulation({
        ...simulation,
        moves: simulation.moves?.slice(0, failing),
        breaks: undefined,
        says: undefined,
      });
}

const stepLine = (
  index: number,
  event: { readonly at: number; readonly kind: string; readonly text: string },
): string => `${String(index + 1).padStart(3)}  ${String(event.at).padStart(4)}  ${event.kind.padEnd(8)} ${event.text}`;

import { readFileSync, statSync } from 'node:fs';
import type { Simulation } from '#content/simulations/simulation.ts';
import { formatIssue } from '../issue.ts';
import { decodeContentFile } from '#authoring/parse/decode-file.ts';
import { parseJson } from '../parse/parse-json.ts';
import { expandRuns, type RunSimulation } from '#authoring/parse/expand-runs.ts';
import { runSimulation } from '../parse/run-simulation.ts';

/** Prints each simulation in a content file step by step, or explains why it can't be run. */
function main(): number {
  const [file] = process.argv.slice(2);
  if (file === undefined) {
    console.error('Specify a content file: npm run content:runs -- content/…/sections/….json');
    return 1;
  }
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) {
    console.error(`There is no file ${file}.`);
    return 1;
  }
  const runAndPrint: RunSimulation = (simulation) => {
    const run = runSimulation(simulation);
    console.log(`\n${simulation.protocol}${simulation.broken === undefined ? '' : `, without ${simulation.broken}`}`);
    const printableRun = run.ok ? run : runUpToError(simulation, run.error.path);
    if (printableRun?.ok) {
      for (const [index, event] of printableRun.value.events.entries()) console.log(formatStepLine(index, event));
    }
    return run;
  };
  const json = parseJson(decodeContentFile(file, readFileSync(file)));
  if (!json.ok) {
    console.error(formatIssue(json.error));
    return 1;
  }
  const result = expandRuns(json.value, runAndPrint);
  if (result.ok) return 0;
  for (const { path, reason } of result.error) {
    // Put each clause of the error, and each move that it lists, on its own line.
    console.error(`${path}: ${reason.replaceAll(/; (what can: )?|\| /g, '\n    ')}`);
  }
  return 1;
}

/**
 * Reruns a simulation up to the impossible move. `path` is the error's JSON path, such as `moves[3]`. Returns
 * `undefined` if the error is in the first move, or isn't about a move.
 */
function runUpToError(simulation: Simulation, path: string): ReturnType<RunSimulation> | undefined {
  const failingMoveIndex = Number(/^moves\[(\d+)\]$/.exec(path)?.[1] ?? 0);
  return failingMoveIndex === 0
    ? undefined
    : runSimulation({
        ...simulation,
        moves: simulation.moves?.slice(0, failingMoveIndex),
        breaks: undefined,
        says: undefined,
      });
}

const formatStepLine = (
  index: number,
  event: { readonly at: number; readonly kind: string; readonly text: string },
): string => `${String(index + 1).padStart(3)}  ${String(event.at).padStart(4)}  ${event.kind.padEnd(8)} ${event.text}`;

process.exitCode = main();

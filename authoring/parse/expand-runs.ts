import { failed, ok, type Result } from '#base/result.ts';
import type { Run } from '#content/figures/figure.ts';
import { simulation, type Simulation, type SimulationError } from '#content/simulations/simulation.ts';
import { migrateSimulationWording } from '#authoring/legacy-wordings/simulations.ts';
import { joinJsonPaths, formatJsonPath } from '../json-path.ts';
import { checkSchema } from './check-schema.ts';
import { convertAuthoredRun, authoredRunSchema } from './authored-runs.ts';

/** Runs a simulation. Tests pass in a function of their own. */
export type RunSimulation = (simulation: Simulation) => Result<Run, SimulationError>;

type Keys = readonly (string | number)[];

/** The JSON of a file, in which every run has the `nodes` and `events` of its diagram, or the errors that prevent this. */
export function expandRuns(json: unknown, runSimulation: RunSimulation): Result<unknown, readonly SimulationError[]> {
  const { value, errors } = expandValidRuns(json, runSimulation);
  return errors.length === 0 ? ok(value) : failed(errors);
}

/** The same, except that a run with an error stays as it is written. `unfilled` has the paths of the keys of such runs. */
export function expandValidRuns(
  json: unknown,
  runSimulation: RunSimulation,
): { value: unknown; errors: readonly SimulationError[]; unfilled: readonly string[] } {
  const errors: SimulationError[] = [];
  const unfilled: string[] = [];
  const fill = (value: unknown, keys: Keys): unknown => {
    if (Array.isArray(value)) return value.map((each, index) => fill(each, [...keys, index]));
    if (typeof value !== 'object' || value === null) return value;
    const filled = Object.fromEntries(Object.entries(value).map(([key, each]) => [key, fill(each, [...keys, key])]));
    if (!('simulation' in value) && !isWrittenRun(filled, keys)) return filled;
    const run = 'simulation' in value ? simulatedRun(json, keys, value, runSimulation) : writtenRunAt(json, keys);
    const { lanes: _lanes, ...rest } = filled;
    if (run.ok) return { ...rest, ...run.value };
    errors.push(...run.error);
    unfilled.push(...['simulation', 'nodes', 'events'].map((key) => formatJsonPath([...keys, key])));
    return rest;
  };
  return { value: fill(json, []), errors, unfilled };
}

type Drawn = Result<Run, readonly SimulationError[]>;

/** A sequence and its changes have lanes too, so a run is known by its place. One with `nodes` is of an earlier release. */
const isWrittenRun = ({ kind, lanes, nodes, events }: Record<string, unknown>, keys: Keys): boolean =>
  (kind === 'figure' || keys.at(-1) === 'run' || keys.at(-1) === 'again') && Boolean(lanes ?? (!nodes && events));

function writtenRunAt(json: unknown, keys: Keys): Drawn {
  const checked = checkSchema(authoredRunSchema, json, keys);
  return checked.ok ? ok(convertAuthoredRun(checked.value)) : checked;
}

function simulatedRun(json: unknown, keysOfRun: Keys, written: object, runSimulation: RunSimulation): Drawn {
  const keys = [...keysOfRun, 'simulation'];
  const reason = 'a simulation adds its lanes and events itself, so do not write them here';
  if (['lanes', 'nodes', 'events'].some((key) => key in written))
    return failed([{ path: formatJsonPath(keys), reason }]);
  const checked = checkSchema(simulation, json, keys);
  if (!checked.ok) return checked;
  const present = migrateSimulationWording(checked.value);
  const run = runSimulation(present);
  if (run.ok) return ok({ ...run.value, simulation: present });
  return failed([{ path: joinJsonPaths(formatJsonPath(keys), run.error.path), reason: run.error.reason }]);
}

import { failed, ok, type Result } from '#base/result.ts';
import type { Run } from '#content/figure.ts';
import { simulation, type Simulation, type SimulationError } from '#content/simulation.ts';
import { presentSimulation } from '../former-wordings/simulations.ts';
import { joinedPath, jsonPath } from '../json-path.ts';
import { checkSchema } from './check-schema.ts';

/** Runs a simulation. Tests pass in a function of their own. */
export type RunSimulation = (simulation: Simulation) => Result<Run, SimulationError>;

type Keys = readonly (string | number)[];

/** The JSON of a file, with `nodes` and `events` added beside every `simulation`, or the errors that prevent this. */
export function withSimulatedRuns(
  json: unknown,
  runSimulation: RunSimulation,
): Result<unknown, readonly SimulationError[]> {
  const { value, errors } = withPossibleRuns(json, runSimulation);
  return errors.length === 0 ? ok(value) : failed(errors);
}

/** The same, except that a simulation with an error stays as it is written, and the others are still run. */
export function withPossibleRuns(
  json: unknown,
  runSimulation: RunSimulation,
): { value: unknown; errors: readonly SimulationError[] } {
  const errors: SimulationError[] = [];
  const fill = (value: unknown, keys: Keys): unknown => {
    if (Array.isArray(value)) return value.map((each, index) => fill(each, [...keys, index]));
    if (typeof value !== 'object' || value === null) return value;
    const rest = Object.fromEntries(Object.entries(value).map(([key, each]) => [key, fill(each, [...keys, key])]));
    if (!('simulation' in value)) return rest;
    if ('nodes' in value || 'events' in value) {
      const reason = 'a simulation adds its nodes and events itself, so do not write them here';
      errors.push({ path: jsonPath([...keys, 'simulation']), reason });
      return value;
    }
    const run = runAt(json, [...keys, 'simulation'], runSimulation);
    if (run.ok) return { ...rest, ...run.value };
    errors.push(...run.error);
    return rest;
  };
  return { value: fill(json, []), errors };
}

function runAt(json: unknown, keys: Keys, runSimulation: RunSimulation): Result<Run, readonly SimulationError[]> {
  const checked = checkSchema(simulation, json, keys);
  if (!checked.ok) return checked;
  const present = presentSimulation(checked.value);
  const run = runSimulation(present);
  if (run.ok) return ok({ ...run.value, simulation: present });
  return failed([{ path: joinedPath(jsonPath(keys), run.error.path), reason: run.error.reason }]);
}

import { failed } from '#base/result.ts';
import type { RunSimulation } from './expand-runs.ts';
import { simulate } from '#view/figures/trace-to-run/simulate.ts';
import { loadedProtocols } from '../loaded-protocols.ts';

/** Runs a simulation that the content describes, using the real protocols. */
export const runSimulation: RunSimulation = (simulation) => {
  const entry = loadedProtocols.get(simulation.protocol);
  if (entry !== undefined) return simulate(entry, simulation);
  return failed({
    path: 'protocol',
    reason: `there is no protocol ${simulation.protocol}; there are ${[...loadedProtocols.keys()].join(', ')}`,
  });
};

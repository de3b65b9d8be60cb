import type { NodeEffect, NodeEvent, Protocol } from '#simulation/simulator/protocol.ts';
import type { FaultBudget, RunConfig } from '#simulation/simulator/world.ts';
import { createToyProtocol } from './toy-protocol.ts';

export type ProbeEffect = NodeEffect<string, string, string>;
type Event = NodeEvent<string, string, readonly ProbeEffect[]>;

/**
 * Writes down on disk every event that it gets, and counts in memory its steps since it booted. A request is the list
 * of effects that the node then asks for, so a test can make it do anything.
 */
export type ProbeProtocol = Protocol<
  readonly (Event & { clock: number })[],
  number,
  string,
  string,
  readonly ProbeEffect[],
  string
>;

const probe: ProbeProtocol = {
  name: 'Probe',
  newDisk: () => [],
  boot: () => ({ volatile: 0, effects: [{ kind: 'setTimer', timer: 'boot', least: 10, most: 10 }] }),
  step: (seen, steps, event, { clock }) => ({
    durable: [...seen, { ...event, clock }],
    volatile: steps + 1,
    effects: event.kind === 'request' ? event.request : [],
  }),
  // No test of the probe reads a label.
  labels: createToyProtocol().labels as never,
};

export const twoOfEachFault: FaultBudget = {
  crashes: 2,
  drops: 2,
  duplicates: 2,
  pauses: 2,
  cuts: 2,
  ticks: 2,
  fires: 2,
};

/** Three nodes, with two faults of each kind. */
export const probeConfig = (
  requests: RunConfig<ProbeProtocol>['requests'],
  changes: Partial<RunConfig<ProbeProtocol>> = {},
): RunConfig<ProbeProtocol> => ({
  protocol: probe,
  size: 3,
  budget: twoOfEachFault,
  requests,
  comparesHistory: false,
  ...changes,
});

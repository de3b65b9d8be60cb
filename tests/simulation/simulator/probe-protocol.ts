import type { NodeEffect, NodeEvent, Protocol } from '#simulation/simulator/protocol.ts';
import type { FaultBudget, RunConfig } from '#simulation/simulator/world.ts';
import { createToyProtocol } from './toy-protocol.ts';

export type ProbeEffect = NodeEffect<string, string, string>;
type ProbeEvent = NodeEvent<string, string, readonly ProbeEffect[]>;

/**
 * A protocol for testing the simulator. Each node persists every event it receives, and keeps an in-memory count of its
 * steps since it booted. A request is a list of effects for the node to emit, so a test can make it do anything.
 */
export type ProbeProtocol = Protocol<
  readonly (ProbeEvent & { clock: number })[],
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
  step: (eventLog, stepCount, event, { clock }) => ({
    durable: [...eventLog, { ...event, clock }],
    volatile: stepCount + 1,
    effects: event.kind === 'request' ? event.request : [],
  }),
  // These labels are placeholders, because the probe's tests never read them.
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

/** Builds a three-node configuration whose budget allows two faults of each kind. */
export const probeConfig = (
  requests: RunConfig<ProbeProtocol>['requests'],
  overrides: Partial<RunConfig<ProbeProtocol>> = {},
): RunConfig<ProbeProtocol> => ({
  protocol: probe,
  size: 3,
  budget: twoOfEachFault,
  requests,
  comparesHistory: false,
  ...overrides,
});

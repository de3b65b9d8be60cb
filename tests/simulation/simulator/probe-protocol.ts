import type { Effect, NodeEvent, Protocol } from '#simulation/simulator/protocol.ts';
import type { Budget, RunConfig } from '#simulation/simulator/world.ts';
import { toy } from './toy-protocol.ts';

export type Order = Effect<string, string, string>;
type Event = NodeEvent<string, string, readonly Order[]>;

/**
 * Writes down on disk every event that it gets, and counts in memory its steps since it booted. A request is the list
 * of effects that the node then asks for, so a test can make it do anything.
 */
export type Probe = Protocol<readonly (Event & { clock: number })[], number, string, string, readonly Order[], string>;

const probe: Probe = {
  name: 'Probe',
  newDisk: () => [],
  boot: () => ({ volatile: 0, effects: [{ kind: 'setTimer', timer: 'boot', least: 10, most: 10 }] }),
  step: (seen, steps, event, { clock }) => ({
    durable: [...seen, { ...event, clock }],
    volatile: steps + 1,
    effects: event.kind === 'request' ? event.request : [],
  }),
  // No test of the probe reads a label.
  labels: toy().labels as never,
};

export const twoOfEach: Budget = { crashes: 2, drops: 2, duplicates: 2, pauses: 2, cuts: 2, ticks: 2, fires: 2 };

/** Three nodes, with two faults of each kind. */
export const probeConfig = (
  requests: RunConfig<Probe>['requests'],
  changes: Partial<RunConfig<Probe>> = {},
): RunConfig<Probe> => ({
  protocol: probe,
  size: 3,
  budget: twoOfEach,
  requests,
  comparesHistory: false,
  ...changes,
});

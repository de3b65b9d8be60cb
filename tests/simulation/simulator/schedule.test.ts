import { expect, test } from 'vitest';
import { send } from '#simulation/simulator/effects.ts';
import { startTimedRun } from '#simulation/simulator/schedule.ts';
import type { ScheduleOptions } from '#simulation/simulator/schedule-options.ts';
import { probeConfig, type ProbeProtocol } from './probe-protocol.ts';

const linkWithLatency = (latency: number) => ({ latency: [latency, latency], loss: 0, duplication: 0 }) as const;
/** Node 0 sends a message to nodes 1 and 2, and node 1 sends one to node 0. */
const config = probeConfig([[[send(1, 'x'), send(2, 'x')]], [[send(0, 'x')]], []]);

/** Returns the time at which each timer fires and each message arrives, during the first 30 time units. */
function recordEventTimes(options: Partial<ScheduleOptions<ProbeProtocol>>): Record<string, number> {
  const { next } = startTimedRun(config, 1, { link: linkWithLatency(1), ...options });
  const times: Record<string, number> = {};
  for (let timedMove = next(30); timedMove; timedMove = next(30)) {
    const { move, at } = timedMove;
    if (move.kind === 'deliver') times[`${move.packet.from} to ${move.packet.to}`] = at;
    if (move.kind === 'fire') times[`timer of ${move.node}`] = at;
  }
  return times;
}

test('a timer uses its node’s clock, so it fires early if that clock is fast', () => {
  // Each probe node sets a timer for 10 time units when it boots.
  expect(recordEventTimes({ clockRates: [2, 1, 0.5] })).toMatchObject({
    'timer of 0': 5,
    'timer of 1': 10,
    'timer of 2': 20,
  });
});

test('a link’s custom latency applies in both directions, and doesn’t affect other links', () => {
  const links = [{ between: [0, 1], link: linkWithLatency(7) }] as const;
  expect(recordEventTimes({ links })).toMatchObject({ '0 to 1': 7, '1 to 0': 7, '0 to 2': 1 });
});

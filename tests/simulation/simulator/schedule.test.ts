import { expect, test } from 'vitest';
import { send } from '#simulation/simulator/effects.ts';
import { startTimedRun } from '#simulation/simulator/schedule.ts';
import type { ScheduleOptions } from '#simulation/simulator/schedule-options.ts';
import { probeConfig, type ProbeProtocol } from './probe-protocol.ts';

const taking = (time: number) => ({ latency: [time, time], loss: 0, duplication: 0 }) as const;
const config = probeConfig([[[send(1, 'x'), send(2, 'x')]], [[send(0, 'x')]], []]);

/** When each timer fires and each message arrives, in the first 30 units of time. */
function timesOf(options: Partial<ScheduleOptions<ProbeProtocol>>): Record<string, number> {
  const { next } = startTimedRun(config, 1, { link: taking(1), ...options });
  const times: Record<string, number> = {};
  for (let happening = next(30); happening; happening = next(30)) {
    const { move, at } = happening;
    if (move.kind === 'deliver') times[`${move.packet.from} to ${move.packet.to}`] = at;
    if (move.kind === 'fire') times[`timer of ${move.node}`] = at;
  }
  return times;
}

test('a timer runs on the clock of its node, so it fires early if that clock is fast', () => {
  expect(timesOf({ clockRates: [2, 1, 0.5] })).toMatchObject({ 'timer of 0': 5, 'timer of 1': 10, 'timer of 2': 20 });
});

test('a link with a latency of its own has it in both directions, and no other link has', () => {
  const links = [{ between: [0, 1], link: taking(7) }] as const;
  expect(timesOf({ links })).toMatchObject({ '0 to 1': 7, '1 to 0': 7, '0 to 2': 1 });
});

import { describe, expect, it } from 'vitest';
import { busyServerEntry } from '#simulation/protocols/busy-server/entry.ts';
import { schedule } from '#simulation/simulator/schedule.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import { formatBrokenRuleTranscript, expectGolden, SETTLING_SEED_COUNT } from '../../support/protocol-runs.ts';

/** Returns the distinct numbers of customers, out of three, that are served across the seeded runs. */
function listServedCounts(broken?: string): readonly number[] {
  // Four nodes: the shop and three customers.
  const { config, timed } = busyServerEntry.example(broken, 4);
  const servedCounts = Array.from({ length: SETTLING_SEED_COUNT }, (_, seed) => {
    for (const { at, world } of schedule(config, seed, timed)) {
      if (at > 40) {
        return world.history.filter((event) => event.kind === 'returned' && event.response === 'served').length;
      }
    }
    return 0;
  });
  return [...new Set(servedCounts)];
}

describe('a busy server', () => {
  it('serves all three customers if it skips requests that are too old, whatever the seed', () => {
    expect(listServedCounts()).toEqual([3]);
  });

  it('serves only the first customer if it works on every request', () => {
    expect(listServedCounts('ignoresDeadlines')).toEqual([1]);
  });

  it('shows in each node’s summary who is being served and who is waiting', () => {
    const { config } = busyServerEntry.example(undefined, 4);
    expectSummaries(config, [
      ['Ann asks: open the sale', 'Ann: waits for try 1'],
      ['Deliver Ask(try 1) from Ann to Shop', 'Shop: works for Ann; queue []'],
      ['Ben asks: open the sale', 'Ben: waits for try 1'],
      ['Deliver Ask(try 1) from Ben to Shop', 'Shop: works for Ann; queue [Ben:try 1]'],
    ]);
  });

  it('matches the recorded transcript', () => {
    expectGolden(busyServerEntry, [formatBrokenRuleTranscript(busyServerEntry, 'ignoresDeadlines')]);
  });
});

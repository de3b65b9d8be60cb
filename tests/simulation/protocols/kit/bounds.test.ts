import { expect, test } from 'vitest';
import { describeSearchBounds } from '#simulation/protocols/kit/bounds.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { leaseLockEntry } from '#simulation/protocols/lease-lock/entry.ts';
import { requestResponseEntry } from '#simulation/protocols/request-response/entry.ts';
import { twoPhaseCommitEntry } from '#simulation/protocols/two-phase-commit/entry.ts';

test('an example’s bounds list its nodes, its requests, and which faults are and aren’t allowed', () => {
  expect(describeSearchBounds(requestResponseEntry.example())).toEqual([
    '2 nodes',
    '1 request',
    '1 crash',
    '1 lost message',
    'no other fault',
    'Customer never fails',
    'each payment tried at most three times',
  ]);
});

test('if an example limits how often timers fire or clocks tick, the bounds say so', () => {
  expect(describeSearchBounds(twoPhaseCommitEntry.example())).toContain('2 firings of timers');
  expect(describeSearchBounds(leaseLockEntry.example())).toEqual([
    '4 nodes',
    '2 requests',
    'no faults',
    '2 ticks of clocks',
    '4 firings of timers',
  ]);
});

test('an example that limits its search also describes the limit', async () => {
  for (const load of Object.values(protocolCatalog)) {
    const { id, brokenRules, example } = await load();
    for (const broken of [undefined, ...Object.keys(brokenRules)]) {
      const { within, bounds = [] } = example(broken);
      if (within) expect(bounds, `${id} ${broken ?? ''}`).not.toEqual([]);
    }
  }
});

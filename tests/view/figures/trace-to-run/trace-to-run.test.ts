import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findRunErrors } from '#authoring/lint/runs.ts';
import type { Run } from '#content/figures/figure.ts';
import { traceToRun } from '#view/figures/trace-to-run/trace-to-run.ts';
import { requestResponseEntry } from '#simulation/protocols/request-response/entry.ts';
import type { CatalogEntry, ProtocolExample } from '#simulation/protocols/kit/catalog-entry.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { schedule, type TimedMove } from '#simulation/simulator/schedule.ts';

const runOptions = { scale: 10, showsClocks: true, showsTimers: ['retry timer', 'watch timer'] };
const MAX_MOVES = 120;

/** Simulates up to `MAX_MOVES` moves with this seed, and converts them to a run. */
function simulateRun<P extends AnyProtocol>({ config, timed }: ProtocolExample<P>, seed: number): Run {
  const start = initialWorld(config);
  const timedMoves: TimedMove<P>[] = [];
  for (const timedMove of schedule(config, seed, timed, start)) {
    if (timedMoves.length === MAX_MOVES) break;
    timedMoves.push(timedMove);
  }
  return traceToRun(config, start, timedMoves, runOptions);
}

const entries: readonly CatalogEntry[] = await Promise.all(Object.values(protocolCatalog).map((load) => load()));

test.each(entries)('the diagram of any run of $name only shows things that can happen', async (entry) => {
  const brokenRules = [undefined, ...Object.keys(entry.brokenRules)];
  await fc.assert(
    fc.property(fc.nat({ max: 1_000 }), fc.constantFrom(...brokenRules), (seed, broken) => {
      const example = entry.example(broken);
      expect(findRunErrors(simulateRun(example, seed))).toEqual([]);
    }),
    { numRuns: 15 },
  );
});

test('a lost response is drawn as lost, even though the charge itself went through', () => {
  const example = requestResponseEntry.example('noIdempotencyKey');
  // Try enough seeds for at least one run to lose a message.
  const runs = Array.from({ length: 40 }, (_, seed) => simulateRun(example, seed));
  const runWithLoss = runs.find(({ events }) =>
    events.some((event) => event.kind === 'message' && event.isLost === true),
  );
  expect(runWithLoss?.nodes.map(({ name }) => name)).toContain('Shop');
  expect(runWithLoss?.events.some(({ text }) => text.endsWith('and it is lost.'))).toBe(true);
  expect(runWithLoss?.events.some(({ kind }) => kind === 'local')).toBe(true);
});

test('if a message arrives twice, the first arrival is described as a copy', () => {
  const { config } = requestResponseEntry.example('noIdempotencyKey');
  const start = initialWorld(config);
  let world = start;
  const timedMoves = ['request', 'duplicate', 'deliver'].map((kind, index) => {
    // Node 0 is the shop, and node 1 is the customer.
    const packet = world.network.find(({ to }) => to === 0);
    const move = kind === 'request' ? { kind, node: 1 } : { kind, packet };
    world = applyMove(config, world, move as Move<typeof config.protocol>);
    return { at: index + 1, move: move as Move<typeof config.protocol>, world };
  });
  const { events } = traceToRun(config, start, timedMoves, { ...runOptions, showsClocks: false });
  const arrivals = events.filter((event) => event.kind === 'message' && event.to === 'n0');
  // Both arrows start at 10, because the request was sent at time 1 and `scale` is 10.
  expect(arrivals.map((event) => 'label' in event && [event.at, event.label])).toEqual([
    [10, 'copy of Pay(20, try 1)'],
    [10, 'Pay(20, try 1)'],
  ]);
  expect(arrivals[0]?.text).toContain('a copy of Pay(20, try 1)');
});

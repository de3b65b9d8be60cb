import { expect, test } from 'vitest';
import { buildExample } from '#simulation/protocols/kit/variation.ts';
import { requestResponseEntry } from '#simulation/protocols/request-response/entry.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import { formatScriptLine } from '#simulation/simulator/script-line.ts';

test('without a variation, you get the example of the catalog entry', () => {
  const example = buildExample(requestResponseEntry, {});
  expect(example.ok && example.value.config.requests).toEqual([[], [20]]);
});

test('a variation can replace the requests and keep everything else', () => {
  const example = buildExample(requestResponseEntry, { broken: 'noIdempotencyKey', requests: [[], [7]] });
  if (!example.ok) throw new Error(example.error.kind);
  const { config, invariants } = example.value;
  const world = initialWorld(config);
  const [asks] = listPossibleMoves(config, world).filter(({ kind }) => kind === 'request');
  if (!asks) throw new Error('nobody asks');
  expect(formatScriptLine(config, world, asks)).toBe('Customer asks: pay 7');
  expect(applyMove(config, world, asks).network.map(({ message }) => message)).toMatchObject([
    { amount: 7, key: null },
  ]);
  expect(invariants.map(({ name }) => name)).toContain('Charged at most once');
});

test('if the protocol has no such rule, the error names the rules that it has', () => {
  expect(buildExample(requestResponseEntry, { broken: 'toString' })).toEqual({
    ok: false,
    error: { kind: 'unknownRule', broken: 'toString', known: ['noIdempotencyKey', 'keyNotSavedWithWork'] },
  });
});

test('requests for a node that does not exist are refused', () => {
  expect(buildExample(requestResponseEntry, { requests: [[], [], [5]] })).toEqual({
    ok: false,
    error: { kind: 'tooManyNodes', of: 'requests', wanted: 3, size: 2 },
  });
});

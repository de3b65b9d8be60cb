import { expect, test } from 'vitest';
import { buildExample } from '#simulation/protocols/kit/variation.ts';
import { requestResponseEntry } from '#simulation/protocols/request-response/entry.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import { formatScriptLine } from '#simulation/simulator/script-line.ts';

test('an empty variation gives the catalog entry’s default example', () => {
  const result = buildExample(requestResponseEntry, {});
  expect(result.ok && result.value.config.requests).toEqual([[], [20]]);
});

test('a variation can replace the requests and keep everything else', () => {
  const result = buildExample(requestResponseEntry, { broken: 'noIdempotencyKey', requests: [[], [7]] });
  if (!result.ok) throw new Error(result.error.kind);
  const { config, invariants } = result.value;
  const world = initialWorld(config);
  const [requestMove] = listPossibleMoves(config, world).filter(({ kind }) => kind === 'request');
  if (!requestMove) throw new Error('nobody asks');
  expect(formatScriptLine(config, world, requestMove)).toBe('Customer asks: pay 7');
  expect(applyMove(config, world, requestMove).network.map(({ message }) => message)).toMatchObject([
    { amount: 7, key: null },
  ]);
  expect(invariants.map(({ name }) => name)).toContain('Charged at most once');
});

test('if the protocol has no such rule, the error lists the rules that it does have', () => {
  expect(buildExample(requestResponseEntry, { broken: 'toString' })).toEqual({
    ok: false,
    error: { kind: 'unknownRule', broken: 'toString', known: ['noIdempotencyKey', 'keyNotSavedWithWork'] },
  });
});

test('requests for a node that does not exist are rejected', () => {
  expect(buildExample(requestResponseEntry, { requests: [[], [], [5]] })).toEqual({
    ok: false,
    error: { kind: 'tooManyNodes', of: 'requests', wanted: 3, size: 2 },
  });
});

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { replaySharedRun, parseSharedRun, encodeSharedRun, createSharedRun } from '#simulation/puzzles/shared-run.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import type { System } from '#simulation/simulator/system.ts';
import { createShopGame, playSentences, playChoices } from './shop-game.ts';

const roundRef = { puzzle: 'charged-or-not', round: 'one-silence' };
const game = createShopGame();
const arbitraryReplay = fc.array(fc.nat(20), { maxLength: 12 }).map((choices) => playChoices(game, choices));

test('a run is unchanged after being shared and reopened', () =>
  fc.assert(
    fc.property(arbitraryReplay, (replay) => {
      const parsedRun = parseSharedRun(encodeSharedRun(createSharedRun(game.system, roundRef, replay)));
      expect(parsedRun).toMatchObject(roundRef);
      if (!parsedRun) return;
      const result = replaySharedRun(game.system, parsedRun);
      expect(result.ok && result.value.indexes).toEqual(replay.indexes);
      expect(result.ok && result.value.states.map(game.system.key)).toEqual(replay.states.map(game.system.key));
    }),
  ));

test('a link is short, and contains no characters that need escaping', () => {
  const replay = playSentences(game, ['Customer pays 20', 'Customer’s request to pay 20 (try 1) reaches Shop']);
  expect(encodeSharedRun(createSharedRun(game.system, roundRef, replay))).toMatch(
    /^charged-or-not\.one-silence\.0-0\.[0-9a-f]{8}$/,
  );
});

describe('an outdated link is detected', () => {
  const sentences = [
    'Customer pays 20',
    'Customer’s request to pay 20 (try 1) is lost on its way to Shop',
    'Customer’s request times out',
  ];
  const sharedRun = createSharedRun(game.system, roundRef, playSentences(game, sentences));

  test('if one of its moves is no longer possible, and says how many moves still are', () => {
    const { system } = createShopGame({ moves: ['request', 'drop'] });
    // With fewer moves on offer, an index may refer to a different move, which only the final state would reveal.
    expect(replaySharedRun(system, sharedRun)).toEqual({ ok: false, error: { kind: 'stale', at: 1 } });
  });

  test('if the same moves lead to another state', () => {
    const { system } = createShopGame({ requests: [[], [30]] });
    expect(replaySharedRun(system, sharedRun)).toEqual({ ok: false, error: { kind: 'stale', at: sentences.length } });
  });

  test('if its digest was changed', () => {
    const result = replaySharedRun(game.system, {
      ...sharedRun,
      end: sharedRun.end === '00000000' ? '00000001' : '00000000',
    });
    expect(result.ok).toBe(false);
  });
});

test.each([
  [500, 500],
  [501, 0],
])('the link to a run of %i moves opens, and has %i of them', (moveCount, sharedCount) => {
  const counter: System<number, number> = { init: () => 0, moves: () => [1], apply: (sum) => sum + 1, key: String };
  const { replay } = replayAll(
    counter,
    Array.from({ length: moveCount }, () => 0),
  );
  const sharedRun = parseSharedRun(encodeSharedRun(createSharedRun(counter, roundRef, replay)));
  expect(sharedRun?.moves).toHaveLength(sharedCount);
  expect(sharedRun && replaySharedRun(counter, sharedRun).ok).toBe(true);
});

test('text that is not a valid link is rejected', () => {
  for (const text of ['', 'a.b', 'a.b.1-2.12345', 'a.b.1--2.12345678', 'a.b.-1.12345678', 'A.b.1.12345678']) {
    expect(parseSharedRun(text), text).toBeUndefined();
  }
  // A link can have at most 500 moves.
  expect(parseSharedRun(`a.b.${Array.from({ length: 501 }, () => 0).join('-')}.12345678`)).toBeUndefined();
  expect(parseSharedRun('a.b..12345678')).toEqual({ puzzle: 'a', round: 'b', moves: [], end: '12345678' });
});

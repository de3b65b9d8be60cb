import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { replaySharedRun, parseSharedRun, encodeSharedRun, createSharedRun } from '#simulation/puzzles/shared-run.ts';
import { createShopGame, playSentences, playChoices } from './shop-game.ts';

const where = { puzzle: 'charged-or-not', round: 'one-silence' };
const game = createShopGame();
const walks = fc.array(fc.nat(20), { maxLength: 12 }).map((choices) => playChoices(game, choices));

test('a run is the same after it was shared and opened again', () =>
  fc.assert(
    fc.property(walks, (replay) => {
      const read = parseSharedRun(encodeSharedRun(createSharedRun(game.system, where, replay)));
      expect(read).toMatchObject(where);
      if (!read) return;
      const opened = replaySharedRun(game.system, read);
      expect(opened.ok && opened.value.indexes).toEqual(replay.indexes);
      expect(opened.ok && opened.value.states.map(game.system.key)).toEqual(replay.states.map(game.system.key));
    }),
  ));

test('a link is short, and contains no characters that need escaping', () => {
  const replay = playSentences(game, ['Customer pays 20', 'Customer’s request to pay 20 (try 1) reaches Shop']);
  expect(encodeSharedRun(createSharedRun(game.system, where, replay))).toMatch(
    /^charged-or-not\.one-silence\.0-0\.[0-9a-f]{8}$/,
  );
});

describe('an outdated link is recognized', () => {
  const said = [
    'Customer pays 20',
    'Customer’s request to pay 20 (try 1) is lost on its way to Shop',
    'Customer’s request times out',
  ];
  const shared = createSharedRun(game.system, where, playSentences(game, said));

  test('if one of its moves is no longer possible, and says how many moves still are', () => {
    const { system } = createShopGame({ moves: ['request', 'drop'] });
    // Now that there are fewer moves, a number may mean a different move, which only the final state reveals.
    expect(replaySharedRun(system, shared)).toEqual({ ok: false, error: { kind: 'stale', at: 1 } });
  });

  test('if the same moves lead to another state', () => {
    const { system } = createShopGame({ requests: [[], [30]] });
    expect(replaySharedRun(system, shared)).toEqual({ ok: false, error: { kind: 'stale', at: said.length } });
  });

  test('if its digits were changed', () => {
    const opened = replaySharedRun(game.system, {
      ...shared,
      end: shared.end === '00000000' ? '00000001' : '00000000',
    });
    expect(opened.ok).toBe(false);
  });
});

test('a text that is not a link is not accepted as one', () => {
  for (const text of ['', 'a.b', 'a.b.1-2.12345', 'a.b.1--2.12345678', 'a.b.-1.12345678', 'A.b.1.12345678']) {
    expect(parseSharedRun(text), text).toBeUndefined();
  }
  expect(parseSharedRun(`a.b.${Array.from({ length: 501 }, () => 0).join('-')}.12345678`)).toBeUndefined();
  expect(parseSharedRun('a.b..12345678')).toEqual({ puzzle: 'a', round: 'b', moves: [], end: '12345678' });
});

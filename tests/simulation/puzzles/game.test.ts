import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createGameSync, loadedProtocols } from '#authoring/loaded-protocols.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { gameCatalog } from '#simulation/puzzles/games/game-catalog.ts';
import { loadGame } from '#simulation/puzzles/load-game.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import { createShopGame, playSentences, playChoices } from './shop-game.ts';

const errorOf = (system: Partial<PuzzleSystem>) => {
  const game = createGameSync({ protocol: 'request-response', ...system });
  return game.ok ? undefined : game.error;
};

describe('a game', () => {
  test('offers only the moves that the puzzle allows, and says so in its bounds', () => {
    const game = createShopGame({ moves: ['request', 'fire: retry timer'] });
    const { states } = playSentences(game, ['Customer pays 20']);
    expect(game.system.moves(states[1]).map((step) => game.describeMove(states[1], step))).toEqual([
      'Customer’s request times out',
    ]);
    expect(game.bounds).toContain('no moves except this round’s requests and timers');
    expect(game.bounds).toContain('no faults');
  });

  test('gives each move names for its kind, its message or timer, and its nodes', () => {
    const game = createShopGame();
    const { states } = playSentences(game, ['Customer pays 20']);
    expect(game.system.moves(states[1]).flatMap(game.listMoveNames)).toEqual(
      expect.arrayContaining(['deliver', 'deliver: Pay', 'deliver to Shop', 'drop from Customer', 'fire at Customer']),
    );
  });

  test('is loaded on demand, whether it is a protocol or written by hand', async () => {
    const loaded = await loadGame({ protocol: 'gossip-rounds', size: 4 });
    expect(loaded.ok && loaded.value.names).toEqual(['A', 'B', 'C', 'D']);
    expect((await loadGame({ protocol: 'request-response' })).ok).toBe(true);
    expect((await loadGame({ protocol: 'smoke-signals' })).ok).toBe(false);
  });

  test('says which part of an invalid system is wrong', () => {
    expect(errorOf({ broken: 'noShop' })?.path).toBe('broken');
    expect(errorOf({ size: 9 })?.path).toBe('size');
    expect(errorOf({ options: { retries: 'many' } })?.path).toBe('options');
    expect(errorOf({ options: { patience: 1 } })?.path).toBe('options');
    expect(errorOf({ requests: [[], [], [1]] })?.path).toBe('requests');
    expect(errorOf({ sheltered: [5] })?.path).toBe('sheltered');
    expect(errorOf({ within: { atLeast: 1, of: 'patience' } })?.path).toBe('within');
    expect(errorOf({ symmetric: true })?.path).toBe('symmetric');
    expect(errorOf({ withoutIdle: true })?.path).toBe('withoutIdle');
    expect(errorOf({ protocol: 'gossip-rounds', requests: [] })?.path).toBe('requests');
    expect(errorOf({ protocol: 'quorum-register', symmetric: true, moves: ['deliver to A'] })?.path).toBe('moves');
  });
});

const systems: readonly PuzzleSystem[] = [
  ...[...loadedProtocols].flatMap(([protocol, { brokenRules }]) => [
    { protocol },
    ...Object.keys(brokenRules).map((broken) => ({ protocol, broken })),
  ]),
  ...Object.keys(gameCatalog).map((protocol) => ({ protocol })),
];

test.each(systems.map((system) => [system.protocol, system.broken ?? 'all its rules', system] as const))(
  'in %s with %s, equal states give equal observations, and every move has a name',
  (_, _rule, system) => {
    const game = createGameSync(system);
    if (!game.ok) throw new Error(game.error.reason);
    const { system: played, observations, listMoveNames } = game.value;
    const seenByKey = new Map<string, string>();
    fc.assert(
      fc.property(fc.array(fc.nat(50), { maxLength: 25 }), (choices) => {
        const { states, moves } = playChoices(game.value, choices);
        for (const state of states) {
          const seen = canonicalJson(Object.entries(observations).map(([name, observe]) => [name, observe(state)]));
          const key = played.key(state);
          expect(seenByKey.get(key) ?? seen).toBe(seen);
          seenByKey.set(key, seen);
        }
        for (const step of moves) expect(listMoveNames(step)[0]).toMatch(/^[a-z]+$/i);
      }),
      { numRuns: 20 },
    );
  },
);

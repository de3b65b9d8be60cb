import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createGameSync, loadedProtocols } from '#authoring/loaded-protocols.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { gameCatalog } from '#simulation/puzzles/games/game-catalog.ts';
import { loadGame } from '#simulation/puzzles/load-game.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import { createShopGame, playSentences, playChoices } from './shop-game.ts';

/** Returns the error from creating a game with these changes to the `request-response` protocol, if there is one. */
const getGameError = (configOverrides: Partial<PuzzleSystem>) => {
  const result = createGameSync({ protocol: 'request-response', ...configOverrides });
  return result.ok ? undefined : result.error;
};

describe('a game', () => {
  test('offers only the moves that the puzzle allows, and says so in its bounds', () => {
    const game = createShopGame({ moves: ['request', 'fire: retry timer'] });
    const { states } = playSentences(game, ['Customer pays 20']);
    expect(game.system.moves(states[1]).map((move) => game.describeMove(states[1], move))).toEqual([
      'Customer’s request times out',
    ]);
    expect(game.bounds).toContain('no moves except this round’s requests and timers');
    expect(game.bounds).toContain('no faults');
  });

  test('names each move by its kind, its message or timer, and its nodes', () => {
    const game = createShopGame();
    const { states } = playSentences(game, ['Customer pays 20']);
    expect(game.system.moves(states[1]).flatMap(game.listMoveNames)).toEqual(
      expect.arrayContaining(['deliver', 'deliver: Pay', 'deliver to Shop', 'drop from Customer', 'fire at Customer']),
    );
  });

  test('is loaded on demand from a hand-written system or a protocol, and an unknown ID is rejected', async () => {
    // `gossip-rounds` is a hand-written system, `request-response` is a protocol, and `smoke-signals` doesn't exist.
    const result = await loadGame({ protocol: 'gossip-rounds', size: 4 });
    expect(result.ok && result.value.names).toEqual(['A', 'B', 'C', 'D']);
    expect((await loadGame({ protocol: 'request-response' })).ok).toBe(true);
    expect((await loadGame({ protocol: 'smoke-signals' })).ok).toBe(false);
  });

  test('says which part of an invalid system is wrong', () => {
    // The protocol has no rule called `noShop`, no option or observation called `patience`, and only two nodes.
    expect(getGameError({ broken: 'noShop' })?.path).toBe('broken');
    expect(getGameError({ size: 9 })?.path).toBe('size');
    expect(getGameError({ options: { retries: 'many' } })?.path).toBe('options');
    expect(getGameError({ options: { patience: 1 } })?.path).toBe('options');
    expect(getGameError({ requests: [[], [], [1]] })?.path).toBe('requests');
    expect(getGameError({ sheltered: [5] })?.path).toBe('sheltered');
    expect(getGameError({ within: { atLeast: 1, of: 'patience' } })?.path).toBe('within');
    // The protocol's example doesn't say which nodes are interchangeable, or which packets are idle.
    expect(getGameError({ symmetric: true })?.path).toBe('symmetric');
    expect(getGameError({ withoutIdle: true })?.path).toBe('withoutIdle');
    // A hand-written system can't have `requests`.
    expect(getGameError({ protocol: 'gossip-rounds', requests: [] })?.path).toBe('requests');
    // A move that names a node would tell apart the nodes that `symmetric` treats as interchangeable.
    expect(getGameError({ protocol: 'quorum-register', symmetric: true, moves: ['deliver to A'] })?.path).toBe('moves');
  });
});

/** Every protocol, both intact and with each rule broken, and every hand-written system. */
const puzzleConfigs: readonly PuzzleSystem[] = [
  ...[...loadedProtocols].flatMap(([protocol, { brokenRules }]) => [
    { protocol },
    ...Object.keys(brokenRules).map((broken) => ({ protocol, broken })),
  ]),
  ...Object.keys(gameCatalog).map((protocol) => ({ protocol })),
];

test.each(puzzleConfigs.map((config) => [config.protocol, config.broken ?? 'all its rules', config] as const))(
  'in %s (%s), states with the same key give equal observations, and every move has a name',
  async (_, _brokenRule, config) => {
    const result = createGameSync(config);
    if (!result.ok) throw new Error(result.error.reason);
    const { system: gameSystem, observations, listMoveNames } = result.value;
    const observationsByKey = new Map<string, string>();
    await fc.assert(
      fc.property(fc.array(fc.nat(50), { maxLength: 25 }), (choices) => {
        const { states, moves } = playChoices(result.value, choices);
        for (const state of states) {
          const observationsJson = canonicalJson(
            Object.entries(observations).map(([name, observe]) => [name, observe(state)]),
          );
          const key = gameSystem.key(state);
          expect(observationsByKey.get(key) ?? observationsJson).toBe(observationsJson);
          observationsByKey.set(key, observationsJson);
        }
        for (const move of moves) expect(listMoveNames(move)[0]).toMatch(/^[a-z]+$/i);
      }),
      { numRuns: 20 },
    );
  },
);

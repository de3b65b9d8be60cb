import { readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { puzzle } from '#content/puzzles/puzzle.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { describeLastMove } from '#view/figures/game-replay/describe-last-move.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { playSentences } from '#tests/simulation/puzzles/shop-game.ts';
import { loadGameOrThrow } from '#tests/support/loaded-game.ts';

/** Plays the moves that these sentences describe, and returns the caption of the last move. */
async function getCaptionAfter(system: PuzzleSystem, sentences: readonly string[]): Promise<string> {
  const game = await loadGameOrThrow(system);
  return describeLastMove(game, playSentences(game, sentences));
}

test('a move that changes something gets its own caption', async () => {
  const shop: PuzzleSystem = { protocol: 'request-response' };
  expect(await getCaptionAfter(shop, [])).toBe('');
  expect(await getCaptionAfter(shop, ['Customer pays 20'])).toBe('The customer pays 20');
});

test('the caption says so if a move changes nothing', async () => {
  const paxos: PuzzleSystem = { protocol: 'paxos', options: { hasLeader: false }, budget: { crashes: 0, fires: 2 } };
  expect(await getCaptionAfter(paxos, ['A proposes x', 'A tries again'])).toMatch(
    /^A tries again.*Nothing changes.*still on its way/,
  );
  expect(await getCaptionAfter({ protocol: 'heartbeats' }, ['A checks for missing heartbeats'])).toMatch(
    /^A doesn’t suspect B.*0 of 5 ticks/,
  );
  expect(await getCaptionAfter({ protocol: 'last-writer-wins' }, ['A sends its copy to the others'])).toMatch(
    /^A sends its copy.*Nothing changes$/,
  );
});

test('a server that refuses a second vote says which server it voted for', async () => {
  const raft: PuzzleSystem = { protocol: 'raft', size: 3, budget: { fires: 2 } };
  const moves = [
    'A’s election timer runs out',
    'C’s election timer runs out',
    'A’s request for a vote in term 1 reaches B',
    'C’s request for a vote in term 1 reaches B',
  ];
  expect(await getCaptionAfter(raft, moves)).toMatch(/^B doesn’t vote for C.*for A in term 1/);
});

const puzzlesFolder = new URL('../../../../content/distributed-systems/puzzles/', import.meta.url);
const rounds = readdirSync(puzzlesFolder)
  .map((file) => puzzle.parse(JSON.parse(readFileSync(new URL(file, puzzlesFolder), 'utf8'))))
  .flatMap(({ id, rounds: puzzleRounds }) => puzzleRounds.map((round) => [`${id} / ${round.id}`, round] as const));

/** Checks the caption of the last move in `path`. */
function expectValidCaption(game: Game, path: readonly number[]): void {
  const { replay } = replayAll(game.system, path);
  const caption = describeLastMove(game, replay);
  // A caption has 8 to 140 characters, and starts with a capital letter, a digit or "etcd".
  expect(caption).toMatch(/^(?:[A-Z0-9]|etcd).{7,139}$/);
  expect(caption.length, caption).toBeLessThanOrEqual(140);
  // Reject missing values, double spaces, a final full stop, "the the" and a sentence that starts with lowercase "the".
  expect(caption).not.toMatch(/undefined|null|NaN|\[object| {2}|\.$|[Tt]he the |\. the /);
  const [kind] = game.listMoveNames(replay.moves.at(-1));
  // A caption for a delivery must say what the receiver decided and why, rather than just that the message arrived.
  if (kind !== 'deliver' && kind !== 'duplicate') return;
  expect(caption).not.toContain(' reaches ');
  expect(caption).toMatch(/, (because|although|so|but) /);
}

test.each(rounds)(
  '%s: each delivery is described as a decision with its reason, on and off the stored path',
  async (_, round) => {
    const game = await loadGameOrThrow(round.system);
    const storedPath = round.truth?.kind === 'possible' ? round.truth.path : resolveNearMissPath(game, round);
    for (let length = 1; length <= storedPath.length; length++) expectValidCaption(game, storedPath.slice(0, length));
    const checkRandomWalk = (choices: readonly number[]): void => {
      const path: number[] = [];
      let state = game.system.init();
      for (const choice of choices) {
        const moves = game.system.moves(state);
        if (moves.length === 0) return;
        path.push(choice % moves.length);
        state = game.system.apply(state, moves[choice % moves.length]);
        expectValidCaption(game, path);
      }
    };
    await fc.assert(fc.property(fc.array(fc.nat(99), { minLength: 20, maxLength: 20 }), checkRandomWalk), {
      seed: 1,
      numRuns: 5,
    });
  },
);

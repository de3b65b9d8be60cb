import { expect, test } from 'vitest';
import type { Run } from '#content/figures/figure.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { gameToRun } from '#view/figures/game-replay/game-to-run.ts';
import { playSentences } from '#tests/simulation/puzzles/shop-game.ts';
import { loadGameOrThrow } from '#tests/support/loaded-game.ts';

/** Plays the moves that these sentences describe, and converts the game to a run for the timeline. */
async function playToRun(system: PuzzleSystem, moves: readonly string[]): Promise<Run> {
  const game = await loadGameOrThrow(system);
  return gameToRun(game, playSentences(game, moves));
}

const electionMove = 'S1 wins an election with the votes of S1 and S2';

test('a follower’s log grows when the entry arrives, and not when it is sent', async () => {
  const moves = [electionMove, 'S1 appends a new entry to its log', 'S1 copies an entry to S2'];
  const { events } = await playToRun({ protocol: 'raft-steps' }, moves);
  // Node IDs count from 0, so S1 is `n0` and S2 is `n1`.
  const entryMessage = events.find((event) => event.kind === 'message');
  const logGrowthEvent = events.find((event) => event.kind === 'local' && event.node === 'n1');
  expect(entryMessage).toMatchObject({ from: 'n0', to: 'n1', label: 'entry' });
  expect(logGrowthEvent).toMatchObject({
    label: 'log 1',
    at: entryMessage?.kind === 'message' && entryMessage.arrives,
  });
});

test('a leader without any entries sends only its term', async () => {
  const { events } = await playToRun({ protocol: 'raft-steps' }, [electionMove, 'S1 tells S3 about its term']);
  expect(events.slice(1)).toMatchObject([
    { kind: 'message', to: 'n2', label: 'term 1' },
    { kind: 'local', node: 'n2', label: 'in term 1' },
  ]);
});

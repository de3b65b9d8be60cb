import { expect, test } from 'vitest';
import { timersLeft } from '#view/figures/timeline/budgets.ts';
import { loadedGame } from '#tests/support/loaded-game.ts';

test.each([
  ['raft', '2 timeouts'],
  ['or-set', '2 sends'],
  ['lease-lock', '2 clock checks or writes'],
])('the timers of %s are counted as what they are', async (protocol, words) => {
  const game = await loadedGame({ protocol, budget: { fires: 2 } });
  expect(timersLeft(game, game.system.init())).toMatch(new RegExp(`${words} left$`));
});

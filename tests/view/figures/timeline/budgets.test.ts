import { expect, test } from 'vitest';
import { describeTimersLeft } from '#view/figures/timeline/budgets.ts';
import { loadGameOrThrow } from '#tests/support/loaded-game.ts';

test.each([
  ['raft', '2 timeouts'],
  ['or-set', '2 sends'],
  ['lease-lock', '2 clock checks or writes'],
])('the remaining timers in %s are described in that protocol’s own terms', async (protocol, expectedText) => {
  const game = await loadGameOrThrow({ protocol, budget: { fires: 2 } });
  expect(describeTimersLeft(game, game.system.init())).toMatch(new RegExp(`${expectedText} left$`));
});

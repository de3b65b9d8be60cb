import { expect, test } from 'vitest';
import type { BoardMove } from '#simulation/puzzles/board-moves.ts';
import type { MessageChip } from '#view/figures/board/chips.ts';
import { selectRecentChips } from '#view/figures/stage/recent-chips.ts';

/** The key of each chip is its age. */
const chipsAged = (...ages: number[]): MessageChip[] =>
  ages.map((age, from) => ({
    key: `${age}`,
    from,
    label: '',
    route: '',
    messages: [{ key: `${age}`, from, to: 9, brief: '', noun: '', age }],
  }));
const delivering = (...ages: number[]): BoardMove[] =>
  ages.map((age, index) => ({
    index,
    sentence: '',
    handles: [{ on: 'message', key: `${age}`, verb: 'Deliver', kind: 'deliver' }],
  }));
const ages = (chips: readonly MessageChip[]) => chips.map(({ key }) => Number(key));

test('a busy board keeps its three newest chips, and prefers those that can move', () => {
  const chips = chipsAged(4, 0, 7, 1, 2);
  expect(ages(selectRecentChips(chips, delivering(0, 1, 2, 4, 7)))).toEqual([0, 1, 2]);
  expect(ages(selectRecentChips(chips, delivering(1, 7)))).toEqual([0, 7, 1]);
});

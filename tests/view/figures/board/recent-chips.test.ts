import { expect, test } from 'vitest';
import type { BoardMove } from '#simulation/puzzles/board-moves.ts';
import type { MessageChip } from '#view/figures/board-model/chips.ts';
import { selectRecentChips } from '#view/figures/board/use-board-controls.ts';

/** Builds one chip for each age, where 0 is the newest message. The age doubles as the chip's key. */
const buildChips = (...ages: number[]): MessageChip[] =>
  ages.map((age, from) => ({
    key: `${age}`,
    from,
    label: '',
    route: '',
    messages: [{ key: `${age}`, from, to: 9, brief: '', noun: '', age }],
  }));
const buildDeliveryMoves = (...ages: number[]): BoardMove[] =>
  ages.map((age, index) => ({
    kind: 'move',
    index,
    sentence: '',
    handles: [{ on: 'message', key: `${age}`, verb: 'Deliver', kind: 'deliver' }],
  }));
const listAges = (chips: readonly MessageChip[]) => chips.map(({ key }) => Number(key));

test('a busy board keeps three chips, preferring deliverable ones and then the newest', () => {
  const chips = buildChips(4, 0, 7, 1, 2);
  expect(listAges(selectRecentChips(chips, buildDeliveryMoves(0, 1, 2, 4, 7)))).toEqual([0, 1, 2]);
  // Only 1 and 7 can be delivered, so the third place goes to the newest chip. The chips keep their original order.
  expect(listAges(selectRecentChips(chips, buildDeliveryMoves(1, 7)))).toEqual([0, 7, 1]);
});

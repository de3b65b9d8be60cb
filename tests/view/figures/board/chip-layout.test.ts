/** Tests the layout of chips, which are the tappable labels for messages in flight on a board's stage. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { layOutSeats } from '#view/figures/board/board-layout.ts';
import { layOutChips, type ChipLayoutInput } from '#view/figures/board/chip-layout.ts';
import { buildMessageChips } from '#view/figures/board-model/chips.ts';
import { splitMachineRows } from '#view/figures/board/machine-rows.ts';
import { boxesOverlap, TAP_TARGET_SIZE, getNodeHitBox, type StageBox } from '#view/figures/board/stage-geometry.ts';
import { COLLAPSED_MESSAGES_KEY } from '#view/figures/board/use-board-controls.ts';
import type { BoardMessage, BoardNode, BoardState } from '#simulation/simulator/board.ts';

const buildNodes = (count: number): BoardNode[] =>
  Array.from('ABCDEFGH'.slice(0, count), (name) => ({ name, status: 'up', role: null, troubles: [], summary: {} }));
/** Builds a message between two node indexes. `brief` is its short label, and `noun` is its full description. */
const buildMessage = (from: number, to: number, brief: string, noun = brief): BoardMessage => ({
  key: `${from} ${to} ${noun}`,
  from,
  to,
  brief,
  noun,
});

test('a send has one chip, however many receivers it has, and an idle message has none', () => {
  const messages = [
    buildMessage(0, 1, 'vote?'),
    buildMessage(0, 2, 'vote?'),
    buildMessage(1, 2, 'vote?'),
    { ...buildMessage(2, 0, 'no'), isIdle: true },
  ];
  expect(buildMessageChips({ nodes: buildNodes(3), messages }).map(({ label, route }) => `${label} ${route}`)).toEqual([
    'vote? A → B C',
    'vote? B → C',
  ]);
});

test('messages that look the same on one link also show what distinguishes them', () => {
  const listChipLabels = (...requests: number[]) =>
    buildMessageChips({
      nodes: buildNodes(2),
      messages: requests.map((request) => buildMessage(0, 1, 'value?', `A’s query (request ${request})`)),
    }).map(({ label }) => label);
  expect(listChipLabels(2)).toEqual(['value?']);
  expect(listChipLabels(2, 3)).toEqual(['value? request 2', 'value? request 3']);
});

/**
 * Generates random stages. Each `sent` tuple is a sender, an offset that picks a different node as the receiver, and a
 * label. `choice` picks the selected chip.
 */
const layoutInputArbitrary = fc
  .record({
    count: fc.integer({ min: 2, max: 8 }),
    width: fc.integer({ min: 300, max: 600 }),
    height: fc.integer({ min: 250, max: 400 }),
    sent: fc.array(fc.tuple(fc.nat(7), fc.nat(6), fc.constantFrom('no', 'vote? term 1', 'accept x at 12')), {
      minLength: 1,
      maxLength: 14,
    }),
    choice: fc.nat(),
  })
  .map(({ count, width, height, sent, choice }): ChipLayoutInput => {
    const messages = sent.map(([from, receiverOffset, brief]) =>
      buildMessage(from % count, (from + 1 + (receiverOffset % (count - 1))) % count, brief),
    );
    const state: BoardState = { nodes: buildNodes(count), messages };
    const stageSize = { width, height };
    const chips = buildMessageChips(state);
    return {
      stageSize,
      chips,
      seats: layOutSeats(
        stageSize,
        state.nodes,
        splitMachineRows(state),
        messages.map(({ from, to }) => [from, to]),
      ),
      selected: chips[choice % chips.length]?.key,
      stuckKeys: [],
      hasCollapsedMessages: false,
      obstacles: [],
      // Estimate a chip's width from its label. Without a chip, this is the size of the button for the collapsed
      // messages.
      sizeOf: (chip) => [chip ? 40 + 6 * chip.label.length : 62, TAP_TARGET_SIZE],
      previousBoxes: new Map(),
    };
  });
const seededRunOptions = { seed: 50, numRuns: 60 };

test('no chip covers a node, another chip or the selected chip’s inboxes, and chips that don’t fit are collapsed', async () => {
  await fc.assert(
    fc.property(layoutInputArbitrary, (input) => {
      const layout = layOutChips(input);
      const selectedChip = input.chips.find(({ key }) => key === input.selected)!;
      const inboxes = selectedChip.messages.map(({ to }): StageBox => [
        input.seats[to]!.inbox,
        [TAP_TARGET_SIZE, TAP_TARGET_SIZE],
      ]);
      const boxes = [...input.seats.map(({ place }) => getNodeHitBox(place)), ...inboxes, ...layout.values()];
      expect(
        boxes.filter((box, index) => boxes.slice(0, index).some((otherBox) => boxesOverlap(box, otherBox))),
      ).toEqual([]);
      expect(layout.has(selectedChip.key)).toBe(true);
      expect(layout.has(COLLAPSED_MESSAGES_KEY)).toBe(input.chips.some(({ key }) => !layout.has(key)));
    }),
    seededRunOptions,
  );
});

test('when another chip is removed, the selected chip doesn’t move', async () => {
  await fc.assert(
    fc.property(layoutInputArbitrary, (input) => {
      const previousLayout = layOutChips(input);
      const removedChip = input.chips.find(({ key }) => key !== input.selected);
      const layout = layOutChips({
        ...input,
        chips: input.chips.filter((chip) => chip !== removedChip),
        previousBoxes: previousLayout,
      });
      expect(layout.get(input.selected!)).toEqual(previousLayout.get(input.selected!));
    }),
    seededRunOptions,
  );
});

/** Builds a short stage with four nodes and one wide chip for each label. The last chip is selected. */
function buildShortStage(...briefs: string[]): ChipLayoutInput {
  const messages = briefs.map((brief) => buildMessage(2, 1, brief));
  const state: BoardState = { nodes: buildNodes(4), messages };
  const stageSize = { width: 336, height: 184 };
  const chips = buildMessageChips(state);
  const seats = layOutSeats(stageSize, state.nodes, splitMachineRows(state), []);
  const defaults = { stuckKeys: [], hasCollapsedMessages: false, obstacles: [], previousBoxes: new Map() };
  return {
    ...defaults,
    stageSize,
    chips,
    seats,
    selected: chips.at(-1)?.key,
    sizeOf: (chip) => [chip ? 150 : 62, TAP_TARGET_SIZE],
  };
}

test('a wide chip in the middle of a short stage doesn’t crowd out the only other chip', () => {
  const input = buildShortStage('write x', 'token 2');
  expect(new Set(layOutChips(input).keys())).toEqual(new Set(input.chips.map(({ key }) => key)));
});

test('when space is short, undeliverable chips are collapsed first, followed by chips that weren’t already visible', () => {
  const input = buildShortStage('a', 'b', 'c', 'd', 'e', 'f', 'g');
  const [oldestKey, ...otherKeys] = input.chips.map(({ key }) => key) as [string, ...string[]];
  expect(layOutChips(input).has(oldestKey)).toBe(false);
  // `stuckKeys` are the chips that can't be delivered.
  expect(layOutChips({ ...input, stuckKeys: otherKeys }).has(oldestKey)).toBe(true);
  const previousLayout = layOutChips({ ...input, chips: input.chips.slice(0, 1), selected: oldestKey });
  expect(layOutChips({ ...input, previousBoxes: previousLayout }).has(oldestKey)).toBe(true);
});

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { layOutSeats } from '#view/figures/stage/board-layout.ts';
import { layOutChips, type ChipLayoutInput } from '#view/figures/stage/chip-layout.ts';
import { buildMessageChips } from '#view/figures/board/chips.ts';
import { splitMachineRows } from '#view/figures/stage/machine-rows.ts';
import { boxesOverlap, TAP_TARGET_SIZE, getNodeHitBox, type StageBox } from '#view/figures/stage/stage-geometry.ts';
import { COLLAPSED_MESSAGES_KEY } from '#view/figures/stage/use-board-controls.ts';
import type { BoardMessage, BoardNode, BoardState } from '#simulation/simulator/board.ts';

const nodesOf = (count: number): BoardNode[] =>
  Array.from('ABCDEFGH'.slice(0, count), (name) => ({ name, status: 'up', role: null, troubles: [], summary: {} }));
const message = (from: number, to: number, brief: string, noun = brief): BoardMessage => ({
  key: `${from} ${to} ${noun}`,
  from,
  to,
  brief,
  noun,
});

test('one send is one chip, however many receivers it has, and what no longer matters has none', () => {
  const messages = [
    message(0, 1, 'vote?'),
    message(0, 2, 'vote?'),
    message(1, 2, 'vote?'),
    { ...message(2, 0, 'no'), isIdle: true },
  ];
  expect(buildMessageChips({ nodes: nodesOf(3), messages }).map(({ label, route }) => `${label} ${route}`)).toEqual([
    'vote? A → B C',
    'vote? B → C',
  ]);
});

test('messages that look the same on one wire also show what tells them apart', () => {
  const labels = (...requests: number[]) =>
    buildMessageChips({
      nodes: nodesOf(2),
      messages: requests.map((each) => message(0, 1, 'value?', `A’s query (request ${each})`)),
    }).map(({ label }) => label);
  expect(labels(2)).toEqual(['value?']);
  expect(labels(2, 3)).toEqual(['value? request 2', 'value? request 3']);
});

const plans = fc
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
    const messages = sent.map(([from, skip, brief]) =>
      message(from % count, (from + 1 + (skip % (count - 1))) % count, brief),
    );
    const state: BoardState = { nodes: nodesOf(count), messages };
    const room = { width, height };
    const chips = buildMessageChips(state);
    return {
      room,
      chips,
      seats: layOutSeats(
        room,
        state.nodes,
        splitMachineRows(state),
        messages.map(({ from, to }) => [from, to]),
      ),
      selected: chips[choice % chips.length]?.key,
      stuck: [],
      hasFolded: false,
      obstacles: [],
      sizeOf: (chip) => [chip ? 40 + 6 * chip.label.length : 62, TAP_TARGET_SIZE],
      earlier: new Map(),
    };
  });
const seeded = { seed: 50, numRuns: 60 };

test('no chip covers a node, another chip or an inbox of the selected chip, and the fold takes those without room', () => {
  fc.assert(
    fc.property(plans, (plan) => {
      const places = layOutChips(plan);
      const selected = plan.chips.find(({ key }) => key === plan.selected)!;
      const inboxes = selected.messages.map(({ to }): StageBox => [
        plan.seats[to]!.inbox,
        [TAP_TARGET_SIZE, TAP_TARGET_SIZE],
      ]);
      const boxes = [...plan.seats.map(({ place }) => getNodeHitBox(place)), ...inboxes, ...places.values()];
      expect(boxes.filter((box, index) => boxes.slice(0, index).some((other) => boxesOverlap(box, other)))).toEqual([]);
      expect(places.has(selected.key)).toBe(true);
      expect(places.has(COLLAPSED_MESSAGES_KEY)).toBe(plan.chips.some(({ key }) => !places.has(key)));
    }),
    seeded,
  );
});

test('when another chip goes, the selected one stays in its place', () => {
  fc.assert(
    fc.property(plans, (plan) => {
      const earlier = layOutChips(plan);
      const gone = plan.chips.find(({ key }) => key !== plan.selected);
      const places = layOutChips({ ...plan, chips: plan.chips.filter((chip) => chip !== gone), earlier });
      expect(places.get(plan.selected!)).toEqual(earlier.get(plan.selected!));
    }),
    seeded,
  );
});

/** Four nodes on a low stage, with a wide chip for each of these words. The last one is selected. */
function lowStage(...briefs: string[]): ChipLayoutInput {
  const messages = briefs.map((brief) => message(2, 1, brief));
  const state: BoardState = { nodes: nodesOf(4), messages };
  const room = { width: 336, height: 184 };
  const chips = buildMessageChips(state);
  const seats = layOutSeats(room, state.nodes, splitMachineRows(state), []);
  const rest = { stuck: [], hasFolded: false, obstacles: [], earlier: new Map() };
  return {
    ...rest,
    room,
    chips,
    seats,
    selected: chips.at(-1)?.key,
    sizeOf: (chip) => [chip ? 150 : 62, TAP_TARGET_SIZE],
  };
}

test('a wide chip in the middle of a low stage does not crowd out the only other one', () => {
  const plan = lowStage('write x', 'token 2');
  expect(new Set(layOutChips(plan).keys())).toEqual(new Set(plan.chips.map(({ key }) => key)));
});

test('where room is short, a chip that cannot arrive is folded first, and then one that was not in view', () => {
  const plan = lowStage('a', 'b', 'c', 'd', 'e', 'f', 'g');
  const [oldest, ...others] = plan.chips.map(({ key }) => key) as [string, ...string[]];
  expect(layOutChips(plan).has(oldest)).toBe(false);
  expect(layOutChips({ ...plan, stuck: others }).has(oldest)).toBe(true);
  const earlier = layOutChips({ ...plan, chips: plan.chips.slice(0, 1), selected: oldest });
  expect(layOutChips({ ...plan, earlier }).has(oldest)).toBe(true);
});

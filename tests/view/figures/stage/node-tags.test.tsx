// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { Board } from '#view/figures/stage/board.tsx';
import { buildScenery } from '#view/figures/stage/scenery.ts';
import { initialWorld } from '#simulation/simulator/apply.ts';
import type { SummaryCell } from '#simulation/simulator/node-summary.ts';
import type { Protocol } from '#simulation/simulator/protocol.ts';
import { buildBoardState, type BoardState } from '#simulation/simulator/board.ts';
import { noFaults, type RunConfig, type World } from '#simulation/simulator/world.ts';

interface Durable {
  readonly votedFor: string;
  readonly log: readonly SummaryCell[];
}
interface Volatile {
  readonly votes: number;
}
type Voting = Protocol<Durable, Volatile, string, string, string, string>;

/** A protocol whose nodes do nothing, because the tests put them into the states that they need. */
const voting: Voting = {
  name: 'Voting',
  newDisk: () => ({ votedFor: 'nobody', log: [] }),
  boot: () => ({ volatile: { votes: 0 }, effects: [] }),
  step: (durable, volatile) => ({ durable, volatile, effects: [] }),
  labels: {
    message: String,
    describeMessage: (message) => ({ brief: message, noun: message }),
    timer: String,
    request: String,
    requestSentence: String,
    response: String,
    role: (_, { votes }) => (votes > 1 ? 'leader' : null),
    summary: ({ votedFor, log }, volatile) => ({
      isInCharge: volatile !== null && volatile.votes > 1,
      facts: [
        ...(volatile ? [{ name: 'votes', value: `${volatile.votes} of 3` }] : []),
        { name: 'voted for', value: votedFor, isOnDisk: true },
      ],
      row: { name: 'log', cells: log, isOnDisk: true },
    }),
  },
};
const config: RunConfig<Voting> = { protocol: voting, size: 3, budget: noFaults, requests: [], comparesHistory: false };
const start = initialWorld(config);

const withFirstNode = (world: World<Voting>, change: Partial<World<Voting>['nodes'][number]>): World<Voting> => ({
  ...world,
  nodes: world.nodes.map((node, self) => (self === 0 ? { ...node, ...change } : node)),
});

interface Shown {
  readonly before?: World<Voting>;
  readonly hides?: readonly string[];
  readonly marks?: readonly string[];
  readonly messages?: BoardState['messages'];
  readonly canCrash?: boolean;
}

function show(world: World<Voting>, { before, hides, marks, messages = [], canCrash = true }: Shown = {}) {
  cleanup();
  const state = { ...buildBoardState(config, world, false), messages };
  const scenery = { ...buildScenery([{ board: state }], hides), showsDisk: canCrash };
  render(
    <Board
      state={state}
      scenery={scenery}
      before={before && buildBoardState(config, before, false)}
      marks={marks && { pieces: marks, meaning: 'broken' }}
    />,
  );
  return screen;
}

/** The tags beside A, or in its menu. Screen readers do not get them. */
const seen = (where = '[data-machine="0"] > :not([data-spare])') =>
  [...document.querySelectorAll(`${where} [data-tag]`)].map(
    (tag) => `${tag.querySelector('[data-disk]') ? 'disk: ' : ''}${tag.textContent?.trim()}`,
  );

test('a screen reader hears sentences that say what is on disk and what a crash would lose', () => {
  const leader = withFirstNode(start, {
    durable: {
      votedFor: 'A',
      log: [
        { tag: '1', text: 'x', mark: 'committed' },
        { tag: '2', text: 'y' },
      ],
    },
    volatile: { votes: 2 },
  });
  expect(
    show(leader).getByText(
      'A is up and in charge: leader. On disk: voted for A; log: 1 x committed, 2 y. In memory only: votes 2 of 3.',
    ),
  ).toBeTruthy();
});

test('a crashed node shows only what is on its disk', () => {
  const board = show(withFirstNode(start, { status: 'down', volatile: null }));
  expect(board.getByText('A is down. On disk: voted for nobody; log: empty.')).toBeTruthy();
  expect(seen()).toEqual(['crashed', 'disk: voted for nobody', 'disk: log empty']);
});

test('a node says from which other nodes it is cut off', () => {
  show({ ...start, cuts: [[0, 2]] });
  expect(seen()[0]).toBe('cut from C');
  show({
    ...start,
    cuts: [
      [0, 1],
      [0, 2],
    ],
  });
  expect(seen()[0]).toBe('cut off');
});

test('a node marks what the last move has changed, and nothing else', () => {
  const x = { tag: '1', text: 'x' };
  const y = { tag: '1', text: 'y' };
  const z = { tag: '2', text: 'z' };
  const before = withFirstNode(start, { durable: { votedFor: 'B', log: [x, y] } });
  const after = withFirstNode(start, { durable: { votedFor: 'B', log: [x, z] }, volatile: { votes: 1 } });
  expect(
    show(after, { before }).getByText(
      'A is up. On disk: voted for B; log: 1 x, 2 z (just changed), and 1 just removed. In memory only: votes 1 of 3 (just changed).',
    ),
  ).toBeTruthy();
  expect(show(after).queryByText(/just/)).toBeNull();
});

const full = withFirstNode(start, {
  durable: { votedFor: 'A', log: ['u', 'v', 'w', 'x', 'y', 'z'].map((text) => ({ text })) },
  volatile: { votes: 2 },
});

test('what is on disk is marked only where a node can crash, and of a long row the end is shown', () => {
  show(full);
  expect(seen()).toEqual(['leader', 'disk: voted for A', 'votes 2 of 3', 'disk: log … xyz']);
  show(full, { canCrash: false });
  expect(seen()).toEqual(['leader', 'voted for A', 'votes 2 of 3', 'log … xyz']);
});

test('a screen reader hears a summary of a long row, the hidden facts, and what waits for the node', () => {
  const messages = [{ key: 'vote', from: 1, to: 0, brief: 'yes', noun: 'B’s vote' }];
  expect(
    show(full, { hides: ['votes'], messages }).getByText(
      'A is up and in charge: leader. On disk: voted for A; log: 6 entries, the last is z. In memory only: votes 2 of 3. In flight: B’s vote.',
    ),
  ).toBeTruthy();
});

test('a hidden fact takes a tap on its node, unless the end of the round points at it', () => {
  const hides = ['role', 'votes', 'log'];
  show(full, { hides });
  expect(seen()).toEqual(['disk: voted for A']);
  expect(screen.queryByRole('button')).toBeNull();
  fireEvent.click(screen.getByTitle('A'));
  expect(seen('[data-menu]')).toEqual(['leader', 'disk: voted for A', 'votes 2 of 3', 'disk: log uvwxyz']);
  show(full, { hides, marks: ['votes 2'] });
  expect(seen()).toEqual(['disk: voted for A', 'votes 2 of 3']);
});

import { createEvent, fireEvent, render, screen, within } from '@testing-library/preact';
import { useMemo, useState } from 'preact/hooks';
import { expect, test, vi } from 'vitest';
import { startPlay, playMove } from '#simulation/puzzles/play.ts';
import { listBoardMoves } from '#simulation/puzzles/board-moves.ts';
import { buildReplayBoard } from '#view/figures/game-replay/replay-board.ts';
import { Board } from '#view/figures/board/board.tsx';
import { buildFixedLayout, buildGameLayout } from '#view/figures/board/fixed-layout.ts';
import type { GameEntry } from '#simulation/puzzles/games/game-entry.ts';
import { createGame } from '#simulation/puzzles/load-game.ts';
import { splitVoteGame } from '#simulation/puzzles/games/split-vote-game.ts';
import { latencyMapGame } from '#simulation/puzzles/games/latency-map-game.ts';
import { lastState } from '#simulation/simulator/replay.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';

/** Renders the election game, which is the only one with messages on its board, just as the timers can run out. */
function renderElection(): void {
  const result = createGame(splitVoteGame as GameEntry, { protocol: 'split-vote', options: { losses: 1 } });
  if (!result.ok) throw new Error(result.error.reason);
  const game = result.value;
  const fixedLayout = buildGameLayout(game, []);
  const PlayableBoard = () => {
    const [play, setPlay] = useState(() => startPlay(game.system));
    const state = lastState(play.replay);
    const board = useMemo(() => buildReplayBoard(game, play.replay), [play]);
    return (
      <Board
        {...board}
        fixedLayout={fixedLayout}
        moves={listBoardMoves(game, state)}
        onMove={(move) => move.kind === 'move' && setPlay(playMove(game.system, play, move.index))}
      />
    );
  };
  render(<PlayableBoard />);
  pressListedMove(/^3 ticks pass/);
}

/** Returns the props for a board that only displays a state, and has no moves. */
const buildStaticProps = (state: BoardState) => ({ state, fixedLayout: buildFixedLayout([{ board: state }]) });
/**
 * Lists the inboxes. A chip stands for a message in flight, and tapping an inbox delivers the selected chip's message.
 */
const listInboxes = () => [...document.querySelectorAll<HTMLElement>('[data-inbox]')];
const REQUEST_CHIP = /^vote\? A →/;

/**
 * Lists the buttons on and beside the stage, which is the board's drawing area. They're only for tapping, so keyboards
 * and screen readers can't reach them.
 */
const listBoardButtons = () => [...document.querySelectorAll<HTMLElement>('[aria-hidden=true] button')];
const listButtonLabels = () => listBoardButtons().map(({ textContent }) => textContent);
/** Clicks the first tap-only button whose text matches. */
function tap(name: RegExp): void {
  const button = listBoardButtons().find(({ textContent }) => name.test(textContent));
  if (!button) throw new Error(`“${name}” is none of: ${listButtonLabels().join('; ')}`);
  fireEvent.click(button);
}

const getMoveList = () => screen.getByRole('group', { name: 'Possible moves' });
const listMoveButtons = () => within(getMoveList()).queryAllByRole('button');
const listMoveSentences = () => listMoveButtons().map(({ firstChild }) => firstChild?.textContent);
/** Clicks a move in the accessible "Possible moves" list. */
const pressListedMove = (name: RegExp) => fireEvent.click(within(getMoveList()).getByRole('button', { name }));
const REQUEST_TEXT = 'A’s request for a vote in term 1';

/** Returns the data attributes of the element that animates a message's journey. */
const getFlightData = () => document.querySelector<HTMLElement>('[data-flight]')?.dataset;

test('one tap makes a machine’s only move, and one tap delivers a message with an animation', () => {
  renderElection();
  tap(/^A’s election timer/);
  fireEvent.click(listInboxes()[0]!);
  expect(screen.getByText(/^B is up: term 1/)).toBeTruthy();
  expect(listButtonLabels().join()).not.toContain('A → B');
  expect(getFlightData()).toMatchObject({ flight: 'arrives', label: 'vote?' });
});

test('a message’s menu shows its full description, and a dropped message doesn’t arrive', () => {
  renderElection();
  tap(/^A’s election timer/);
  tap(REQUEST_CHIP);
  expect(screen.getByText(`${REQUEST_TEXT} is on its way to B.`)).toBeTruthy();
  tap(/^Drop$/);
  expect(listButtonLabels()).not.toContain('Drop');
  expect(getFlightData()).toMatchObject({ flight: 'lost' });
});

test('the drop button lists the messages, or says that none can be dropped', () => {
  renderElection();
  tap(/^Drop a message/);
  expect(screen.getByText(/can’t drop a message now/)).toBeTruthy();
  tap(/^A’s election timer/);
  tap(/^Drop a message/);
  tap(/^Drop$/);
  expect(getFlightData()).toMatchObject({ flight: 'lost' });
});

test('only the selected chip has inboxes, the newest chip is selected automatically, and a tap selects another', () => {
  renderElection();
  tap(/^A’s election timer/);
  tap(/^B’s election timer/);
  const getSelection = () => [
    document.querySelector('[data-selected=true]')?.textContent,
    ...listInboxes().map(({ dataset }) => dataset['inbox']),
  ];
  expect(getSelection()).toEqual(['vote? B → C', 'C']);
  tap(REQUEST_CHIP);
  expect(getSelection()).toEqual(['vote? A → C', 'C']);
  fireEvent.click(listInboxes()[0]!);
  expect(getSelection()).toEqual(['yes C → A', 'A']);
});

test('notes about facts that no node knows are shown below the stage', () => {
  render(<Board {...buildStaticProps({ ...partitionedState, notes: ['x chosen by A and B'] })} />);
  expect(screen.getByText('x chosen by A and B')).toBeTruthy();
});

test('a second tap on a chip closes its menu', () => {
  renderElection();
  tap(/^A’s election timer/);
  tap(REQUEST_CHIP);
  tap(REQUEST_CHIP);
  expect(listButtonLabels()).not.toContain('Drop');
});

test('a message that cannot arrive says why', () => {
  const nodes = [buildServer('A'), { ...buildServer('B'), status: 'down' as const }, buildServer('C')];
  render(<Board {...buildStaticProps({ ...partitionedState, nodes })} moves={[]} onMove={() => {}} />);
  tap(/^order/);
  expect(screen.getByText(/can’t arrive while B is down/)).toBeTruthy();
});

const buildServer = (name: string): BoardNode => ({
  name,
  status: 'up',
  role: null,
  troubles: [],
  summary: {},
});
const partitionedState: BoardState = {
  nodes: [buildServer('A'), buildServer('B'), buildServer('C')],
  messages: [{ key: 'order', from: 0, to: 1, brief: 'order', noun: 'A’s order' }],
  cuts: [[0, 2]],
};

test('only a message that has arrived has a line and an arrow to its receiver', () => {
  const countStrokes = (hasArrived: boolean): number => {
    const messages = [{ key: 'order', from: 0, to: 1, brief: 'order', noun: 'A’s order', hasArrived }];
    return render(<Board {...buildStaticProps({ ...partitionedState, messages })} />).container.querySelectorAll(
      '[data-routes] path',
    ).length;
  };
  expect([false, true].map(countStrokes)).toEqual([1, 3]);
});

test('a message’s route is solid where it has already travelled, and dashed for the rest', () => {
  renderElection();
  tap(/^A’s election timer/);
  const lines = [...document.querySelectorAll('[data-routes] path')];
  expect(lines.map((line) => line.parentElement?.getAttribute('data-state'))).toEqual([null, 'dashed', 'dashed']);
});

test('a read-only board draws its cut links and its messages, and offers no moves', () => {
  render(<Board {...buildStaticProps(partitionedState)} />);
  expect(document.querySelectorAll('[data-cut]')).toHaveLength(1);
  expect(screen.getByText(/^B is up\. In flight: A’s order\.$/)).toBeTruthy();
  expect(document.querySelector('[data-makes]')).toBeNull();
});

test('a forbidden move is shown with its rule, on its machine and in the list, and cannot be made', () => {
  const onMove = vi.fn();
  const rule = 'The entry is from an earlier term.';
  const forbidden = [{ handle: { on: 'node', node: 0, verb: 'Commit' }, rule }] as const;
  render(<Board {...buildStaticProps(partitionedState)} forbidden={forbidden} onMove={onMove} />);
  fireEvent.click(screen.getByTitle('A'));
  expect(document.querySelector('[data-menu] [data-forbidden]')?.textContent).toBe(`Not allowed: Commit. ${rule}`);
  pressListedMove(/^Not allowed: Commit\. The entry/);
  expect(onMove).not.toHaveBeenCalled();
});

test('every move on the board is also in the list, which is all that keyboards and screen readers can reach', () => {
  renderElection();
  pressListedMove(/^A’s election timer/);
  pressListedMove(/^B’s election timer/);
  expect(listMoveSentences().slice(0, 6)).toEqual([
    '1 tick passes',
    'C’s election timer runs out',
    ...['A', 'B'].map((name) => expect.stringMatching(`^${name}’s request.* reaches C`)),
    ...['A', 'B'].map((name) => expect.stringMatching(`^${name}’s request.* to C is lost`)),
  ]);
  expect(screen.getAllByRole('button')).toEqual(listMoveButtons());
  expect(listBoardButtons().map(({ tabIndex }) => tabIndex)).toEqual(listBoardButtons().map(() => -1));
  expect(screen.getByText(new RegExp(`^C is up. In flight: ${REQUEST_TEXT}`))).toBeTruthy();
});

test('a tap on the board doesn’t move the focus', () => {
  renderElection();
  const [firstButton] = listBoardButtons();
  if (!firstButton) throw new Error('there are buttons');
  const mouseDownEvent = createEvent.mouseDown(firstButton);
  fireEvent(firstButton, mouseDownEvent);
  expect(mouseDownEvent.defaultPrevented).toBe(true);
});

test('the focus keeps its position in the list, moves up if the list shrinks, and moves to a notice if it’s empty', () => {
  const buildBoard = (...sentences: string[]) => (
    <Board
      {...buildStaticProps(partitionedState)}
      moves={sentences.map((sentence, index) => ({ kind: 'move', index, sentence, handles: [] }))}
      onMove={() => {}}
    />
  );
  const { rerender } = render(buildBoard('a', 'b', 'c'));
  listMoveButtons()[2]?.focus();
  for (const sentences of [['d', 'e', 'f', 'g'], ['h'], []]) {
    fireEvent.click(document.activeElement!);
    rerender(buildBoard(...sentences));
    expect(document.activeElement?.firstChild?.textContent).toBe(
      sentences[2] ?? sentences[0] ?? 'No move is possible.',
    );
  }
});

test('a long log is only read out in full after all the machines have been summarised', () => {
  const cells = ['u', 'v', 'w', 'x', 'y'].map((text) => ({ text }));
  const summary = { row: { name: 'log', cells, isOnDisk: true } };
  const nodes = ['A', 'B'].map((name): BoardNode => ({ name, status: 'up', role: null, troubles: [], summary }));
  render(<Board {...buildStaticProps({ nodes, messages: [] })} />);
  expect(
    screen.getAllByText(/log/, { selector: 'p.hidden-text' }).map(({ textContent }) => textContent?.trim()),
  ).toEqual([
    'A is up. On disk: log: 5 entries, the last is y.',
    'B is up. On disk: log: 5 entries, the last is y.',
    'The whole log of A: u, v, w, x, y.',
    'The whole log of B: u, v, w, x, y.',
  ]);
});

test('number keys make moves, and the arrow keys, Home and End navigate the list', () => {
  renderElection();
  const pressKey = (name: string) => fireEvent.keyDown(document.activeElement ?? document.body, { key: name });
  listMoveButtons()[0]?.focus();
  const focusedIndexes = ['ArrowDown', 'End', 'ArrowDown', 'ArrowUp', 'Home'].map((name) => {
    pressKey(name);
    return listMoveButtons().indexOf(document.activeElement as HTMLElement);
  });
  expect(focusedIndexes).toEqual([1, 3, 3, 2, 0]);
  // Move 2 in the list fires A’s timer.
  pressKey('2');
  expect(listMoveSentences()).toContain(`${REQUEST_TEXT} reaches B`);
});

test('a map tells screen readers how far each site is from the others', () => {
  const { board, system } = latencyMapGame.game();
  render(<Board {...buildStaticProps(board(system.init()))} />);
  expect(document.querySelector('[data-name=Virginia]')?.textContent).toContain(
    '74 to California, 74 to Ireland, 223 to Singapore, 165 to Tokyo',
  );
});

test('a note about logs identifies an entry by the term on its box rather than by its index', () => {
  const notes = ['committed entry 2, of term 3, is on 2 of 3 servers'];
  render(<Board {...buildStaticProps({ nodes: [], messages: [], comparesLogs: true, notes })} />);
  expect(screen.getByText(/^last committed entry \(term 3\)/)).toBeTruthy();
});

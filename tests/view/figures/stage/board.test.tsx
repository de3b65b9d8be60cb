// @vitest-environment happy-dom
import { cleanup, createEvent, fireEvent, render, screen, within } from '@testing-library/preact';
import { useMemo, useState } from 'preact/hooks';
import { expect, test, vi } from 'vitest';
import { startPlay, playMove } from '#simulation/puzzles/play.ts';
import { listBoardMoves } from '#simulation/puzzles/board-moves.ts';
import { buildReplayBoard } from '#view/figures/play/replay-board.ts';
import { Board } from '#view/figures/stage/board.tsx';
import { buildScenery, buildGameScenery } from '#view/figures/stage/scenery.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { latencyMapGame } from '#simulation/puzzles/games/latency-map-game.ts';
import { lastState } from '#simulation/simulator/replay.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { createShopGame } from '#tests/simulation/puzzles/shop-game.ts';

/** Shows a customer and a shop that can be played with. */
function show(varied: Partial<PuzzleSystem> = {}) {
  const game = createShopGame(varied);
  const scenery = buildGameScenery(game, []);
  const Played = () => {
    const [play, setPlay] = useState(() => startPlay(game.system));
    const state = lastState(play.replay);
    const board = useMemo(() => buildReplayBoard(game, play.replay), [play]);
    return (
      <Board
        {...board}
        scenery={scenery}
        moves={listBoardMoves(game, state)}
        onMove={(index) => setPlay(playMove(game.system, play, index))}
      />
    );
  };
  render(<Played />);
}

const still = (state: BoardState) => ({ state, scenery: buildScenery([{ board: state }]) });
const inboxes = () => [...document.querySelectorAll<HTMLElement>('[data-inbox]')];
const chip = 'pay 20, try 1, key k1 Customer → Shop';

/** The buttons on the stage and beside it. They are for the finger only, and hidden from the keyboard and from screen readers. */
const onBoard = () => [...document.querySelectorAll<HTMLElement>('[aria-hidden=true] button')];
const verbs = () => onBoard().map(({ textContent }) => textContent);
function tap(name: string | RegExp): void {
  const button = onBoard().find(({ textContent }) => (textContent ?? '').match(name)?.[0]);
  if (!button) throw new Error(`“${name}” is none of: ${verbs().join('; ')}`);
  fireEvent.click(button);
}

const list = () => screen.getByRole('group', { name: 'Possible moves' });
const moves = () => within(list()).queryAllByRole('button');
const sentences = () => moves().map(({ firstChild }) => firstChild?.textContent);
const press = (name: RegExp) => fireEvent.click(within(list()).getByRole('button', { name }));
const paid = 'Customer’s request to pay 20 (try 1)';

const flight = () => document.querySelector<HTMLElement>('[data-flight]')?.dataset;

test('one tap lets a machine make its only move, and one tap delivers a message, which is seen to travel', () => {
  show();
  tap(/pays\s20/);
  fireEvent.click(inboxes()[0]!);
  expect(screen.getByText(/^Shop is up: charged 20/)).toBeTruthy();
  expect(verbs()).not.toContain(chip);
  expect(flight()).toMatchObject({ flight: 'arrives', label: 'pay 20, try 1, key k1' });
});

test('the menu of a message has its whole sentence, and a message that is lost does not arrive', () => {
  show();
  tap(/pays\s20/);
  tap(chip);
  expect(screen.getByText(`${paid} is on its way to Shop.`)).toBeTruthy();
  tap(/^Drop$/);
  expect(verbs()).not.toContain('Drop');
  expect(flight()).toMatchObject({ flight: 'lost' });
});

test('the button for dropping lists the messages, or says that it can’t', () => {
  show();
  tap('Drop a message');
  expect(screen.getByText('You can’t drop a message now.')).toBeTruthy();
  tap(/pays/);
  tap('Drop a message');
  tap(/^Drop$/);
  expect(flight()).toMatchObject({ flight: 'lost' });
});

test('only the selected chip has inboxes, the newest one is selected by itself, and a tap selects another', () => {
  show({ broken: 'noIdempotencyKey' });
  tap(/pays\s20/);
  tap('request times out');
  const selected = () => document.querySelector('[data-selected=true] b')?.textContent;
  expect([selected(), inboxes().length]).toEqual(['pay 20, try 2', 1]);
  tap('pay 20, try 1');
  expect([selected(), inboxes().length]).toEqual(['pay 20, try 1', 1]);
  fireEvent.click(inboxes()[0]!);
  expect([selected(), inboxes().map(({ dataset }) => dataset['inbox'])]).toEqual(['charged, try 1', ['Customer']]);
});

test('what no node knows stands below the stage', () => {
  render(<Board {...still({ ...partitioned, notes: ['x chosen by A and B'] })} />);
  expect(screen.getByText('x chosen by A and B')).toBeTruthy();
});

test('a second tap closes what the first one has opened', () => {
  show();
  press(/pays 20/);
  tap(chip);
  tap(chip);
  expect(verbs()).not.toContain('Drop');
});

test('a message that cannot arrive says why', () => {
  show({ budget: { crashes: 1, drops: 0 }, sheltered: [1], moves: ['request', 'deliver', 'crash'] });
  press(/pays 20/);
  press(/Shop crashes/);
  tap(chip);
  expect(screen.getByText(`${paid} can’t arrive while Shop is down.`)).toBeTruthy();
  expect(verbs()).not.toContain('Deliver');
  expect(sentences()).toEqual([]);
});

const server = (name: string): BoardNode => ({
  name,
  status: 'up',
  role: null,
  troubles: [],
  summary: {},
});
const partitioned: BoardState = {
  nodes: [server('A'), server('B'), server('C')],
  messages: [{ key: 'order', from: 0, to: 1, brief: 'order', noun: 'A’s order' }],
  cuts: [[0, 2]],
};

test('only a message that has arrived has a line and an arrow to its receiver', () => {
  const strokesOf = (hasArrived: boolean): number => {
    const messages = [{ key: 'order', from: 0, to: 1, brief: 'order', noun: 'A’s order', hasArrived }];
    return render(<Board {...still({ ...partitioned, messages })} />).container.querySelectorAll('[data-routes] path')
      .length;
  };
  expect([false, true].map(strokesOf)).toEqual([1, 3]);
});

test('the way that a message has come is solid, and the way that it has yet to go is dashed', () => {
  show();
  tap(/pays/);
  const lines = [...document.querySelectorAll('[data-routes] path')];
  expect(lines.map((line) => line.parentElement?.getAttribute('data-state'))).toEqual([null, 'dashed']);
});

test('a plain view is drawn with its cuts and its messages, and offers no move', () => {
  render(<Board {...still(partitioned)} />);
  expect(document.querySelectorAll('[data-cut]')).toHaveLength(1);
  expect(screen.getByText(/^B is up\. In flight: A’s order\.$/)).toBeTruthy();
  expect(document.querySelector('[data-makes]')).toBeNull();
});

test('a forbidden move is shown with its rule, on its machine and in the list, and cannot be made', () => {
  const onMove = vi.fn();
  const rule = 'The entry is from an earlier term.';
  const forbidden = [{ handle: { on: 'node', node: 0, verb: 'Commit' }, rule }] as const;
  render(<Board {...still(partitioned)} forbidden={forbidden} onMove={onMove} />);
  fireEvent.click(screen.getByTitle('A'));
  expect(document.querySelector('[data-menu] [data-forbidden]')?.textContent).toBe(`Not allowed: Commit. ${rule}`);
  press(/^Not allowed: Commit\. The entry/);
  expect(onMove).not.toHaveBeenCalled();
});

test('every move on the board is also in the list, which is all that the keyboard and screen readers find', () => {
  show();
  press(/pays 20/);
  expect(sentences()).toEqual([
    `${paid} reaches Shop`,
    `${paid} is lost on its way to Shop`,
    'Customer’s request times out',
  ]);
  expect(screen.getAllByRole('button')).toEqual(moves());
  expect(onBoard().map(({ tabIndex }) => tabIndex)).toEqual(onBoard().map(() => -1));
  expect(screen.getByText(new RegExp(`In flight: ${paid.replaceAll(/[()]/g, '.')}\\.$`))).toBeTruthy();
});

test('a tap on the board does not take the focus from where it is', () => {
  show();
  const [top] = onBoard();
  if (!top) throw new Error('there are buttons');
  const pressed = createEvent.mouseDown(top);
  fireEvent(top, pressed);
  expect(pressed.defaultPrevented).toBe(true);
});

test('the focus stays at its place in the list, moves up if the list gets shorter, and says so if it is empty', () => {
  show({ moves: ['request', 'deliver', 'drop', 'fire: retry timer'] });
  press(/pays 20/);
  moves()[2]?.focus();
  press(/times out/);
  expect(document.activeElement).toBe(moves()[2]);
  cleanup();
  show({ moves: ['request', 'deliver to Shop', 'drop'] });
  press(/pays 20/);
  moves()[1]?.focus();
  press(/is lost/);
  expect(sentences()).toEqual([]);
  expect(document.activeElement).toBe(screen.getByText('No move is possible.'));
});

test('a long log is recited only after all machines have been summarised', () => {
  const cells = ['u', 'v', 'w', 'x', 'y'].map((text) => ({ text }));
  const summary = { row: { name: 'log', cells, isOnDisk: true } };
  const nodes = ['A', 'B'].map((name): BoardNode => ({ name, status: 'up', role: null, troubles: [], summary }));
  render(<Board {...still({ nodes, messages: [] })} />);
  expect(
    screen.getAllByText(/log/, { selector: 'p.hidden-text' }).map(({ textContent }) => textContent?.trim()),
  ).toEqual([
    'A is up. On disk: log: 5 entries, the last is y.',
    'B is up. On disk: log: 5 entries, the last is y.',
    'The whole log of A: u, v, w, x, y.',
    'The whole log of B: u, v, w, x, y.',
  ]);
});

test('digits make moves, and the arrow keys, Home and End walk through the list', () => {
  show();
  const key = (name: string) => fireEvent.keyDown(document.activeElement ?? document.body, { key: name });
  key('1');
  expect(sentences()).toHaveLength(3);
  moves()[0]?.focus();
  const walked = ['ArrowDown', 'ArrowDown', 'ArrowDown', 'ArrowUp', 'Home', 'End'].map((name) => {
    key(name);
    return moves().indexOf(document.activeElement as HTMLElement);
  });
  expect(walked).toEqual([1, 2, 2, 1, 0, 2]);
  key('2');
  expect(sentences()).toEqual(['Customer’s request times out']);
});

test('a map tells screen readers how far each site is from the others', () => {
  const { board, system } = latencyMapGame.game();
  render(<Board {...still(board(system.init()))} />);
  expect(document.querySelector('[data-name=Virginia]')?.textContent).toContain(
    '74 to California, 74 to Ireland, 223 to Singapore, 165 to Tokyo',
  );
});

test('a note about logs names an entry by the term on its box, and not by its index', () => {
  const notes = ['committed entry 2, of term 3, is on 2 of 3 servers'];
  render(<Board {...still({ nodes: [], messages: [], comparesLogs: true, notes })} />);
  expect(screen.getByText('last committed entry (term 3) is on 2 of 3 servers')).toBeTruthy();
});

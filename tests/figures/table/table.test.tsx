// @vitest-environment happy-dom
import { cleanup, createEvent, fireEvent, render, screen, within } from '@testing-library/preact';
import { useState } from 'preact/hooks';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { beginPlay, makeMove } from '#figures/table/play.ts';
import { tableMoves } from '#figures/table/run-of-board.ts';
import { Table } from '#figures/table/table.tsx';
import type { PuzzleSystem } from '#content/puzzle.ts';
import { latencyMapBoard } from '#puzzles/boards/latency-map-board.ts';
import { lastState } from '#simulator/replay.ts';
import { boardOfShop } from '#tests/puzzles/board-of-shop.ts';
import { shortcutsEnabled } from '#ui/controls/shortcuts-enabled.ts';

beforeEach(() => {
  Element.prototype.scrollIntoView = () => {};
  shortcutsEnabled.value = true;
});
afterEach(cleanup);

/** Shows a customer and a shop that can be played with. */
function show(varied: Partial<PuzzleSystem> = {}) {
  const board = boardOfShop(varied);
  const Played = () => {
    const [play, setPlay] = useState(() => beginPlay(board.system));
    const state = lastState(play.replay);
    return (
      <Table
        state={board.table(state)}
        moves={tableMoves(board, state)}
        onMove={(index) => setPlay(makeMove(board.system, play, index))}
      />
    );
  };
  render(<Played />);
}

/** The buttons on the cards. They are for the finger only, and hidden from the keyboard and from screen readers. */
const onCards = () => [...document.querySelectorAll<HTMLElement>('[aria-hidden=true] button')];
const verbs = () => onCards().map(({ textContent }) => textContent);
function tap(name: string | RegExp): void {
  const button = onCards().find(({ textContent }) => (textContent ?? '').match(name)?.[0]);
  if (!button) throw new Error(`“${name}” is none of: ${verbs().join('; ')}`);
  fireEvent.click(button);
}

const list = () => screen.getByRole('group', { name: 'Possible moves' });
const moves = () => within(list()).queryAllByRole('button');
const sentences = () => moves().map(({ firstChild }) => firstChild?.textContent);
const press = (name: RegExp) => fireEvent.click(within(list()).getByRole('button', { name }));
const paid = 'Customer’s request to pay 20 (try 1)';

test('a tap on a message shows what it is and what can be done with it, and does it', () => {
  show();
  tap(/^Customer/);
  tap('Customer pays 20');
  expect(verbs()).not.toContain('Deliver');
  tap('Customer → pay 20');
  expect(screen.getByText(`${paid} waits for Shop.`)).toBeTruthy();
  expect(verbs()).toEqual(expect.arrayContaining(['Deliver', 'Lose']));
  tap('Deliver');
  expect(screen.getByText(/^Shop is up: charged 20/)).toBeTruthy();
  expect(verbs()).not.toContain('Deliver');
  expect(verbs()).not.toContain('Customer → pay 20');
});

test('messages that look the same also show what tells them apart', () => {
  show({ options: { retries: 3, answersLater: false } });
  tap(/^Customer/);
  tap('Customer pays 20');
  tap('Customer’s request times out');
  expect(verbs()).toEqual(expect.arrayContaining(['Customer → pay 20', 'Customer → pay 20 again']));
  tap('Customer’s request times out');
  expect(verbs()).toEqual(
    expect.arrayContaining(['Customer → pay 20', 'Customer → pay 20 again try 2', 'Customer → pay 20 again try 3']),
  );
});

test('a second tap closes what the first one has opened', () => {
  show();
  press(/pays 20/);
  tap('Customer → pay 20');
  tap('Customer → pay 20');
  expect(screen.queryByText(/waits for Shop/)).toBeNull();
  expect(verbs()).not.toContain('Lose');
});

test('a message that cannot arrive says so', () => {
  show({ budget: { crashes: 1, drops: 0 }, sheltered: [1], moves: ['request', 'deliver', 'crash'] });
  press(/pays 20/);
  press(/Shop crashes/);
  tap('Customer → pay 20');
  expect(screen.getByText(`${paid} cannot reach Shop now.`)).toBeTruthy();
  expect(verbs()).not.toContain('Deliver');
  expect(sentences()).toEqual([]);
});

test('a node stays chosen after a move, as long as there is something to do with it', () => {
  show({ moves: ['request', 'fire: retry timer'] });
  tap(/^Customer/);
  tap('Customer pays 20');
  expect(verbs()).toContain('Customer’s request times out');
  tap('Customer’s request times out');
  tap('Customer’s request times out');
  expect(verbs().filter((verb) => verb?.startsWith('Customer’s'))).toEqual([]);
  expect(screen.getByText('No move is possible.')).toBeTruthy();
});

test('every move on the cards is also in the list, which is all that the keyboard and screen readers find', () => {
  show();
  press(/pays 20/);
  expect(sentences()).toEqual([
    `${paid} reaches Shop`,
    `${paid} is lost on its way to Shop`,
    'Customer’s request times out',
  ]);
  expect(screen.getAllByRole('button')).toEqual(moves());
  expect(onCards().map(({ tabIndex }) => tabIndex)).toEqual(onCards().map(() => -1));
  expect(screen.getByText(new RegExp(`On the way to it: ${paid.replaceAll(/[()]/g, '.')}\\.$`))).toBeTruthy();
});

test('a tap on a card does not take the focus from where it is', () => {
  show();
  const [top] = onCards();
  if (!top) throw new Error('there are cards');
  const pressed = createEvent.mouseDown(top);
  fireEvent(top, pressed);
  expect(pressed.defaultPrevented).toBe(true);
});

test('the focus stays at its place in the list, moves up if the list gets shorter, and goes to the list if it is empty', () => {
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
  expect(document.activeElement).toBe(list());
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

test('a map shows all distances as a table with headings, also before the first move', () => {
  const { table, system } = latencyMapBoard.board();
  render(<Table state={table(system.init())} moves={[]} />);
  expect(screen.getAllByRole('columnheader').map(({ textContent }) => textContent)).toContain('Sing.Singapore');
  expect(screen.getByRole('row', { name: 'Virginia 74 0 74 223 165' })).toBeTruthy();
});

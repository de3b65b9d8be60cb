import { createEvent, fireEvent, render, screen, within } from '@testing-library/preact';
import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { expect, test, vi } from 'vitest';
import { startPlay, playMove } from '#simulation/puzzles/play.ts';
import { listBoardMoves } from '#simulation/puzzles/board-moves.ts';
import { buildReplayBoard } from '#view/figures/game-replay/replay-board.ts';
import { buildFixedLayout, buildGameLayout } from '#view/figures/board/fixed-layout.ts';
import { StageBoard } from '#view/figures/board/stage-board.tsx';
import type { OfferedMove } from '#view/figures/board-model/move-choices.ts';
import type { PlayProps } from '#view/figures/play-board/play-board-props.ts';
import { lastState } from '#simulation/simulator/replay.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { loadGameOrThrow } from '#tests/support/loaded-game.ts';
import { type ButtonName, moveName, press } from '#tests/support/press.ts';

/** Renders the election game, just as the timers can run out. */
async function renderElection(): Promise<void> {
  const game = await loadGameOrThrow({ protocol: 'split-vote', options: { losses: 1 } });
  const fixedLayout = buildGameLayout(game, []);
  const Election = (): VNode => {
    const [play, setPlay] = useState(() => startPlay(game.system));
    const board = useMemo(() => buildReplayBoard(game, play.replay), [play]);
    return (
      <StageBoard
        {...board}
        fixedLayout={fixedLayout}
        phase="playing"
        caption=""
        moves={listBoardMoves(game, lastState(play.replay))}
        onMove={(move) => move.kind === 'move' && setPlay(playMove(game.system, play, move.index))}
      />
    );
  };
  render(<Election />);
  await press(/^3 ticks pass/);
}

const buildServer = (name: string): BoardNode => ({ name, status: 'up', role: null, troubles: [], summary: {} });

/** Returns a board with a message from A to B for each key, and with a move that delivers it. */
function buildBoard(keys: readonly string[], overrides: Partial<PlayProps> = {}): VNode {
  const messages = keys.map((key) => ({ key, from: 0, to: 1, brief: key, noun: key }));
  const state: BoardState = { nodes: ['A', 'B'].map(buildServer), messages };
  const moves = keys.map((key, index): OfferedMove => ({
    kind: 'move',
    index,
    sentence: `${key} reaches B`,
    handles: [{ on: 'message', key, verb: 'Deliver', kind: 'deliver' }],
  }));
  const layout = buildFixedLayout([{ board: state }]);
  const fixedLayout = { ...layout, grid: { ...layout.grid, hasMessages: true } };
  const playProps: PlayProps = { state, moves, phase: 'playing', caption: 'Your move.', onMove: () => {} };
  return <StageBoard {...playProps} {...overrides} fixedLayout={fixedLayout} />;
}

const listButtons = () => within(screen.getByRole('group', { name: 'Possible moves' })).queryAllByRole('button');
const getButton = (name: ButtonName) => screen.getByRole('button', { name });
const getDigit = (name: ButtonName) => getButton(name).getAttribute('aria-keyshortcuts') ?? '';
const getCaption = () => document.querySelector('[data-caption]')?.textContent;
const pressKey = (key: string) => fireEvent.keyDown(document.activeElement ?? document.body, { key });
const REQUEST_TO_B = moveName('A’s request for a vote in term 1 reaches B');
const REQUEST_TO_C = moveName('A’s request for a vote in term 1 reaches C');

test('a message’s button has a short label, is named by the move’s sentence and that label, and delivers it', async () => {
  await renderElection();
  await press(/^A’s election timer/);
  expect(getButton(REQUEST_TO_B).textContent).toMatch(/^vote\? A\sto\sB/);
  expect(getButton(REQUEST_TO_B).getAttribute('aria-label')).toMatch(/\. vote\?, A to B$/);
  await press(REQUEST_TO_B);
  expect(screen.getByText(/^B is up: term 1/)).toBeTruthy();
});

test('a number key keeps its meaning for as long as its move is available', async () => {
  await renderElection();
  const timerDigit = getDigit(/^C’s election timer/);
  pressKey(getDigit(/^A’s election timer/));
  const requestDigit = getDigit(REQUEST_TO_C);
  pressKey(getDigit(REQUEST_TO_B));
  pressKey(getDigit('1 tick passes'));
  expect([getDigit(/^C’s election timer/), getDigit(REQUEST_TO_C)]).toEqual([timerDigit, requestDigit]);
  expect(getButton(REQUEST_TO_C).querySelector('kbd')?.dataset['digit']).toBe(requestDigit);
});

test('a fault is chosen before its target, Escape cancels it, and it says why if it has no target', async () => {
  await renderElection();
  await press(/^Not allowed: Drop a message/);
  expect(getCaption()).toMatch(/can’t drop a message now/);
  await press(/^A’s election timer/, 'Drop a message');
  expect(getButton('Drop a message').getAttribute('aria-pressed')).toBe('true');
  pressKey('Escape');
  expect(getButton(REQUEST_TO_B)).toBeTruthy();
  await press('Drop a message', /to B is lost\./);
  expect(screen.queryByRole('button', { name: REQUEST_TO_B })).toBeNull();
  expect(getButton(REQUEST_TO_C)).toBeTruthy();
});

test('a message that cannot arrive says why', async () => {
  const nodes = [buildServer('A'), { ...buildServer('B'), status: 'down' as const }];
  const messages = [{ key: 'order', from: 0, to: 1, brief: 'order', noun: 'A’s order' }];
  render(buildBoard([], { state: { nodes, messages } }));
  await press(/^Not allowed: order/);
  expect(getCaption()).toMatch(/can’t arrive while B is down/);
});

test('a forbidden move is shown with its rule, and cannot be made', async () => {
  const onMove = vi.fn();
  const rule = 'The entry is from an earlier term.';
  render(buildBoard([], { onMove, forbidden: [{ handle: { on: 'node', node: 0, verb: 'Commit' }, rule }] }));
  await press(`Not allowed: A: commit. ${rule}`);
  expect(getCaption()).toBe(rule);
  expect(onMove).not.toHaveBeenCalled();
});

test('messages that don’t fit in the row are listed in a dialog', async () => {
  const onMove = vi.fn();
  render(buildBoard('a b c d e f g h i j'.split(' '), { onMove }));
  expect(screen.queryByRole('button', { name: moveName('a reaches B') })).toBeNull();
  await press(/^\+\d more$/, moveName('a reaches B'));
  expect(onMove).toHaveBeenCalledWith(expect.objectContaining({ index: 0 }));
  expect(screen.queryByRole('dialog')).toBeNull();
});

test('a tap on a move doesn’t take the focus', () => {
  render(buildBoard(['a']));
  const mouseDownEvent = createEvent.mouseDown(getButton(moveName('a reaches B')));
  fireEvent(getButton(moveName('a reaches B')), mouseDownEvent);
  expect(mouseDownEvent.defaultPrevented).toBe(true);
});

test('the focus keeps its button after a move, or else goes to another move, or else to the caption', () => {
  const { rerender } = render(buildBoard(['a', 'b']));
  const secondButton = getButton(moveName('b reaches B'));
  secondButton.focus();
  rerender(buildBoard(['a', 'c']));
  expect([document.activeElement, getButton(moveName('c reaches B'))]).toEqual([secondButton, secondButton]);
  rerender(buildBoard(['a']));
  expect(document.activeElement).toBe(getButton(moveName('a reaches B')));
  rerender(buildBoard([]));
  expect(document.activeElement?.textContent).toBe('Your move.');
});

test('the arrow keys, Home and End move through the buttons', () => {
  render(buildBoard(['a', 'b', 'c']));
  listButtons()[0]?.focus();
  const focusedIndexes = ['ArrowDown', 'End', 'ArrowRight', 'ArrowUp', 'Home'].map((key) => {
    pressKey(key);
    return listButtons().indexOf(document.activeElement as HTMLElement);
  });
  expect(focusedIndexes).toEqual([1, 2, 2, 1, 0]);
});

test('a paused board offers no moves, not even to the number keys', () => {
  const onMove = vi.fn();
  render(buildBoard(['a'], { onMove, phase: 'paused' }));
  pressKey('1');
  expect(listButtons()).toEqual([]);
  expect(onMove).not.toHaveBeenCalled();
});

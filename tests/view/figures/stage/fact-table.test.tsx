// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen, within } from '@testing-library/preact';
import { expect, test, vi } from 'vitest';
import { createGameSync } from '#authoring/loaded-protocols.ts';
import { solveMoveStep } from '#authoring/prove/step-moves.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { buildReplayBoard } from '#view/figures/play/replay-board.ts';
import { listBoardMoves } from '#simulation/puzzles/board-moves.ts';
import { createStepPlay } from '#view/figures/play/step-play.ts';
import { Board } from '#view/figures/stage/board.tsx';
import { buildGameScenery, type Scenery } from '#view/figures/stage/scenery.ts';
import { buildStepBoardConfig } from '#view/figures/timeline/step-story.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';

/** A has accepted x in ballot 1, and C has just begun ballot 3. */
const overtaking: StepActionOf<'move'> = {
  kind: 'move',
  prompt: 'How can z still be chosen?',
  system: { protocol: 'paxos', moves: ['request', 'deliver'] },
  start: [
    'A proposes x',
    'A’s prepare request for ballot 1 reaches B',
    'B’s promise for ballot 1 reaches A',
    'C proposes z',
  ],
  goal: { is: 'z', of: 'chosen' },
  moves: 3,
  missed: 'No.',
};
const loaded = createGameSync(overtaking.system);
if (!loaded.ok) throw new Error(loaded.error.reason);
const game = loaded.value;
const start = resolveOpeningPath(game, overtaking);

function show(scenery: Scenery, path = start) {
  cleanup();
  const { replay } = replayAll(game.system, path);
  const moves = listBoardMoves(game, lastState(replay));
  const onMove = vi.fn();
  render(<Board {...buildReplayBoard(game, replay)} scenery={scenery} moves={moves} onMove={onMove} />);
  return { moves, onMove };
}

function stepWith(keys: Partial<StepActionOf<'move'>>): Scenery {
  const solution = solveMoveStep(overtaking);
  if (!solution.ok) throw new Error(solution.error);
  const { hides } = buildStepBoardConfig(
    createStepPlay(game, { ...overtaking, solution: solution.value, ...keys }),
  ).telling;
  return buildGameScenery(game, start, hides);
}

const texts = (elements: Iterable<Element>) => [...elements].map(({ textContent }) => textContent?.trim());
const headings = () => texts(screen.getAllByRole('rowheader'));
const chips = () => texts(document.querySelectorAll('[data-chip] b')).toSorted();

test('servers of one kind share a table with headings, whose cells have names, and have no tags', () => {
  show(buildGameScenery(game, start));
  const table = within(screen.getByRole('table', { name: 'Server state' }));
  expect(texts(table.getAllByRole('columnheader'))).toEqual(['A', 'B', 'C']);
  expect(table.getByRole('row', { name: 'accepted x at 1 none none' })).toBeTruthy();
  expect(texts(document.querySelectorAll('[data-cell="promised of C"] [data-tag]'))).toEqual(['3 (just changed)']);
  expect(document.querySelector('[data-machine] [data-tag]')).toBeNull();
});

test('the table has all its rows before any server holds anything', () => {
  const scenery = buildGameScenery(game, start);
  const rows = [[], start].map((path) => (show(scenery, path), headings()));
  expect(rows).toEqual(rows.map(() => ['state', 'promised', 'accepted', 'wants', 'answered by']));
});

test('a screen reader hears a fact in the table or with its server, but never in both places', () => {
  show(buildGameScenery(game, start, ['promised']));
  expect(headings()).not.toContain('promised');
  expect(screen.getByText(/^A is up/).textContent).toMatch(/On disk: promised ballot 1\./);
});

test.each<[Partial<StepActionOf<'move'>>, string[]]>([
  [{}, ['promised', 'accepted']],
  [{ shows: ['role', 'accepted'] }, ['state', 'accepted']],
  [{ hides: ['role', 'wants'] }, ['promised', 'accepted', 'answered by']],
])('a step with the keys %j shows %j', (keys, shown) => {
  show(stepWith(keys));
  expect(headings()).toEqual(shown);
});

test('a message stays in view although its sender has sent a newer one', () => {
  show(buildGameScenery(game, start));
  expect(chips()).toEqual(['accept x at 1', 'prepare 1', 'prepare 3']);
});

test('the oldest of four messages is folded, and the fold still delivers it', () => {
  const busy = resolveOpeningPath(game, {
    start: [...overtaking.start!, 'C’s prepare request for ballot 3 reaches B'],
  });
  const { moves, onMove } = show(buildGameScenery(game, busy), busy);
  fireEvent.click(screen.getByText('1 more message'));
  fireEvent.click(screen.getByText('Deliver'));
  const old = moves.find(({ sentence }) => sentence === 'A’s prepare request for ballot 1 reaches C');
  expect(onMove).toHaveBeenCalledWith(old?.index);
});

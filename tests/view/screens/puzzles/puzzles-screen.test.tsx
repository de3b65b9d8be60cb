// @vitest-environment happy-dom
import { screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { puzzlesScreen } from '#view/screens/puzzles/puzzles-screen.tsx';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { contentWithPuzzle, fixturePuzzle } from '#tests/support/fixture-puzzle.ts';
import { buildPuzzleSolved } from '#tests/support/puzzle-events.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const row = () => screen.findByRole('link', { name: /The silent shop/ });
const tried = { puzzle: 'silent-shop', rung: 'alone', hints: 0, wrongClaims: 0 } as const;
const solved = (round: string) => buildPuzzleSolved('silent-shop', round);
const read = { kind: 'sectionRead', module: fixturePuzzle.module, section: fixturePuzzle.section } as const;

const titles = () => [...document.querySelectorAll('li b')].map(({ textContent }) => textContent?.trim());
const marked = (label: string) => screen.getByText(label).closest('a')?.getAttribute('href');

function createRankedServices() {
  const puzzles = [
    { ...fixturePuzzle, isExtra: true as const },
    { ...fixturePuzzle, id: 'unranked', title: 'Unranked' },
    { ...fixturePuzzle, id: 'hard', title: 'Hard', difficulty: 2 },
    { ...fixturePuzzle, id: 'easy', title: 'Easy', difficulty: 1, section: 'later' },
  ];
  return fakeServices({ ...contentWithPuzzle(), puzzles: async () => ({ puzzles }) });
}

test('core puzzles come first in rising difficulty, with their goals, and stay in place when one is up next', async () => {
  const services = createRankedServices();
  await renderScreen(puzzlesScreen, {}, services);
  const order = ['Easy', 'Hard', 'Unranked', 'The silent shop'];
  expect([titles(), marked('Start here')]).toEqual([order, '/puzzles/easy/']);
  expect(screen.getByRole('link', { name: /Hard/ }).textContent).toContain(fixturePuzzle.rounds[0]!.ask);
  await appendTestEvents(services, read);
  await screen.findByText('Up next');
  expect([titles(), marked('Up next'), screen.queryByText('Start here')]).toEqual([order, '/puzzles/hard/', null]);
});

test('extras are folded and counted apart, and a solved one is in sight', async () => {
  const services = createRankedServices();
  await renderScreen(puzzlesScreen, {}, services);
  const fold = screen.getByText('1 optional').closest('details')!;
  expect(fold.open).toBe(false);
  await appendTestEvents(services, solved('silence'), solved('twice'), solved('with-a-key'));
  await screen.findByText('1 of 1 solved');
  expect([fold.open, marked('solved')]).toEqual([true, '/puzzles/silent-shop/']);
  screen.getByText(/3 to solve/);
});

test('puzzles without a difficulty are listed by module, with their concept and how far the learner got', async () => {
  const services = fakeServices(contentWithPuzzle());
  await renderScreen(puzzlesScreen, {}, services);
  expect((await row()).textContent).toMatch(/Crossing.*3 rounds/);
  await appendTestEvents(services, { kind: 'puzzleAttempted', ...tried, round: 'silence', path: [] });
  expect(await screen.findByText('tried')).toBeTruthy();
  await appendTestEvents(services, solved('silence'));
  expect(await screen.findByText('1 of 3 solved')).toBeTruthy();
  await appendTestEvents(services, solved('twice'), solved('with-a-key'));
  expect(await screen.findByText('solved')).toBeTruthy();
});

test('the easy puzzles come first until one puzzle is solved', async () => {
  const services = fakeServices(contentWithPuzzle({ ...fixturePuzzle, isEasy: true }));
  await renderScreen(puzzlesScreen, {}, services);
  expect(await screen.findByRole('heading', { name: 'Start with these' })).toBeTruthy();
  expect(screen.getAllByRole('link', { name: /The silent shop/ })).toHaveLength(1);
  await appendTestEvents(services, solved('silence'), solved('twice'), solved('with-a-key'));
  expect(await screen.findByText('solved')).toBeTruthy();
  expect(screen.queryByRole('heading', { name: 'Start with these' })).toBeNull();
  expect(await row()).toBeTruthy();
});

test('if the log cannot be read, the page says so, and still lists the puzzles', async () => {
  const services = fakeServices(contentWithPuzzle());
  services.breakStorage({ kind: 'denied' });
  await renderScreen(puzzlesScreen, {}, services);
  expect(await row()).toBeTruthy();
  expect(await screen.findByText(/storage/i)).toBeTruthy();
});

test('a repair counts as a round, and the next puzzle is offered once that is solved too', async () => {
  const puzzles = [
    { ...fixturePuzzle, hasRepair: true as const },
    { ...fixturePuzzle, id: 'other', title: 'Another' },
  ];
  const services = fakeServices({ ...contentWithPuzzle(), puzzles: async () => ({ puzzles }) });
  await appendTestEvents(services, solved('silence'), solved('twice'), solved('with-a-key'));
  await renderScreen(puzzlesScreen, {}, services);
  expect(await screen.findByText('3 of 4 solved')).toBeTruthy();
  await appendTestEvents(services, read, solved('repair'));
  expect(await screen.findByText('solved')).toBeTruthy();
  expect(screen.getByRole('heading', { name: 'Up next' }).parentElement?.textContent).toContain('Another');
});

test.each([
  read,
  { kind: 'checkFinished', attempt: 'one', module: read.module, right: 9, of: 10, passed: true } as const,
])('a puzzle is only up next once its section is known ($kind)', async (event) => {
  const puzzles = [
    fixturePuzzle,
    { ...fixturePuzzle, id: 'unread', section: 'later', title: 'Too early' },
    { ...fixturePuzzle, id: 'other', title: 'Another' },
  ];
  const services = fakeServices({ ...contentWithPuzzle(), puzzles: async () => ({ puzzles }) });
  await appendTestEvents(services, solved('silence'), solved('twice'), solved('with-a-key'));
  await renderScreen(puzzlesScreen, {}, services);
  await screen.findByText('solved');
  expect(screen.queryByRole('heading', { name: 'Up next' })).toBeNull();
  await appendTestEvents(services, event);
  expect((await screen.findByRole('heading', { name: 'Up next' })).parentElement?.textContent).toContain('Another');
});

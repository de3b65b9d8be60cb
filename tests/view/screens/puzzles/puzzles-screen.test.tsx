import { screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { puzzlesScreen } from '#view/screens/puzzles/list/puzzles-screen.tsx';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { contentWithPuzzle, fixturePuzzle } from '#tests/support/fixture-puzzle.ts';
import { buildPuzzleSolved } from '#tests/support/puzzle-events.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const findPuzzleRow = () => screen.findByRole('link', { name: /The silent shop/ });
const attemptFields = { puzzle: 'silent-shop', rung: 'alone', hints: 0, wrongClaims: 0 } as const;
const buildSolvedEvent = (round: string) => buildPuzzleSolved('silent-shop', round);
const sectionReadEvent = { kind: 'sectionRead', module: fixturePuzzle.module, section: fixturePuzzle.section } as const;

const listTitles = () => [...document.querySelectorAll('li b')].map(({ textContent }) => textContent?.trim());
const getPathByLabel = (label: string) => screen.getByText(label).closest('a')?.getAttribute('href');

/**
 * Creates services with three core puzzles, one of which has no difficulty, and "The silent shop" as an extra puzzle.
 */
function createRankedServices() {
  const puzzles = [
    { ...fixturePuzzle, isExtra: true as const },
    { ...fixturePuzzle, id: 'unranked', title: 'Unranked' },
    { ...fixturePuzzle, id: 'hard', title: 'Hard', difficulty: 2 },
    { ...fixturePuzzle, id: 'easy', title: 'Easy', difficulty: 1, section: 'later' },
  ];
  return fakeServices({ ...contentWithPuzzle(), puzzles: async () => ({ puzzles }) });
}

test('core puzzles come first, easiest first and with their goals, and keep their order when one is up next', async () => {
  const services = createRankedServices();
  await renderScreen(puzzlesScreen, {}, services);
  const order = ['Easy', 'Hard', 'Unranked', 'The silent shop'];
  expect([listTitles(), getPathByLabel('Start here')]).toEqual([order, '/puzzles/easy/']);
  expect(screen.getByRole('link', { name: /Hard/ }).textContent).toContain(fixturePuzzle.rounds[0]!.ask);
  await appendTestEvents(services, sectionReadEvent);
  await screen.findByText('Up next');
  expect([listTitles(), getPathByLabel('Up next'), screen.queryByText('Start here')]).toEqual([
    order,
    '/puzzles/hard/',
    null,
  ]);
});

test('extra puzzles are collapsed and counted separately, and solving one expands them', async () => {
  const services = createRankedServices();
  await renderScreen(puzzlesScreen, {}, services);
  const details = screen.getByText('1 optional').closest('details')!;
  expect(details.open).toBe(false);
  await appendTestEvents(
    services,
    buildSolvedEvent('silence'),
    buildSolvedEvent('twice'),
    buildSolvedEvent('with-a-key'),
  );
  await screen.findByText('1 of 1 solved');
  expect([details.open, getPathByLabel('solved')]).toEqual([true, '/puzzles/silent-shop/']);
  screen.getByText(/3 to solve/);
});

test('puzzles without a difficulty are listed by module, with their concept and how far the learner got', async () => {
  const services = fakeServices(contentWithPuzzle());
  await renderScreen(puzzlesScreen, {}, services);
  expect((await findPuzzleRow()).textContent).toMatch(/Crossing.*3 rounds/);
  await appendTestEvents(services, { kind: 'puzzleAttempted', ...attemptFields, round: 'silence', path: [] });
  expect(await screen.findByText('tried')).toBeTruthy();
  await appendTestEvents(services, buildSolvedEvent('silence'));
  expect(await screen.findByText('1 of 3 solved')).toBeTruthy();
  await appendTestEvents(services, buildSolvedEvent('twice'), buildSolvedEvent('with-a-key'));
  expect(await screen.findByText('solved')).toBeTruthy();
});

test('a puzzle’s count leaves out the optional rounds that follow its solution', async () => {
  const rounds = fixturePuzzle.rounds.map(({ id, ask }, index) => ({
    id,
    ask,
    ...(index === 2 && { isOptional: true as const }),
  }));
  const puzzles = [{ ...fixturePuzzle, rounds, hasRepair: true, isRepairOptional: true } as const];
  const services = fakeServices({ ...contentWithPuzzle(), puzzles: async () => ({ puzzles }) });
  await renderScreen(puzzlesScreen, {}, services);
  expect((await findPuzzleRow()).textContent).toMatch(/2 rounds$/);
  await appendTestEvents(services, buildSolvedEvent('silence'));
  await screen.findByText('1 of 2 solved');
});

test('the easy puzzles come first until one puzzle is solved', async () => {
  const services = fakeServices(contentWithPuzzle({ ...fixturePuzzle, isEasy: true }));
  await renderScreen(puzzlesScreen, {}, services);
  expect(await screen.findByRole('heading', { name: 'Start with these' })).toBeTruthy();
  expect(screen.getAllByRole('link', { name: /The silent shop/ })).toHaveLength(1);
  await appendTestEvents(
    services,
    buildSolvedEvent('silence'),
    buildSolvedEvent('twice'),
    buildSolvedEvent('with-a-key'),
  );
  expect(await screen.findByText('solved')).toBeTruthy();
  expect(screen.queryByRole('heading', { name: 'Start with these' })).toBeNull();
  expect(await findPuzzleRow()).toBeTruthy();
});

test('if the log can’t be read, the page says so, and still lists the puzzles', async () => {
  const services = fakeServices(contentWithPuzzle());
  services.breakStorage({ kind: 'denied' });
  await renderScreen(puzzlesScreen, {}, services);
  expect(await findPuzzleRow()).toBeTruthy();
  expect(await screen.findByText(/storage/i, { selector: 'main *' })).toBeTruthy();
});

test('a repair counts as a round, and the next puzzle is offered once that is solved too', async () => {
  const puzzles = [
    { ...fixturePuzzle, hasRepair: true as const },
    { ...fixturePuzzle, id: 'other', title: 'Another' },
  ];
  const services = fakeServices({ ...contentWithPuzzle(), puzzles: async () => ({ puzzles }) });
  await appendTestEvents(
    services,
    buildSolvedEvent('silence'),
    buildSolvedEvent('twice'),
    buildSolvedEvent('with-a-key'),
  );
  await renderScreen(puzzlesScreen, {}, services);
  expect(await screen.findByText('3 of 4 solved')).toBeTruthy();
  await appendTestEvents(services, sectionReadEvent, buildSolvedEvent('repair'));
  expect(await screen.findByText('solved')).toBeTruthy();
  expect(screen.getByRole('heading', { name: 'Up next' }).parentElement?.textContent).toContain('Another');
});

test.each([
  sectionReadEvent,
  { kind: 'checkFinished', attempt: 'one', module: sectionReadEvent.module, right: 9, of: 10, passed: true } as const,
])('a puzzle is only up next once its section is known ($kind)', async (event) => {
  const puzzles = [
    fixturePuzzle,
    { ...fixturePuzzle, id: 'unread', section: 'later', title: 'Too early' },
    { ...fixturePuzzle, id: 'other', title: 'Another' },
  ];
  const services = fakeServices({ ...contentWithPuzzle(), puzzles: async () => ({ puzzles }) });
  await appendTestEvents(
    services,
    buildSolvedEvent('silence'),
    buildSolvedEvent('twice'),
    buildSolvedEvent('with-a-key'),
  );
  await renderScreen(puzzlesScreen, {}, services);
  await screen.findByText('solved');
  expect(screen.queryByRole('heading', { name: 'Up next' })).toBeNull();
  await appendTestEvents(services, event);
  expect((await screen.findByRole('heading', { name: 'Up next' })).parentElement?.textContent).toContain('Another');
});

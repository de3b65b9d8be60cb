import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import type { Window as HappyWindow } from 'happy-dom';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { ProvenRound } from '#content/compiled.ts';
import { puzzleScreen } from '#view/screens/puzzles/puzzle-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { contentWithPuzzle, guidedPuzzle } from '#tests/support/fixture-puzzle.ts';
import { moveName, press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const [twiceRound, withKeyRound] = guidedPuzzle.rounds as [ProvenRound, ProvenRound];
const { device } = (window as unknown as HappyWindow).happyDOM.settings;

let services: FakeServices;
beforeEach(() => {
  history.replaceState(null, '', '/puzzles/silent-shop/');
  device.prefersReducedMotion = 'reduce';
});
afterEach(() => {
  cleanup();
  device.prefersReducedMotion = 'no-preference';
});

const renderPuzzle = () => renderScreen(puzzleScreen, { puzzle: 'silent-shop' }, services);
const getAnnouncement = () => screen.getByRole('status').textContent;
const getCaption = () => document.querySelector('[data-caption]')?.textContent;
/** Lists the accessible names of the move buttons. */
const listMoveLabels = () =>
  within(screen.getByRole('group', { name: 'Possible moves' }))
    .getAllByRole('button')
    .map((button) => button.getAttribute('aria-label'));

/** Opens a puzzle that has only this round. If `path` is given, it's logged first as an earlier attempt. */
async function openRound(round: ProvenRound, path?: number[]) {
  services = fakeServices(contentWithPuzzle({ ...guidedPuzzle, rounds: [round] }));
  const attemptFields = { puzzle: 'silent-shop', round: round.id, rung: 'alone', hints: 0, wrongClaims: 0 } as const;
  if (path) await appendTestEvents(services, { kind: 'puzzleAttempted', ...attemptFields, path });
  await renderPuzzle();
  await screen.findByRole('button', { name: 'Impossible' });
}

test('a named action counts as one move for the player and for Undo, but is stored as individual moves', async () => {
  await openRound(twiceRound);
  expect(listMoveLabels()).toEqual(['Pay', 'Not allowed: Time out. Nobody is waiting.']);
  await press(/^Pay/);
  await waitFor(() => expect(getAnnouncement()).toMatch(/^The shop has charged/));
  cleanup();
  await waitFor(async () =>
    expect((await unwrapValue(services.progress.events())).at(-1)).toMatchObject({ path: [0, 0] }),
  );
  await renderPuzzle();
  await screen.findByText('1 move');
  await press('Undo');
  await screen.findByText('0 moves');
});

test('a disabled action says why, and keeps its position', async () => {
  await openRound(twiceRound);
  const getActionStyles = () =>
    [...document.querySelectorAll<HTMLElement>('[data-kind=action]')].map(
      (button) => button.outerHTML.match(/style="[^"]*"/)?.[0],
    );
  const stylesBefore = getActionStyles();
  await press(/^Pay/);
  await screen.findByText('1 move');
  await press(/^Not allowed: Pay/);
  await waitFor(() => expect(getCaption()).toBe('Already paid.'));
  expect(getActionStyles()).toEqual(stylesBefore);
});

test('a mistake is also announced to screen readers, and one button goes back to before it', async () => {
  await openRound(twiceRound);
  await press(/^Pay/);
  await press(/^Shop’s answer/);
  await waitFor(() => expect(getCaption()).toMatch(/^Dead end.*try 1 came in time/));
  await waitFor(() =>
    expect(getAnnouncement()).toMatch(/^Dead end\. The response to try 1 came in time\. You can try another way/),
  );
  await press('Try another way');
  await press(/^Time out/);
  await press(/\(try 2\) reaches Shop/);
  expect(await screen.findByText('You solved it in 3 moves.')).toBeTruthy();
});

test.each([
  ['straight away', [], 'You took 4 moves, the fewest possible.'],
  ['after a dead end', [/^Shop’s answer/, 'Try another way'], 'You took 4 moves.'],
  ['after being shown a move', ['Hint', 'Show me one move'], 'You took 4 moves.'],
])('a shortest solution is only praised if it was found unaided: %s', async (_, detour, verdict) => {
  // The saved attempt `[0, 0]` has already made two of the four moves: pay, and deliver the request.
  await openRound({ ...twiceRound, guide: { mistakes: twiceRound.guide!.mistakes! } }, [0, 0]);
  await press(...detour, /^Customer’s request times out/, /\(try 2\) reaches Shop/);
  expect(await screen.findByText(verdict)).toBeTruthy();
});

test('a player who keeps playing after a mistake can still undo one move', async () => {
  await openRound(withKeyRound);
  await press(/^Customer pays 20/, /^Customer’s request times out/, 'Keep playing');
  await press(/\(try 2\) reaches Shop/);
  await screen.findByText('3 moves');
  await press('Undo');
  expect(await screen.findByText('2 moves')).toBeTruthy();
});

test('a dead end names its cause first, and again once a player who kept playing runs out of moves', async () => {
  const mistakes = [
    { after: ['Customer pays {amount}'], cause: 'The customer paid {amount}.', why: 'It will arrive.' },
  ];
  await openRound({ ...twiceRound, guide: { actions: twiceRound.guide!.actions!.slice(0, 1), mistakes } });
  await press(/^Pay/);
  await waitFor(() => expect(getCaption()).toMatch(/^Dead end.*paid 20.*It will arrive/));
  await waitFor(() => expect(getAnnouncement()).toMatch(/^Dead end\. The customer paid 20\. It will arrive\./));
  await press('Keep playing');
  await waitFor(() => expect(getCaption()).toBe('The shop has charged.'));
  await press(/^Shop’s answer/);
  const reminder = 'Dead end. The customer paid 20. No moves left. Try another way, or declare it impossible.';
  await waitFor(() => expect(getCaption()).toBe(reminder));
  await waitFor(() => expect(getAnnouncement()).toContain(reminder));
});

test('a dead end moves a keyboard user’s focus to the way out, which leads back to the moves', async () => {
  await openRound(twiceRound);
  await press(/^Pay/);
  (await screen.findByRole('button', { name: /^Shop’s answer/ })).focus();
  await press(/^Shop’s answer/);
  await waitFor(() => expect(document.activeElement?.textContent).toBe('Try another way'));
  await press('Try another way');
  await waitFor(() => expect(document.activeElement?.getAttribute('aria-label')).toMatch(/^Shop’s answer/));
});

test('More lists the individual moves, and choosing one makes only that move', async () => {
  await openRound(twiceRound);
  await press(/^More/);
  fireEvent.click(within(await screen.findByRole('group', { name: 'Single moves' })).getByText('Customer pays 20'));
  await waitFor(() => expect(getCaption()).toBe('The customer pays 20.'));
});

test('a hint points at the named action that makes the next move', async () => {
  await openRound(twiceRound);
  await press('Hint');
  await press('Show me one move');
  await waitFor(() => expect(document.querySelector('[data-shown=true]')?.getAttribute('aria-label')).toBe('Pay'));
});

test('a mistake plays out as a preview, the player can then continue from their own move, and a claim shows that attempt', async () => {
  await openRound(withKeyRound);
  await press(/^Customer pays 20/);
  await press(/^Customer’s request times out/);
  await waitFor(() => expect(getCaption()).toBe('Dead end. The shop already knew k1.'));
  expect(screen.getByText(/^Customer’s request to pay 20 \(try 2\) reaches Shop/, { selector: 'li' })).toBeTruthy();
  expect(document.querySelector('[data-kind=message]')).toBeNull();
  await press('Keep playing');
  await screen.findByText('2 moves');
  await press(/\(try 2\) reaches Shop/);
  await screen.findByText('3 moves');
  await press('Impossible');
  await screen.findByRole('group', { name: 'Your attempt' });
  await press('The shop knows the key');
  expect(await screen.findByText(/diagram shows your own attempt/)).toBeTruthy();
});

test('while a mistake plays out, the checklist and the counter describe the same moment as the board', async () => {
  const playsOut = ['Customer’s request to pay 20 (try 1) reaches Shop'];
  const mistakes = [{ after: ['Customer pays 20'], playsOut, why: 'It arrives.' }];
  await openRound({ ...twiceRound, guide: { mistakes, counter: '{charges} so far' } });
  const getGoalText = () => screen.getByRole('region', { name: 'Goal' }).textContent;
  await press(/^Customer pays 20/);
  await waitFor(() => expect(getCaption()).toMatch(/^Dead end/));
  expect(getGoalText()).toMatch(/charges: 1.*1 so far/);
  await press('Keep playing');
  await waitFor(() => expect(getGoalText()).toMatch(/charges: 0.*0 so far/));
});

test('a claim shows the example attempt if the player hasn’t reached a dead end themselves', async () => {
  await openRound(withKeyRound);
  await press(/^Customer pays 20/);
  await press('Impossible');
  expect(await screen.findByRole('group', { name: 'Example attempt' })).toBeTruthy();
});

test('an attempt saved before the round had a guide keeps its position, and gets its explanation', async () => {
  await openRound(withKeyRound, [0, 0, 1]);
  await waitFor(() => expect(getCaption()).toBe('Dead end. The shop already knew k1.'));
  await press('Keep playing');
  expect(
    screen.getByRole('button', { name: moveName('Customer’s request to pay 20 (try 2) reaches Shop') }),
  ).toBeTruthy();
});

test('Undo stops at the opening, and an older attempt that deviates from the opening gets individual moves', async () => {
  const roundWithOpening = {
    ...twiceRound,
    start: ['Customer pays 20', 'Customer’s request to pay 20 (try 1) reaches Shop'],
  };
  await openRound(roundWithOpening);
  expect(screen.getByRole('button', { name: 'Undo' }).getAttribute('aria-disabled')).toBe('true');
  cleanup();
  await openRound(roundWithOpening, [0]);
  expect(screen.getByRole('button', { name: moveName('Customer’s request times out') })).toBeTruthy();
});

test('an ending highlights the events that its round names, below the lesson', async () => {
  await openRound({
    ...twiceRound,
    lesson: 'Retries repeat work.',
    timeline: { highlights: ['Customer: request times out'] },
  });
  await press(/^Pay/, /^Time out/, /\(try 2\) reaches Shop/);
  const cause = await screen.findByText(/this is what went wrong/);
  expect(cause.textContent).toMatch(/request times out \(.*went wrong\)/);
  expect(screen.getByText('Retries repeat work.').compareDocumentPosition(cause)).toBe(
    Node.DOCUMENT_POSITION_FOLLOWING,
  );
});

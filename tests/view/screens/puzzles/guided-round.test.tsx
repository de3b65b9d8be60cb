// @vitest-environment happy-dom
import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import type { Window as HappyWindow } from 'happy-dom';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { ProvenRound } from '#content/compiled.ts';
import { puzzleScreen } from '#view/screens/puzzles/puzzle-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { contentWithPuzzle, guidedPuzzle } from '#tests/support/fixture-puzzle.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const [twice, withKey] = guidedPuzzle.rounds as [ProvenRound, ProvenRound];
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

const show = () => renderScreen(puzzleScreen, { puzzle: 'silent-shop' }, services);
const spoken = () => screen.getByRole('status').textContent;
const caption = () => document.querySelector('[data-caption]')?.textContent;
const listed = () =>
  within(screen.getByRole('group', { name: 'Possible moves' }))
    .getAllByRole('button')
    .map((button) => button.textContent?.replace(/\d$/, ''));

async function open(round: ProvenRound, path?: number[]) {
  services = fakeServices(contentWithPuzzle({ ...guidedPuzzle, rounds: [round] }));
  const tried = { puzzle: 'silent-shop', round: round.id, rung: 'alone', hints: 0, wrongClaims: 0 } as const;
  if (path) await appendTestEvents(services, { kind: 'puzzleAttempted', ...tried, path });
  await show();
  await screen.findByRole('button', { name: 'Impossible' });
}

test('a named action is one move to the player and to Undo, but is stored as single moves', async () => {
  await open(twice);
  expect(listed()).toEqual(['Pay', 'Not allowed: Time out. Nobody is waiting.']);
  await press(/^Pay/);
  await waitFor(() => expect(spoken()).toBe('The shop has charged.'));
  cleanup();
  await waitFor(async () =>
    expect((await unwrapValue(services.progress.events())).at(-1)).toMatchObject({ path: [0, 0] }),
  );
  await show();
  await screen.findByText('1 move');
  await press('Undo');
  await screen.findByText('0 moves');
});

test('a disabled action says why, and stays in its place', async () => {
  await open(twice);
  const places = () =>
    [...document.querySelectorAll<HTMLElement>('[data-kind=action]')].map(
      (each) => each.outerHTML.match(/style="[^"]*"/)?.[0],
    );
  const before = places();
  await press(/^Pay/);
  await screen.findByText('1 move');
  fireEvent.click(screen.getByText('Pay', { selector: '[data-kind=action]' }));
  await waitFor(() => expect(caption()).toBe('Already paid.'));
  expect(places()).toEqual(before);
});

test('a mistake is explained aloud too, and one button goes back to before it', async () => {
  await open(twice);
  await press(/^Pay/);
  await press(/^Shop’s answer/);
  await waitFor(() => expect(caption()).toBe('Dead end. The response to try 1 came in time.'));
  await waitFor(() =>
    expect(spoken()).toMatch(/^Dead end\. The response to try 1 came in time\. You can try another way/),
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
  await open({ ...twice, guide: { mistakes: twice.guide!.mistakes! } }, [0, 0]);
  await press(...detour, /^Customer’s request times out/, /\(try 2\) reaches Shop/);
  expect(await screen.findByText(verdict)).toBeTruthy();
});

test('a player who keeps playing after a mistake can still undo one move', async () => {
  await open(withKey);
  await press(/^Customer pays 20/, /^Customer’s request times out/, 'Keep playing');
  fireEvent.click(await screen.findByText(/^pay 20, try 2/, { selector: 'button' }));
  await screen.findByText('3 moves');
  await press('More', 'Undo the last move');
  expect(await screen.findByText('2 moves')).toBeTruthy();
});

test('More has the single moves, which make no bundle', async () => {
  await open(twice);
  await press(/^More/);
  fireEvent.click(within(await screen.findByRole('group', { name: 'Single moves' })).getByText('Customer pays 20'));
  await waitFor(() => expect(caption()).toBe('The customer pays 20.'));
});

test('a hint points at the named action that makes the next move', async () => {
  await open(twice);
  await press('Hint');
  await press('Show me one move');
  await waitFor(() => expect(document.querySelector('[data-shown=true]')?.textContent?.trim()).toBe('Pay'));
});

test('a mistake plays out as a preview, after which the player goes on from their own move, and a claim shows it', async () => {
  await open(withKey);
  await press(/^Customer pays 20/);
  await press(/^Customer’s request times out/);
  await waitFor(() => expect(caption()).toBe('Dead end. The shop already knew k1.'));
  expect(screen.getByText(/^Customer’s request to pay 20 \(try 2\) reaches Shop/, { selector: 'li' })).toBeTruthy();
  expect(document.querySelector('[data-kind=message]')).toBeNull();
  await press('Keep playing');
  await screen.findByText('2 moves');
  fireEvent.click(await screen.findByText(/^pay 20, try 2/, { selector: 'button' }));
  await screen.findByText('3 moves');
  await press('Try another way');
  await screen.findByText('1 move');
  await press('Impossible');
  await screen.findByRole('group', { name: 'Your attempt' });
  await press('The shop knows the key');
  expect(await screen.findByText(/diagram shows your own attempt/)).toBeTruthy();
});

test('while a mistake plays out, the checklist and the counter describe the same moment as the board', async () => {
  const playsOut = ['Customer’s request to pay 20 (try 1) reaches Shop'];
  const mistakes = [{ after: ['Customer pays 20'], playsOut, why: 'It arrives.' }];
  await open({ ...twice, guide: { mistakes, counter: '{charges} so far' } });
  const goal = () => screen.getByRole('region', { name: 'Goal' }).textContent;
  await press(/^Customer pays 20/);
  await waitFor(() => expect(caption()).toMatch(/^Dead end/));
  expect(goal()).toMatch(/charges: 1.*1 so far/);
  await press('Keep playing');
  await waitFor(() => expect(goal()).toMatch(/charges: 0.*0 so far/));
});

test('without such an attempt, a claim shows the example', async () => {
  await open(withKey);
  await press(/^Customer pays 20/);
  await press('Impossible');
  expect(await screen.findByRole('group', { name: 'Example attempt' })).toBeTruthy();
});

test('an attempt from before the guide keeps its position, and gets its explanation', async () => {
  await open(withKey, [0, 0, 1]);
  await waitFor(() => expect(caption()).toBe('Dead end. The shop already knew k1.'));
  expect(listed()).toContain('Customer’s request to pay 20 (try 2) reaches Shop');
});

test('Undo stops at the opening, and an older attempt that left the opening has single moves', async () => {
  const opened = { ...twice, start: ['Customer pays 20', 'Customer’s request to pay 20 (try 1) reaches Shop'] };
  await open(opened);
  expect(screen.getByRole('button', { name: 'Undo' }).getAttribute('aria-disabled')).toBe('true');
  cleanup();
  await open(opened, [0]);
  expect(listed()).toContain('Customer’s request times out');
});

test('an ending highlights the events that its round names, below the lesson', async () => {
  await open({ ...twice, lesson: 'Retries repeat work.', timeline: { highlights: ['Customer: request times out'] } });
  await press(/^Pay/, /^Time out/, /\(try 2\) reaches Shop/);
  const cause = await screen.findByText(/this is what went wrong/);
  expect(cause.textContent).toContain('Customer: request times out (this is what went wrong)');
  expect(screen.getByText('Retries repeat work.').compareDocumentPosition(cause)).toBe(
    Node.DOCUMENT_POSITION_FOLLOWING,
  );
});

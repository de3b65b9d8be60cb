import { act, cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import type { Window as HappyWindow } from 'happy-dom';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { ProvenPuzzle, ProvenRound } from '#content/compiled.ts';
import { puzzleScreen } from '#view/screens/puzzles/puzzle-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { contentWithPuzzle, fixturePuzzle } from '#tests/support/fixture-puzzle.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const [silenceRound, twiceRound, withKeyRound] = fixturePuzzle.rounds as [ProvenRound, ProvenRound, ProvenRound];

const { device } = (window as unknown as HappyWindow).happyDOM.settings;
let services: FakeServices;
beforeEach(() => {
  history.replaceState(null, '', '/puzzles/silent-shop/');
  localStorage.clear();
  // With reduced motion, a claim asks its question straight away, without playing the example attempt first.
  device.prefersReducedMotion = 'reduce';
});
afterEach(() => {
  cleanup();
  vi.useRealTimers();
  device.prefersReducedMotion = 'no-preference';
});

const readEvents = () => unwrapValue(services.progress.events());
const getFocusedText = () => document.activeElement?.textContent;

/** Leaves out the live regions, because they update a moment later and outlive the screen. */
function getPageText(): string {
  const page = document.body.cloneNode(true) as HTMLElement;
  for (const region of page.querySelectorAll('[role=status], [aria-live]')) region.remove();
  return page.textContent;
}

/** Clears local storage, then renders the puzzle with these rounds and an empty log. */
async function renderPuzzle(...rounds: ProvenPuzzle['rounds']): Promise<void> {
  localStorage.clear();
  services = fakeServices(contentWithPuzzle({ ...fixturePuzzle, rounds }));
  await renderScreen(puzzleScreen, { puzzle: 'silent-shop' }, services);
}

test('a claim looks the same whether or not the round is possible, even after the player backs out of it', async () => {
  const pageTexts: unknown[] = [];
  // The first round is impossible. The second looks the same, but has a possible round's claim and solver result.
  for (const round of [withKeyRound, { ...withKeyRound, claim: twiceRound.claim, truth: twiceRound.truth }]) {
    await renderPuzzle(round);
    await press('Impossible');
    await screen.findByText('This example attempt gets stuck here.');
    const claimText = getPageText();
    await press('Keep trying');
    await waitFor(() => expect(getFocusedText()).toBe('Impossible'));
    await waitFor(async () => expect(await readEvents()).toMatchObject([{ kind: 'puzzleAttempted' }]));
    pageTexts.push([claimText, getPageText()]);
    cleanup();
  }
  expect(pageTexts[0]).toEqual(pageTexts[1]);
});

test('after a wrong tap, the player can tap another target, which counts as solved with help', async () => {
  await renderPuzzle(withKeyRound);
  await press(/^Customer pays 20/);
  await press('Impossible');
  await waitFor(() => expect(getFocusedText()).toMatch(/^The customer has heard back.* Tap the fact or the rule/));
  await press('No message can be lost');
  await waitFor(() => expect(getFocusedText()).toMatch(/not the obstacle.*A late message/));
  await press(/^Shop: saved keys/);
  await screen.findByRole('heading', { name: 'Correct (with help): it’s impossible' });
});

test('in a possible round, a claim doesn’t reveal a move, and the round ends with the player’s own board', async () => {
  await renderPuzzle(silenceRound);
  await press('Impossible');
  await press(/^Shop: charged/);
  await waitFor(() => expect(getFocusedText()).toMatch(/it can be done.*That fact decides nothing/));
  await press('Keep trying');
  await screen.findByRole('button', { name: 'Hint' });
  expect(screen.queryByText(/^A good next move/)).toBeNull();
  await press(/^Customer pays 20/, /reaches Shop/, /times out/);
  await screen.findByText(/It counts as solved with help/);
  expect(screen.getByRole('group', { name: 'The whole run' }).textContent).toContain('cannot know');
});

test('a claim without facts shows the timeline of its example attempt, and offers only its three rules', async () => {
  const { caption, rules } = withKeyRound.claim;
  await renderPuzzle({
    ...withKeyRound,
    claim: { caption, rules: [...rules.slice(1), { text: 'The shop knows the key' }] },
  });
  await press('Impossible');
  await screen.findByRole('group', { name: 'Example attempt' });
  expect(document.querySelectorAll('[data-target], [data-option]')).toHaveLength(3);
  await press('The shop knows the key');
  await screen.findByRole('heading', { name: 'Correct: it’s impossible' });
});

test('after a wrong rule, the player can pick another, and picking the same one again doesn’t count twice', async () => {
  const wrongRules = ['Late', 'Lost'].map((text) => ({ text, why: `${text} is no obstacle.` }));
  await renderPuzzle({
    ...withKeyRound,
    claim: { caption: withKeyRound.claim.caption, rules: [...wrongRules, { text: 'The shop knows the key' }] },
  });
  await press('Impossible', 'Late', /Late$/, 'Lost');
  await waitFor(() => expect(getFocusedText()).toMatch(/not the obstacle.*Lost is no obstacle/));
  await press('The shop knows the key');
  await screen.findByRole('heading', { name: 'Correct (with help): it’s impossible' });
  await waitFor(async () =>
    expect((await readEvents()).at(-1)).toMatchObject({ kind: 'puzzleSolved', isClean: false, wrongClaims: 2 }),
  );
});

test('if they don’t both fit on screen, the situation is shown first and then the board', async ({
  onTestFinished,
}) => {
  // Make every media query fail to match, as if the screen were too small for both.
  const unmatchedQuery = matchMedia('(max-width: 1px)');
  const matchMediaSpy = vi.spyOn(window, 'matchMedia').mockReturnValue(unmatchedQuery);
  onTestFinished(() => matchMediaSpy.mockRestore());
  await renderPuzzle({ ...twiceRound, start: ['Customer pays 20'] });
  await screen.findByRole('button', { name: 'Start' });
  expect(screen.getByRole('note', { name: 'Situation' })).toBeTruthy();
  expect(screen.queryByRole('button', { name: /reaches Shop/ })).toBeNull();
  await press('Start');
  await waitFor(() => expect(getFocusedText()).toBe('Charge the customer twice.'));
  expect(screen.queryByRole('note', { name: 'Situation' })).toBeNull();
  await press(/reaches Shop/);
  await press('Undo');
  expect(await screen.findByText('0 moves')).toBeTruthy();
});

test('an optional round can be skipped, and a round that has been replaced isn’t listed', async () => {
  await renderPuzzle(
    silenceRound,
    { ...twiceRound, isOptional: true },
    { ...withKeyRound, id: 'new', replaces: withKeyRound.id },
    { ...withKeyRound, isExtra: true },
  );
  await press(/^Customer pays 20/, /reaches Shop/, /times out/);
  await press('Skip next round');
  await screen.findByText('3 of 3');
  await press('Story');
  await screen.findByRole('button', { name: 'Round 3' });
  expect(screen.queryByRole('button', { name: 'Extra round' })).toBeNull();
});

test('Escape backs out of the example attempt, and then out of the claim', async () => {
  await renderPuzzle(withKeyRound);
  await press('Impossible', 'Watch the attempt');
  await screen.findByRole('group', { name: 'Moves in this attempt' });
  for (const focusedText of [/^The customer has heard back/, /^Impossible$/]) {
    fireEvent.keyDown(document.activeElement!, { key: 'Escape' });
    await waitFor(() => expect(getFocusedText()).toMatch(focusedText));
  }
});

test('the first claim plays the example attempt before asking for the rule, while a later claim asks immediately', async () => {
  device.prefersReducedMotion = 'no-preference';
  await renderPuzzle(withKeyRound);
  const claimButton = await screen.findByRole('button', { name: 'Impossible' });
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  await act(() => claimButton.click());
  expect(document.activeElement).toBe(screen.getByRole('group', { name: /^Example attempt/ }));
  while (screen.queryByRole('button', { name: 'Go to the question' })) {
    expect(vi.getTimerCount()).toBeGreaterThan(0);
    await act(() => void vi.advanceTimersToNextTimer());
  }
  expect(getFocusedText()).toMatch(/^The customer has heard back/);
  await press('Keep trying', 'Impossible');
  expect(screen.getByRole('button', { name: 'Watch the attempt' })).toBeTruthy();
});

// @vitest-environment happy-dom
import { cleanup, screen, waitFor } from '@testing-library/preact';
import type { Window as HappyWindow } from 'happy-dom';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { ProvenPuzzle, ProvenRound } from '#content/compiled.ts';
import { puzzleScreen } from '#view/screens/puzzles/puzzle-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { contentWithPuzzle, puzzleWithClaims } from '#tests/support/fixture-puzzle.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const [silence, twice, withKey] = puzzleWithClaims.rounds as [ProvenRound, ProvenRound, ProvenRound];

const { device } = (window as unknown as HappyWindow).happyDOM.settings;
let services: FakeServices;
beforeEach(() => {
  history.replaceState(null, '', '/puzzles/silent-shop/');
  localStorage.clear();
  // A claim then asks at once, without playing its try first.
  device.prefersReducedMotion = 'reduce';
});
afterEach(() => {
  cleanup();
  device.prefersReducedMotion = 'no-preference';
});

const events = () => unwrapValue(services.progress.events());
const focused = () => document.activeElement?.textContent;

/** Without the live regions, which speak a moment later and outlast a screen. */
function shown(): string {
  const page = document.body.cloneNode(true) as HTMLElement;
  for (const region of page.querySelectorAll('[role=status], [aria-live]')) region.remove();
  return page.textContent;
}

async function play(...rounds: ProvenPuzzle['rounds']): Promise<void> {
  localStorage.clear();
  services = fakeServices(contentWithPuzzle({ ...puzzleWithClaims, rounds }));
  await renderScreen(puzzleScreen, { puzzle: 'silent-shop' }, services);
}

test('a claim looks the same in a possible round, also after the player has backed out of it', async () => {
  const seen: unknown[] = [];
  for (const round of [withKey, { ...withKey, claim: twice.claim, truth: twice.truth }]) {
    await play(round);
    await press('Impossible');
    await screen.findByText('This example attempt gets stuck here.');
    const asked = shown();
    await press('Keep trying');
    await waitFor(() => expect(focused()).toBe('Impossible'));
    await waitFor(async () => expect(await events()).toMatchObject([{ kind: 'puzzleAttempted' }]));
    seen.push([asked, shown()]);
    cleanup();
  }
  expect(seen[0]).toEqual(seen[1]);
});

test('after a wrong tap, no other target answers until the player has been back at their own position', async () => {
  await play(withKey);
  await press(/^Customer pays 20/);
  await press('Impossible');
  await waitFor(() => expect(focused()).toMatch(/^The customer has heard back.* Tap the fact or the rule/));
  await press('No message can be lost');
  await waitFor(() => expect(focused()).toBe('That’s not the obstacle. A late message does the same.'));
  await press(/^Shop: saved keys/);
  await press('Back to the board');
  await screen.findByText('1 move');
  await press('Impossible');
  await press(/^Shop: saved keys/);
  await screen.findByRole('heading', { name: 'Correct (with help): it’s impossible' });
});

test('in a possible round, a claim gives no move away, and the round ends with the player’s own board', async () => {
  await play(silence);
  await press('Impossible');
  await press(/^Shop: charged/);
  await waitFor(() => expect(focused()).toBe('No, it can be done. That fact decides nothing.'));
  await press('Keep trying');
  await screen.findByRole('button', { name: 'Hint' });
  expect(screen.queryByText(/^A good next move/)).toBeNull();
  await press(/^Customer pays 20/, /reaches Shop/, /times out/);
  await screen.findByText(/It counts as solved with help/);
  expect(screen.getByRole('group', { name: 'The whole run' }).textContent).toContain('cannot know');
});

test('a claim without facts shows the timeline of its try, and offers only its three rules', async () => {
  const { caption, rules } = withKey.claim!;
  await play({ ...withKey, claim: { caption, rules: [...rules.slice(1), { text: 'The shop knows the key' }] } });
  await press('Impossible');
  await screen.findByRole('group', { name: 'Example attempt' });
  expect(document.querySelectorAll('[data-target], [data-option]')).toHaveLength(3);
  await press('The shop knows the key');
  await screen.findByRole('heading', { name: 'Correct: it’s impossible' });
});

test('where both don’t fit, the situation comes first, and then makes way for the board', async ({
  onTestFinished,
}) => {
  const never = matchMedia('(max-width: 1px)');
  const phone = vi.spyOn(window, 'matchMedia').mockReturnValue(never);
  onTestFinished(() => phone.mockRestore());
  await play({ ...twice, start: ['Customer pays 20'] });
  await screen.findByText('Now no try carries a key.');
  expect(screen.queryByRole('button', { name: /reaches Shop/ })).toBeNull();
  await press('Start');
  await waitFor(() => expect(focused()).toBe('Charge the customer twice.'));
  expect(screen.queryByText('Now no try carries a key.')).toBeNull();
  await press(/reaches Shop/);
  await press('Undo');
  expect(await screen.findByText('0 moves')).toBeTruthy();
});

test('an optional round can be skipped, and a round that has a stand-in is not listed', async () => {
  await play(
    silence,
    { ...twice, isOptional: true },
    { ...withKey, id: 'new', replaces: withKey.id },
    { ...withKey, isExtra: true },
  );
  await press(/^Customer pays 20/, /reaches Shop/, /times out/);
  await press('Skip next round');
  await screen.findByText('Round 3 of 3');
  await press('Story');
  await screen.findByRole('button', { name: 'Round 3' });
  expect(screen.queryByRole('button', { name: 'Extra round' })).toBeNull();
});

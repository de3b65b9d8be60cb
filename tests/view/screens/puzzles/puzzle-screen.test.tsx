import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import type { Window as HappyWindow } from 'happy-dom';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { ModuleSummary, ProvenPuzzle, ProvenRound } from '#content/compiled.ts';
import type { Repair } from '#content/puzzles/puzzle.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { loadGame } from '#simulation/puzzles/load-game.ts';
import { encodeSharedRun, createSharedRun } from '#simulation/puzzles/shared-run.ts';
import { createPuzzleModel } from '#view/screens/puzzles/puzzle-model.ts';
import { puzzleScreen } from '#view/screens/puzzles/puzzle-screen.tsx';
import { getActionAfterPuzzle } from '#view/screens/puzzles/puzzle-next-action.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { contentWithPuzzle, fixturePuzzle } from '#tests/support/fixture-puzzle.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const { device } = (window as unknown as HappyWindow).happyDOM.settings;
let services: FakeServices;
const resetServicesWithPuzzle = (puzzle: ProvenPuzzle) => {
  services = fakeServices(contentWithPuzzle(puzzle));
};
beforeEach(() => {
  history.replaceState(null, '', '/puzzles/silent-shop/');
  localStorage.clear();
  resetServicesWithPuzzle(fixturePuzzle);
});
afterEach(() => {
  device.prefersReducedMotion = 'no-preference';
});

const renderPuzzle = () => renderScreen(puzzleScreen, { puzzle: 'silent-shop' }, services);
const reloadPuzzle = () => {
  cleanup();
  return renderPuzzle();
};
const getButton = (name: string | RegExp) => screen.getByRole('button', { name });
const chooseRadio = async (name: string) => fireEvent.click(await screen.findByRole('radio', { name }));
const readEvents = async () => unwrapValue(services.progress.events());
const readLastEvent = async () => (await readEvents()).at(-1);
const queryMoveButtons = () => within(screen.getByRole('group', { name: 'Possible moves' })).queryAllByRole('button');
const pressKey = (name: string, target: Element | null = document.body) =>
  fireEvent.keyDown(target ?? document.body, { key: name });
const getAnnouncement = () => screen.getByRole('status').textContent;
const getGoalText = () => screen.getByRole('region', { name: 'Goal' }).textContent;
const findDialog = (name: string) => screen.findByRole('dialog', { name });

const PAY_MOVE = 'Customer pays 20';
const ARRIVE_MOVE = /^Customer’s request to pay 20 \(try 1\) reaches Shop/;

/** Opens the puzzle, makes a prediction and waits for the first move to be offered. */
async function predictAndStart(option = 'It can') {
  await renderPuzzle();
  await press('Story', 'Guess first', option);
  await screen.findByRole('button', { name: /^Customer pays 20/ });
}
/** Plays the shortest solution of the first round. */
async function solveFirstRound() {
  await press(/^Customer pays 20/);
  await press(ARRIVE_MOVE);
  await press(/^Customer’s request times out/);
}
/** Makes two moves in a different order from the stored solution, so that only a search can find the next move. */
async function leaveStoredPath() {
  await press(/^Customer pays 20/);
  await press(/^Customer’s request times out/);
}
/** Switches to a round through the Story dialog. Rounds are numbered from 1. */
async function openRound(roundNumber: number) {
  await press('Story');
  await press(new RegExp(`^Round ${roundNumber}`));
  await screen.findByText(`${roundNumber} of`, { exact: false, selector: 'small' });
  await screen.findByRole('button', { name: 'Impossible' });
}
/**
 * Tries five different moves without solving the second or the third round. Two are undone, so three stay on the board.
 */
async function tryFiveMoves() {
  await press(/^Customer pays 20/);
  await press(ARRIVE_MOVE);
  await press(/^Shop’s answer .* reaches Customer/);
  await press('Undo');
  await press('Undo');
  await press(/^Customer’s request times out/);
  await press(/\(try 1\) reaches Shop/);
}
/** Claims that the round is impossible, for this reason. */
/** With reduced motion, a claim asks its question without playing the example attempt first. */
async function openClaim() {
  device.prefersReducedMotion = 'reduce';
  await press('Impossible');
}
/** Claims that the round is impossible, and answers with the fact that's the obstacle in the third round. */
async function claimImpossible() {
  await openClaim();
  await press(/^Shop: saved keys/);
}
/** Expands the collapsed "Replay and proof" panel below the round's lesson. */
async function expandProof() {
  const details = (await screen.findByText('Replay and proof')).closest('details')!;
  details.open = true;
  fireEvent(details, new Event('toggle'));
}
/** Opens a later round and makes some moves without solving it. */
async function attemptRound(roundNumber: number) {
  await predictAndStart();
  await openRound(roundNumber);
  await tryFiveMoves();
}

test('there’s no page for an unknown puzzle', async () => {
  expect(await puzzleScreen.load({ puzzle: 'nowhere' }, services.content)).toBeUndefined();
});

describe('before the first move', () => {
  test('the learner sees the story and can play straight away, which removes the offer to guess', async () => {
    await renderPuzzle();
    expect(await screen.findByText('Can it be done?')).toBeTruthy();
    expect(screen.getByText(/^You are the/).textContent).toBe('You are the network.');
    expect(screen.getByText(/^Shop is up/)).toBeTruthy();
    expect(queryMoveButtons()).toHaveLength(1);
    await press(/^Customer pays 20/);
    await waitFor(() => expect(screen.queryByRole('button', { name: /^Guess first/ })).toBeNull());
  });

  test('screen readers hear the situation and the goal, and only the situation once the goal has the focus', async () => {
    await renderPuzzle();
    const [firstRound, secondRound] = fixturePuzzle.rounds as [ProvenRound, ProvenRound];
    await waitFor(() => expect(getAnnouncement()).toMatch(/^You are the network\./));
    expect(getAnnouncement()).toContain(`Goal: ${markupToPlainText(firstRound.ask)} Some goals are impossible.`);
    await openRound(2);
    await waitFor(() =>
      expect(getAnnouncement()).toBe(`${markupToPlainText(secondRound.change!)} Some goals are impossible.`),
    );
    expect(document.activeElement?.textContent).toBe(markupToPlainText(secondRound.ask));
  });

  test('a long question is shown in full, on its button and in the dialog', async () => {
    const [silenceRound] = fixturePuzzle.rounds as [ProvenRound];
    const prompt = 'The shop takes the money, and its answer is slow to arrive. What does the customer know by then?';
    resetServicesWithPuzzle({
      ...fixturePuzzle,
      rounds: [{ ...silenceRound, prediction: { ...silenceRound.prediction, prompt } }],
    });
    await renderPuzzle();
    await press(`Guess first ${prompt}`);
    expect(within(await findDialog('Your guess')).getByText(prompt)).toBeTruthy();
  });

  test('a prediction is optional, and none is logged if it’s skipped', async () => {
    await renderPuzzle();
    await solveFirstRound();
    await screen.findByRole('heading', { name: 'Solved' });
    await waitFor(async () => expect((await readEvents()).map(({ kind }) => kind)).toContain('puzzleSolved'));
    expect((await readEvents()).map(({ kind }) => kind)).not.toContain('puzzlePredicted');
    expect(screen.queryByText('Your guess:')).toBeNull();
  });

  test('if a button disappears when it is pressed, the focus moves to the goal', async () => {
    await renderPuzzle();
    await press(/^Guess first/);
    getButton('It can').focus();
    await press('It can');
    await waitFor(() =>
      expect(document.activeElement).toBe(screen.getByRole('region', { name: 'Goal' }).querySelector('p')),
    );
  });
});

describe('while playing', () => {
  test('a move is announced and ticks the parts of the goal that it reaches, and the focus stays on the moves', async () => {
    await predictAndStart();
    expect(getGoalText()).toBe('Charge the customer and leave it in the dark.○ charged 0 times○ knows nothing');
    const getFocusedElement = () => document.activeElement;
    await waitFor(() => expect(getFocusedElement()?.tagName).toBe('P'));
    const [firstButton] = queryMoveButtons();
    firstButton?.focus();
    await press(/^Customer pays 20/);
    await waitFor(() => expect(getAnnouncement()).toMatch(/^The customer pays 20.*selected: .*\(try 1\) reaches Shop/));
    const messageButton = getButton(ARRIVE_MOVE);
    expect(getFocusedElement()).toBe(messageButton);
    await press(ARRIVE_MOVE);
    await waitFor(() => expect(getGoalText()).toContain('✓ charged 1 time, reached○ knows nothing'));
    expect(document.activeElement).toBe(messageButton);
    await waitFor(() =>
      expect(getAnnouncement()).toMatch(
        /new to it\. Reached: charged 1 time\. Now selected: Shop’s answer .* reaches Customer\.$/,
      ),
    );
    expect(screen.getByText('2 moves')).toBeTruthy();
  });

  test('digits make moves, U undoes one, and H opens the hints', async () => {
    await predictAndStart();
    pressKey('1');
    await screen.findByText('1 move');
    pressKey(getButton(ARRIVE_MOVE).getAttribute('aria-keyshortcuts')!);
    await screen.findByText('2 moves');
    pressKey('u');
    await screen.findByText('1 move');
    expect(getAnnouncement()).toBe('Back at 1 move.');
    await press('Undo');
    await screen.findByText('0 moves');
    expect(getButton('Undo').getAttribute('aria-disabled')).toBe('true');
    pressKey('h');
    expect(await findDialog('Hints')).toBeTruthy();
  });

  test('if the player takes a different path, the old one is kept, and they can also start again', async () => {
    await predictAndStart();
    await press(/^Customer pays 20/);
    await press(ARRIVE_MOVE);
    await press('Undo');
    await press(/^Customer’s request times out/);
    await press('More');
    const moreDialog = within(await findDialog('More'));
    expect(moreDialog.getByText('Other attempts (1)')).toBeTruthy();
    await press('Branches after move 1: 2 moves');
    await waitFor(() => expect(getGoalText()).toContain('✓ charged 1 time'));
    await press('More');
    await press('Start again');
    await screen.findByText('0 moves');
    await press(/^Customer pays 20/);
    await press(/^Hint/);
    await press('Start again');
    await screen.findByText('0 moves');
  });

  test('the player can leave a round and continue it later', async () => {
    await predictAndStart();
    await press(/^Customer pays 20/);
    await press(ARRIVE_MOVE);
    cleanup();
    await waitFor(async () => expect(await readLastEvent()).toMatchObject({ path: [0, 0] }));
    await renderPuzzle();
    expect(await screen.findByText('2 moves')).toBeTruthy();
    expect(getGoalText()).toContain('✓ charged 1 time');
  });

  test('a position saved in a legacy practice round isn’t resumed, because it may belong to another round', async () => {
    const attemptFields = { puzzle: 'silent-shop', round: 'silence', hints: 0, wrongClaims: 0, path: [0, 0] } as const;
    await services.progress.append(
      [{ kind: 'puzzleAttempted', rung: 'lastMove', ...attemptFields }],
      services.clock.now(),
    );
    await renderPuzzle();
    expect(await screen.findByText('0 moves')).toBeTruthy();
  });

  test('app updates wait from when a round opens until the player leaves', async () => {
    await predictAndStart();
    await waitFor(() => expect(services.countUpdateHolds()).toBe(1));
    await press(/^Customer pays 20/);
    expect(services.countUpdateHolds()).toBe(1);
    cleanup();
    await waitFor(() => expect(services.countUpdateHolds()).toBe(0));
  });

  test('if there are no moves left, the player is told what they can do next', async () => {
    const [silenceRound, ...otherRounds] = fixturePuzzle.rounds;
    if (!silenceRound) throw new Error('the fixture has rounds');
    const system = { ...silenceRound.system, moves: ['request'] };
    resetServicesWithPuzzle({ ...fixturePuzzle, rounds: [{ ...silenceRound, system }, ...otherRounds] });
    await predictAndStart();
    await press(/^Customer pays 20/);
    expect(
      await screen.findByText(/^The customer pays 20\. No moves left\. Undo, get a hint/, {
        ignore: '[role=status]',
      }),
    ).toBeTruthy();
    await waitFor(() => expect(getAnnouncement()).toMatch(/^The customer pays 20\. No moves left\. Undo, get a hint/));
    expect(getButton('Impossible')).toBeTruthy();
  });

  test('if nothing can be saved, the screen says so, and the player can continue', async () => {
    services.breakStorage({ kind: 'denied' });
    await predictAndStart();
    expect((await screen.findAllByText(/private window/)).length).toBeGreaterThan(0);
    await solveFirstRound();
    expect(await screen.findByRole('heading', { name: 'Solved' })).toBeTruthy();
  });
});

describe('on the timeline', () => {
  const [silenceRound] = fixturePuzzle.rounds as [ProvenRound];
  /** Clicks a move by its visible label. */
  const tap = async (text: string | RegExp) =>
    fireEvent.click(await screen.findByText(text, { selector: '[data-moves] :is(span, small)' }));
  const findCaption = (text: string | RegExp) => screen.findByText(text, { selector: '[data-caption]' });

  test('a fault says why it’s unavailable, and moves under More once it’s used up', async () => {
    const system = { ...silenceRound.system, budget: { drops: 1 }, moves: ['request', 'deliver', 'drop'] };
    resetServicesWithPuzzle({ ...fixturePuzzle, rounds: [{ ...silenceRound, system }] });
    await renderPuzzle();
    await tap('Drop a message');
    await findCaption(/because nothing is in flight/);
    for (const text of ['Customer pays 20', '1 left', /^pay 20/]) await tap(text);
    await screen.findByText('2 moves');
    expect(screen.queryByText('Drop a message')).toBeNull();
    await press(/^More/);
    expect(await screen.findByText(/can’t drop a message again/)).toBeTruthy();
  });

  test('a message can be tapped where it is drawn', async () => {
    await renderPuzzle();
    await tap('Customer pays 20');
    await screen.findByText('1 move');
    fireEvent.click(document.querySelector('[data-drawn]')!);
    await waitFor(() => expect(getGoalText()).toContain('✓ charged 1 time'));
  });

  test('in a round without a guide, one tap delivers the remaining messages, and one Undo reverts them all', async () => {
    const twiceRound = fixturePuzzle.rounds[1] as ProvenRound;
    const system = { ...twiceRound.system, moves: ['request', 'deliver'] };
    resetServicesWithPuzzle({ ...fixturePuzzle, rounds: [{ ...twiceRound, system }] });
    await renderPuzzle();
    await tap('Customer pays 20');
    await press('Deliver the rest');
    await screen.findByText('2 moves');
    expect(queryMoveButtons()).toEqual([]);
    await press('Undo');
    expect(await screen.findByRole('button', { name: ARRIVE_MOVE })).toBeTruthy();
  });

  test('tapping a forbidden message or action shows its rule, and makes no move', async () => {
    const refusals = [
      { moves: ['deliver'], rule: 'The shop is closed.' },
      { moves: ['fire'], rule: 'The customer is patient.' },
    ];
    resetServicesWithPuzzle({
      ...fixturePuzzle,
      rounds: [{ ...silenceRound, system: { ...silenceRound.system, moves: ['request', 'fire at Shop'] }, refusals }],
    });
    await renderPuzzle();
    await tap('Customer pays 20');
    await tap(/^pay 20/);
    await findCaption('The shop is closed.');
    await tap('Customer’s request times out');
    await findCaption('The customer is patient.');
    expect(screen.getByText('1 move')).toBeTruthy();
  });
});

describe('hints', () => {
  /** Returns the latest fake search. The test supplies its result with `end`, or makes it fail with `fail`. */
  const getLatestPathSearch = () => services.searches.paths.at(-1);
  /** Finds text in the Hints dialog, ignoring the live region that repeats it for screen readers. */
  const findHintText = async (text: string | RegExp) =>
    within(await findDialog('Hints')).findByText(text, { ignore: '[role=status]' });

  test('a nudge comes first and then the approach, and neither makes a move', async () => {
    await predictAndStart();
    await press('Hint');
    await press('Give me a nudge');
    expect(await findHintText('The question must arrive.')).toBeTruthy();
    expect(getAnnouncement()).toBe('The question must arrive.');
    expect(screen.queryByText('The customer does not wait for ever.')).toBeNull();
    await press('Explain the approach');
    expect(await findHintText('The customer does not wait for ever.')).toBeTruthy();
    expect(getButton('You’ve read both hints').getAttribute('aria-disabled')).toBe('true');
    expect(screen.getByText('0 moves')).toBeTruthy();
  });

  test('the player can ask whether the goal is still reachable from their position', async () => {
    await predictAndStart();
    await leaveStoredPath();
    await press('Hint');
    await press('Can I still get there?');
    expect(getLatestPathSearch()?.question).toMatchObject({ made: [0, 1], goal: fixturePuzzle.rounds[0]?.goal });
    getLatestPathSearch()?.end({ kind: 'open', path: [0] });
    expect(await findHintText(/^Yes.* 1 more move\./)).toBeTruthy();
  });

  test('a round that was lost on the first move isn’t called impossible', async () => {
    await predictAndStart();
    await leaveStoredPath();
    await press('Hint');
    await press('Can I still get there?');
    getLatestPathSearch()?.end({ kind: 'lost', openUntil: 0 });
    expect(await findHintText(/^Not from here.*move 1: Customer pays 20/)).toBeTruthy();
    await press('Go back to before move 1');
    expect(await screen.findByText('0 moves')).toBeTruthy();
  });

  test('one move can be shown, and the player makes it', async () => {
    await predictAndStart();
    await leaveStoredPath();
    await press('Hint');
    await press('Show me one move');
    getLatestPathSearch()?.end({ kind: 'open', path: [0] });
    await waitFor(() =>
      expect(getAnnouncement()).toMatch(/^A good next move: Customer’s request to pay 20 \(try 1\) reaches/),
    );
    expect(screen.getByText(/^A good next move: Customer’s request/, { ignore: '[role=status]' })).toBeTruthy();
    expect(screen.queryByRole('dialog', { name: 'Hints' })).toBeNull();
    expect(screen.getByText('2 moves')).toBeTruthy();
    const deliverButton = document.querySelector<HTMLElement>('[data-makes="0"]')!;
    expect(deliverButton.dataset['shown']).toBe('true');
    fireEvent.click(deliverButton);
    expect(await screen.findByRole('heading', { name: 'Solved' })).toBeTruthy();
  });

  test.each([
    ['Can I still get there?', { kind: 'open', path: [0, 0, 1] }, 1],
    ['Can I still get there?', { kind: 'lost', openUntil: 0 }, 1],
    ['Can I still get there?', { kind: 'unknown' }, 0],
    ['Can I still get there?', { kind: 'stopped' }, 0],
    ['Show me one move', { kind: 'lost', openUntil: 0 }, 1],
    ['Show me one move', { kind: 'stopped' }, 0],
  ] as const)('“%s” with the answer %o counts as %i hints', async (name, answer, hints) => {
    await predictAndStart();
    await leaveStoredPath();
    await press('Hint');
    await press(name);
    getLatestPathSearch()?.end(answer);
    await findHintText(/^(Yes|No|The solver couldn’t check)/);
    await press('Close');
    await press('Undo');
    await press('Undo');
    await solveFirstRound();
    await waitFor(async () => expect(await readLastEvent()).toMatchObject({ kind: 'puzzleSolved', hints }));
    expect(await readLastEvent()).toMatchObject({ isClean: hints === 0 });
  });

  test('an impossible round has hints like any other, and only says that the goal is unreachable if asked', async () => {
    await predictAndStart();
    await openRound(3);
    await press('Hint');
    expect(getButton('Give me a nudge')).toBeTruthy();
    await press('Show me one move');
    expect(await findHintText(/^No move leads to the goal/)).toBeTruthy();
    expect(services.searches.paths).toEqual([]);
    await press('Close');
    await tryFiveMoves();
    await claimImpossible();
    expect(await screen.findByRole('heading', { name: 'Correct (with help): it’s impossible' })).toBeTruthy();
    await waitFor(async () =>
      expect(await readLastEvent()).toMatchObject({ kind: 'puzzleSolved', hints: 1, isClean: false }),
    );
  });

  test('on the shortest path, the answer is known without a search', async () => {
    await predictAndStart();
    await press(/^Customer pays 20/);
    await press('Hint');
    await press('Can I still get there?');
    expect(await findHintText(/^Yes.* 2 more moves/)).toBeTruthy();
    await press('Show me one move');
    expect(await screen.findByText(/^A good next move: /, { ignore: '[role=status]' })).toBeTruthy();
    await press(ARRIVE_MOVE);
    await waitFor(() => expect(getGoalText()).toContain('✓ charged 1 time'));
    expect(screen.queryByText(/^A good next move: /, { ignore: '[role=status]' })).toBeNull();
    expect(services.searches.paths).toEqual([]);
  });

  test('a search that fails to load says so, and can be retried', async () => {
    await predictAndStart();
    await leaveStoredPath();
    await press('Hint');
    await press('Can I still get there?');
    getLatestPathSearch()?.fail(new Error('offline'));
    expect(await findHintText(/^The solver failed/)).toBeTruthy();
    expect(getButton('Can I still get there?').getAttribute('aria-disabled')).toBeNull();
  });
});

describe('a player who claims that a round is impossible', () => {
  test('and is wrong keeps their moves, and the round then counts as solved with help', async () => {
    await attemptRound(2);
    await openClaim();
    await press('No message can be lost', 'Keep trying');
    await screen.findByText('3 moves');
    await waitFor(async () => expect(await readLastEvent()).toMatchObject({ kind: 'puzzleAttempted', wrongClaims: 2 }));
    await press(/\(try 2\) reaches Shop/);
    expect(
      await screen.findByText(/^You took 4 moves, the fewest possible. It counts as solved with help/),
    ).toBeTruthy();
    await waitFor(async () => expect(await readLastEvent()).toMatchObject({ kind: 'puzzleSolved', isClean: false }));
  });

  test('and is right can watch this device rerun the proof', async () => {
    await attemptRound(3);
    await claimImpossible();
    const heading = await screen.findByRole('heading', { name: 'Correct: it’s impossible' });
    expect(heading.closest('[data-right=true]')).not.toBeNull();
    expect(services.searches.proofs).toEqual([]);
    await expandProof();
    expect(screen.getByText(/^The solver tried every move.*21 positions, up to 7 moves from the start/)).toBeTruthy();
    expect(screen.getByText('Search limits: 2 nodes, 1 request.')).toBeTruthy();
    expect(screen.getByText(/never corrupts a message/)).toBeTruthy();
    await screen.findByRole('button', { name: 'Stop' });
    const [proof] = services.searches.proofs;
    proof?.progress({ states: 12, edges: 9, depth: 3 });
    expect(await screen.findByText(/12 positions so far, up to 3 moves from the start/)).toBeTruthy();
    proof?.end({ kind: 'impossible', states: 21, depth: 7, digest: '2c77b311f5792bcb', bounds: ['2 nodes'] });
    const proofPanel = within(screen.getByRole('region', { name: 'Proof' }));
    const verdict = await proofPanel.findByText(/^Your device checked all 21 positions/);
    expect(verdict.textContent).not.toContain('don’t match');
    await waitFor(async () =>
      expect(await readLastEvent()).toMatchObject({ kind: 'puzzleSolved', by: 'claim', moves: 0, isClean: true }),
    );
  });

  test('is told if their device finds different positions from the stored proof', async () => {
    await attemptRound(3);
    await claimImpossible();
    await expandProof();
    await screen.findByRole('button', { name: 'Stop' });
    services.searches.proofs[0]?.end({ kind: 'impossible', states: 21, depth: 7, digest: '0', bounds: [] });
    expect(await screen.findByText(/don’t match the proof/)).toBeTruthy();
  });

  test('can stop the proof, which then has no result', async () => {
    await attemptRound(3);
    await claimImpossible();
    await expandProof();
    await press('Stop');
    await waitFor(() => expect(getAnnouncement()).toMatch(/^You stopped the solver after/));
    expect(screen.queryByText(/^Your device checked all/)).toBeNull();
  });
});

describe('at the end', () => {
  test('the run is shown with its violation marked, along with the lesson, the verdict on the guess and the collapsed proof', async () => {
    const [silenceRound, ...otherRounds] = fixturePuzzle.rounds as [ProvenRound];
    const ending = { outcome: 'Charged in silence', marks: ['cannot know'], lesson: 'Silence proves nothing.' };
    resetServicesWithPuzzle({ ...fixturePuzzle, rounds: [{ ...silenceRound, ...ending }, ...otherRounds] });
    await predictAndStart('It cannot');
    await solveFirstRound();
    const heading = await screen.findByRole('heading', { name: 'Charged in silence' });
    await waitFor(() => expect(document.activeElement).toBe(heading));
    expect(screen.getByText(/this is what went wrong/).textContent).toMatch(/Customer: .*cannot know \(this/);
    expect(screen.getByText('Silence proves nothing.').closest('details')).toBeNull();
    expect(screen.getByText('Proof').closest('details')?.open).toBe(false);
    expect(screen.getByText('It stops listening.')).toBeTruthy();
    expect(screen.getByText('Whoever delivers in time tells all.')).toBeTruthy();
    expect(screen.getByText('Your guess:').closest('[data-right=false]')?.closest('details')).toBeNull();
    expect(
      screen.getByText(/After 6 positions it reached the goal in 3 moves, so there’s no shorter solution/),
    ).toBeTruthy();
    expect(screen.getByText('Silence has three meanings.')).toBeTruthy();
    expect(await screen.findByText('1 card added to your reviews')).toBeTruthy();
    await press(/^Next round/);
    expect(await screen.findByText('Now no try carries a key.')).toBeTruthy();
    expect(getGoalText()).toContain('Charge the customer twice.');
  });

  test.each([
    [false, '1 move', 'You took 3 moves; the minimum is 2.'],
    [true, '2 moves', 'You took 4 moves; the minimum is 3.'],
  ])('only the player’s own moves are counted (opening changed: %s)', async (isOpeningChanged, countText, verdict) => {
    const twiceRound = fixturePuzzle.rounds[1] as ProvenRound;
    const start = [PAY_MOVE, 'Customer’s request to pay 20 (try 1) reaches Shop'];
    resetServicesWithPuzzle({ ...fixturePuzzle, rounds: [{ ...twiceRound, start }] });
    await renderPuzzle();
    await screen.findByText('0 moves');
    if (isOpeningChanged) await press('Undo');
    await press(/^Customer’s request times out/);
    if (isOpeningChanged) await press(ARRIVE_MOVE);
    await screen.findByText(countText);
    await press(/^Shop’s answer .* reaches Customer/);
    await press(/\(try 2\) reaches Shop/);
    expect(await screen.findByText(verdict)).toBeTruthy();
    // The log counts every move, including the two of the opening.
    await waitFor(async () => expect(await readLastEvent()).toMatchObject({ kind: 'puzzleSolved', moves: 5 }));
  });

  test('a longer solution can be compared with a shortest one', async () => {
    resetServicesWithPuzzle({ ...fixturePuzzle, rounds: fixturePuzzle.rounds.slice(1) });
    await predictAndStart();
    await press(/^Customer pays 20/);
    await press(ARRIVE_MOVE);
    await press(/^Customer’s request times out/);
    await press(/^Shop’s answer .* reaches Customer/);
    await press(/\(try 2\) reaches Shop/);
    expect(await screen.findByText('You took 5 moves; the minimum is 4.')).toBeTruthy();
    await expandProof();
    expect((await screen.findByRole('button', { name: 'Your solution' })).getAttribute('aria-pressed')).toBe('true');
    await press('Shortest solution');
    await waitFor(() => expect(getButton('Shortest solution').getAttribute('aria-pressed')).toBe('true'));
  });

  test('the log contains the prediction, the attempt and the solution, with the help that the player used', async () => {
    await predictAndStart();
    await press('Hint');
    await press('Give me a nudge');
    await press('Close');
    await solveFirstRound();
    await waitFor(async () => expect((await readLastEvent())?.kind).toBe('puzzleSolved'));
    expect(await readEvents()).toMatchObject([
      { kind: 'puzzlePredicted', round: 'silence', choice: 'yes', isRight: true, confidence: 'guess' },
      { kind: 'puzzleAttempted', round: 'silence', rung: 'alone', path: [0] },
      {
        kind: 'puzzleSolved',
        rung: 'alone',
        moves: 3,
        by: 'moves',
        hints: 1,
        isClean: false,
        cards: ['water-is-between'],
      },
    ]);
  });

  test('after a wrong prediction, its card comes back tomorrow', async () => {
    await predictAndStart('It cannot');
    await waitFor(async () => {
      const row = await unwrapValue(services.progress.row('card', 'water-is-between'));
      expect(row).toMatchObject({ firstOfDay: [false], reps: 1 });
    });
  });
});

describe('a link to a position', () => {
  /** Returns a link to the position after two moves in the first round. */
  async function buildLinkFragment(): Promise<string> {
    const [round] = fixturePuzzle.rounds;
    const game = round && (await loadGame(round.system));
    if (!round || !game?.ok) throw new Error('the fixture has a game');
    const { system } = game.value;
    const sharedRun = createSharedRun(
      system,
      { puzzle: 'silent-shop', round: 'silence' },
      replayAll(system, [0, 0]).replay,
    );
    return encodeSharedRun(sharedRun);
  }

  test('opens that position, which counts as help, and is then removed from the URL', async () => {
    history.replaceState(null, '', `/puzzles/silent-shop/#${await buildLinkFragment()}`);
    await renderPuzzle();
    expect(await screen.findByText('2 moves')).toBeTruthy();
    expect(getGoalText()).toContain('✓ charged 1 time');
    expect(location.hash).toBe('');
    await press(/^Customer’s request times out/);
    await waitFor(async () => expect(await readLastEvent()).toMatchObject({ kind: 'puzzleSolved', hints: 1 }));
  });

  test('keeps its position when the current round is chosen in the story, and after a reload', async () => {
    history.replaceState(null, '', `/puzzles/silent-shop/#${await buildLinkFragment()}`);
    await renderPuzzle();
    await press(/^Round 1/);
    expect(screen.getByText('2 moves')).toBeTruthy();
    await reloadPuzzle();
    await screen.findByText('2 moves');
    await press('Undo');
    await reloadPuzzle();
    await screen.findByText('1 move');
  });

  test('leaves a way back to the player’s own unfinished attempt', async () => {
    const attemptFields = { puzzle: 'silent-shop', round: 'silence', rung: 'alone', hints: 0, wrongClaims: 0 } as const;
    await appendTestEvents(services, { kind: 'puzzleAttempted', ...attemptFields, path: [0, 1] });
    const model = createPuzzleModel(services, fixturePuzzle);
    await model.load(await buildLinkFragment());
    expect(model.state.value.attempt?.play).toMatchObject({ path: [0, 0], otherPaths: [[0, 1]] });
  });

  test('that’s opened in mid-play keeps the moves that hadn’t been saved yet', async () => {
    const model = createPuzzleModel(services, fixturePuzzle);
    await model.load('');
    for (const index of [0, 1]) model.apply({ kind: 'move', index });
    await model.load(await buildLinkFragment());
    expect(model.state.value.attempt?.play).toMatchObject({ path: [0, 0], otherPaths: [[0, 1]] });
  });

  test('that’s valid clears the error about an earlier link', async () => {
    const model = createPuzzleModel(services, fixturePuzzle);
    await model.load('gibberish');
    await model.load(await buildLinkFragment());
    expect(model.state.value.linkError).toBeNull();
  });

  test('that’s copied at the end leads to the start of the round, which doesn’t count as help', async () => {
    await predictAndStart();
    await solveFirstRound();
    await expandProof();
    await press('Copy a link to this round');
    const link = await screen.findByText(/#silent-shop\.silence\.\.[0-9a-f]{8}$/);
    cleanup();
    history.replaceState(null, '', `/puzzles/silent-shop/#${link.textContent?.split('#')[1]}`);
    await renderPuzzle();
    expect(await screen.findByText('0 moves')).toBeTruthy();
    expect(screen.getByRole('note').textContent).toMatch(/already solved.*You are the network\.$/);
    await solveFirstRound();
    await waitFor(async () => expect(await readLastEvent()).toMatchObject({ kind: 'puzzleSolved', hints: 0 }));
  });

  // A link's fragment is `puzzle.round.moves.digest`. The first two links are well formed, but don't match the puzzle.
  test.each([
    ['silent-shop.silence.0-0.00000000', /^This puzzle has changed/],
    ['silent-shop.silence.0-9.12345678', /^This puzzle has changed/],
    ['silent-shop.nowhere.0.12345678', /^This link is invalid or incomplete/],
    ['gibberish', /^This link is invalid or incomplete/],
  ])(
    'that’s outdated or invalid shows an error, and the puzzle starts from the beginning: %s',
    async (hash, errorPattern) => {
      history.replaceState(null, '', `/puzzles/silent-shop/#${hash}`);
      await renderPuzzle();
      expect(await screen.findByText(errorPattern)).toBeTruthy();
      expect(await screen.findByText('Can it be done?')).toBeTruthy();
    },
  );

  test('is copied and shown', async () => {
    const writeText = vi.fn(() => Promise.resolve());
    Object.defineProperty(navigator, 'clipboard', { configurable: true, value: { writeText } });
    await predictAndStart();
    await press(/^Customer pays 20/);
    await press('More');
    await press('Copy a link to this position');
    const link = await screen.findByText(/\/puzzles\/silent-shop\/#silent-shop\.silence\.0\.[0-9a-f]{8}$/);
    expect(writeText).toHaveBeenCalledWith(link.textContent);
  });
});

test('a round that was chosen in the story is still open after a reload', async () => {
  await renderPuzzle();
  await openRound(2);
  await reloadPuzzle();
  await screen.findByText(/^2 of/, { selector: 'small' });
});

test('the last required round says that the puzzle is solved, and only offers the optional one', async () => {
  const [firstRound, secondRound] = fixturePuzzle.rounds as [ProvenRound, ProvenRound];
  resetServicesWithPuzzle({ ...fixturePuzzle, rounds: [firstRound, { ...secondRound, isOptional: true }] });
  await renderPuzzle();
  await solveFirstRound();
  await screen.findByText('Puzzle solved.');
  // The learner hasn't read anything, so the day's next task is the first section.
  await waitFor(() =>
    expect(document.querySelector('[data-primary]')?.getAttribute('href')).toMatch(/^\/(learn|review)\//),
  );
  await press('Play another round');
  await screen.findByText('Optional', { selector: 'small' });
});

test('the round counter ends at the round that solves the puzzle', async () => {
  const rounds = fixturePuzzle.rounds.map((round, index) =>
    index === 2 ? { ...round, isOptional: true as const } : round,
  );
  resetServicesWithPuzzle({ ...fixturePuzzle, rounds });
  await renderPuzzle();
  await screen.findByText('1 of 2');
});

test('a player who solves the last round first is led to the required round that they skipped', async () => {
  resetServicesWithPuzzle({ ...fixturePuzzle, rounds: fixturePuzzle.rounds.slice(0, 2).toReversed() });
  await renderPuzzle();
  await openRound(2);
  await solveFirstRound();
  await screen.findByRole('heading', { name: 'Solved' });
  expect(screen.queryByText('Puzzle solved.')).toBeNull();
  await press('Next round');
  await screen.findByText('1 of 2');
});

test('a solved puzzle says so when it’s opened again', async () => {
  resetServicesWithPuzzle({ ...fixturePuzzle, rounds: fixturePuzzle.rounds.slice(0, 1) });
  await predictAndStart();
  await solveFirstRound();
  await waitFor(async () => expect(await readLastEvent()).toMatchObject({ kind: 'puzzleSolved' }));
  await reloadPuzzle();
  await screen.findByText(/^You’ve already solved this puzzle/, { selector: '[data-situation] p' });
});

test('the story of a later round states only the rules of that round', async () => {
  const rounds = fixturePuzzle.rounds.map((round, index) => (index === 0 ? { ...round, rules: 'One try.' } : round));
  resetServicesWithPuzzle({ ...fixturePuzzle, rounds });
  await predictAndStart();
  await press('Story');
  expect((await findDialog('The silent shop')).textContent).toContain('One try.');
  await press(/^Round 2/);
  await press('Story');
  const { textContent } = await findDialog('The silent shop');
  expect(textContent).toContain('Now no try carries a key.');
  expect(textContent).not.toContain('One try.');
});

test('the first round opens with the puzzle’s intro', async () => {
  resetServicesWithPuzzle({ ...fixturePuzzle, intro: 'Be slow.' });
  await renderPuzzle();
  expect((await screen.findByRole('note')).textContent).toBe('Be slow.');
});

test('an impossible round ends with its near miss, and marks the obstacle', async () => {
  const withKeyRound = fixturePuzzle.rounds[2]!;
  const nearMiss = [PAY_MOVE, 'Customer’s request to pay 20 (try 1) reaches Shop'];
  resetServicesWithPuzzle({
    ...fixturePuzzle,
    rounds: [{ ...withKeyRound, nearMiss, evidence: ['pay 20'] }],
  });
  await renderPuzzle();
  await claimImpossible();
  expect(await screen.findByText(/diagram shows the example attempt\.$/)).toBeTruthy();
  expect(screen.getByText(/reaches Shop;.*saved keys k1 \(this decides the outcome\)/)).toBeTruthy();
});

describe('the repair round', () => {
  const [, twiceRound, withKeyRound] = fixturePuzzle.rounds as [ProvenRound, ProvenRound, ProvenRound];
  // A choice's `truth` is the solver's result for the harm, and `goodTruth` its result for the good outcome. Here
  // they're borrowed from `twiceRound` (possible) and `withKeyRound` (impossible). A fix works if only the good outcome
  // is possible.
  const repair: Repair = {
    problem: 'A customer was charged twice.',
    system: withKeyRound.system,
    harm: { text: 'the shop charges twice', when: twiceRound.goal },
    good: { text: 'the shop charges once', when: { atLeast: 1, of: 'charges' } },
    choices: [
      {
        id: 'hope',
        text: 'Hope.',
        system: { broken: 'noIdempotencyKey' },
        explanation: 'No.',
        truth: twiceRound.truth,
      },
      {
        id: 'close',
        text: 'Close the shop.',
        system: { moves: ['request'] },
        explanation: 'Nobody pays.',
        truth: withKeyRound.truth,
        goodTruth: withKeyRound.truth,
      },
      {
        id: 'key',
        text: 'Use a key.',
        system: {},
        explanation: 'Yes.',
        price: 'Keys take room.',
        truth: withKeyRound.truth,
        goodTruth: { kind: 'possible', par: 2, path: [0, 0], states: 3 },
      },
    ],
  };
  const testFix = async (choice: string) => {
    await chooseRadio(choice);
    await press('Test my fix');
  };
  const waitForHeadingFocus = (name: string) =>
    waitFor(() => expect(document.activeElement).toBe(screen.getByRole('heading', { name })));

  test('opens once the other rounds are solved, and is solved by a fix that works', async () => {
    resetServicesWithPuzzle({ ...fixturePuzzle, repair });
    const solvedFields = {
      kind: 'puzzleSolved',
      puzzle: 'silent-shop',
      rung: 'alone',
      hints: 0,
      wrongClaims: 0,
    } as const;
    await services.progress.append(
      fixturePuzzle.rounds.map(({ id }) => ({
        ...solvedFields,
        round: id,
        moves: 1,
        by: 'moves',
        isClean: true,
        cards: [],
      })),
      services.clock.now(),
    );
    await renderPuzzle();
    await testFix('Hope.');
    await waitForHeadingFocus('The solver breaks it in 4 moves');
    for (let step = 0; step < 4; step++) await press('Next step');
    expect(screen.getByText('Move 4 of 4:').parentElement?.textContent).toMatch(
      /The shop charges 20 again for try 2, because/,
    );
    expect(screen.getByText(/^This can still happen/).textContent).toContain('the shop charges twice');
    await press('Try another fix');
    // The failed fix still counts after a reload.
    await reloadPuzzle();
    expect(await screen.findByText('It broke.')).toBeTruthy();
    await testFix('Close the shop.');
    await waitForHeadingFocus('Safe, but too restrictive');
    // Only the three solved rounds are in the log, so the two failed fixes haven't added any events.
    expect(await readEvents()).toHaveLength(3);
    await press('Try another fix');
    await testFix('Use a key.');
    await waitForHeadingFocus('This fix works');
    expect(screen.getByText('Keys take room.')).toBeTruthy();
    expect(screen.getByText('Search limits: 2 nodes, 1 request.')).toBeTruthy();
    await waitFor(async () =>
      expect(await readLastEvent()).toMatchObject({ round: 'repair', wrongClaims: 2, isClean: false }),
    );
    expect(screen.getByText('Puzzle solved.')).toBeTruthy();
  });

  test('can be built from switches within a budget, and says whether a cheaper fix works', async () => {
    const buildSwitch = (id: string, cost: number) => ({
      id,
      text: `Use ${id}.`,
      cost,
      price: `${id} is dear.`,
      system: {},
    });
    const passingProof = { truth: withKeyRound.truth, goodTruth: twiceRound.truth };
    const kit = {
      budget: 3,
      switches: [buildSwitch('keys', 2), buildSwitch('luck', 1), buildSwitch('magic', 3)],
      explanations: [{ on: ['keys'], verdict: 'holds' as const, text: 'Keys work.' }],
      proofs: { keys: passingProof, 'keys+luck': passingProof },
    };
    resetServicesWithPuzzle({ ...fixturePuzzle, repair: { ...repair, choices: undefined, kit } });
    await predictAndStart();
    await press('Story');
    await press('Fix');
    const toggleSwitch = async (name: RegExp) => fireEvent.click(await screen.findByRole('switch', { name }));
    // Together, the three switches cost 2 + 1 + 3 = 6.
    for (const name of [/keys/, /luck/, /magic/]) await toggleSwitch(name);
    await waitFor(() => expect(getAnnouncement()).toBe('3 over your budget of 3.'));
    expect(getButton('Test my fix').getAttribute('aria-disabled')).toBe('true');
    await reloadPuzzle();
    await toggleSwitch(/magic/);
    await press('Test my fix');
    expect(await screen.findByText(/^It costs 3, but a cheaper fix also works/)).toBeTruthy();
    expect(screen.getByText('luck is dear.')).toBeTruthy();
    await press('Find a cheaper fix');
    await toggleSwitch(/luck/);
    await press('Test my fix');
    expect(await screen.findByText(/^It costs 2, and nothing cheaper works/)).toBeTruthy();
    expect(getButton('Change your fix')).toBeTruthy();
    await waitFor(async () => expect(await readLastEvent()).toMatchObject({ kind: 'puzzleSolved', round: 'repair' }));
  });
});

describe('a player who has read the puzzle’s section', () => {
  const { module, section } = fixturePuzzle;
  const sectionReadEvent = { kind: 'sectionRead', module, section } as const;
  /** With five minutes a day, the section is all that the day asks for. */
  const markSectionRead = () =>
    appendTestEvents(services, { kind: 'settingChanged', name: 'minutesPerDay', value: 5 }, sectionReadEvent);
  const findLinkPath = async (name: RegExp) => (await screen.findByRole('link', { name })).getAttribute('href');
  const [firstRound, secondRound] = fixturePuzzle.rounds as [ProvenRound, ProvenRound];

  test('can continue the course after any round, or return to the wrap-up that they came from', async () => {
    await markSectionRead();
    history.replaceState(null, '', '?from=lesson');
    await predictAndStart();
    await solveFirstRound();
    expect(await findLinkPath(/^Continue the course/)).toBe(`/check/${module}/`);
    expect(await findLinkPath(/Section/)).toBe(`/learn/${module}/${section}/#summary`);
    expect(getButton('Next round')).toBeTruthy();
  });

  test('is asked for their minutes after their first section, as on its wrap-up', async () => {
    await appendTestEvents(services, sectionReadEvent);
    history.replaceState(null, '', '?from=lesson');
    await predictAndStart();
    await solveFirstRound();
    expect(await findLinkPath(/Plan your days/)).toBe('/minutes/');
  });

  test('is led past a check that they have failed, as on Today', async () => {
    const content = contentWithPuzzle();
    const track = await content.track();
    const [firstModule] = track.modules as [ModuleSummary];
    const secondModule = { ...firstModule, id: '9.2', sections: [{ ...firstModule.sections[0]!, id: 'later' }] };
    services = fakeServices({ ...content, track: async () => ({ ...track, modules: [firstModule, secondModule] }) });
    await markSectionRead();
    await appendTestEvents(services, {
      kind: 'checkFinished',
      attempt: 'one',
      module,
      right: 6,
      of: 10,
      passed: false,
    });
    history.replaceState(null, '', '?from=lesson');
    await predictAndStart();
    await solveFirstRound();
    expect(await findLinkPath(/^Continue the course/)).toBe('/learn/9.2/later/');
  });

  test('ends the day with the main button if they came from the lesson, and can still continue', async () => {
    resetServicesWithPuzzle({ ...fixturePuzzle, rounds: [firstRound] });
    await markSectionRead();
    history.replaceState(null, '', '?from=lesson');
    await predictAndStart();
    await solveFirstRound();
    expect(await findLinkPath(/^Take check/)).toBe(`/check/${module}/`);
    expect(document.querySelector('[data-primary]')?.textContent).toBe('Done for today');
  });

  test('is led on through the day’s tasks, not to more puzzles, if they came from Today', async () => {
    resetServicesWithPuzzle({ ...fixturePuzzle, rounds: [firstRound] });
    await markSectionRead();
    history.replaceState(null, '', '?from=today');
    await predictAndStart();
    await solveFirstRound();
    expect(await findLinkPath(/^Done$/)).toBe('/');
    expect(document.querySelector('[data-primary]')?.textContent).toBe('Done');
  });

  test('is told by a secondary button after the last round that the day is done', async () => {
    resetServicesWithPuzzle({ ...fixturePuzzle, rounds: [firstRound] });
    await markSectionRead();
    await predictAndStart();
    await solveFirstRound();
    expect([await findLinkPath(/^Done for today/), await findLinkPath(/^All puzzles/)]).toEqual(['/', '/puzzles/']);
  });

  test('skips the round that the lesson covered, unlike other players', async () => {
    const loadOpeningRoundId = async () => {
      const model = createPuzzleModel(services, {
        ...fixturePuzzle,
        rounds: [{ ...firstRound, isInLesson: true }, secondRound],
      });
      await model.load('');
      return model.state.value.round.id;
    };
    expect(await loadOpeningRoundId()).toBe(firstRound.id);
    await markSectionRead();
    expect(await loadOpeningRoundId()).toBe(secondRound.id);
  });

  test('is told why the puzzle starts at round 2, and reads the story that round 1 would have told', async () => {
    resetServicesWithPuzzle({ ...fixturePuzzle, rounds: [{ ...firstRound, isInLesson: true }, secondRound] });
    await markSectionRead();
    await renderPuzzle();
    await screen.findByText('2 of 2');
    expect(screen.getByRole('note').textContent).toMatch(/covered round 1.*You are the network.*no try carries a key/);
    // A laptop then needs that space for the moves.
    await press('Start');
    expect(screen.getByRole('note').textContent).toBe('Now no try carries a key.');
  });

  test('but hasn’t come from its wrap-up is only led to puzzles whose sections they’ve read', async () => {
    await markSectionRead();
    const model = createPuzzleModel(services, fixturePuzzle);
    await model.load('');
    const unreadPuzzle = { ...fixturePuzzle, id: 'unread', section: 'later' };
    const taughtPuzzle = { ...fixturePuzzle, id: 'taught' };
    expect(getActionAfterPuzzle(model, null, [fixturePuzzle, unreadPuzzle, taughtPuzzle], '').href).toBe(
      '/puzzles/taught/',
    );
    expect(getActionAfterPuzzle(model, null, [fixturePuzzle, unreadPuzzle], '').href).toBe('/puzzles/');
  });
});

test('a round’s own first step replaces the general hint until the first move', async () => {
  const firstStep = 'Start by paying.';
  resetServicesWithPuzzle({ ...fixturePuzzle, rounds: [{ ...fixturePuzzle.rounds[0]!, firstStep }] });
  await renderPuzzle();
  await screen.findByText(`${firstStep} Some goals are impossible.`);
  await press(/^Customer pays 20/);
  await waitFor(() => expect(screen.queryByText(/^Start by paying/)).toBeNull());
});

test('Retry reads the log again if that had failed', async () => {
  await predictAndStart();
  await solveFirstRound();
  await waitFor(async () => expect((await readLastEvent())?.kind).toBe('puzzleSolved'));
  const fault = { on: true };
  const rows: typeof services.progress.rows = async (kind) =>
    fault.on ? { ok: false, error: { kind: 'lost' } } : services.progress.rows(kind);
  const model = createPuzzleModel({ ...services, progress: { ...services.progress, rows } }, fixturePuzzle);
  await model.load('');
  await model.retry();
  expect(model.state.value.error).toEqual({ kind: 'lost' });
  fault.on = false;
  await model.retry();
  expect(model.state.value.error).toBeNull();
  expect(model.isSolved(fixturePuzzle.rounds[0]!)).toBe(true);
});

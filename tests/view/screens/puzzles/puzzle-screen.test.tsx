// @vitest-environment happy-dom
import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, describe, expect, test, vi } from 'vitest';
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

let services: FakeServices;
const openWith = (puzzle: ProvenPuzzle) => {
  services = fakeServices(contentWithPuzzle(puzzle));
};
beforeEach(() => {
  history.replaceState(null, '', '/puzzles/silent-shop/');
  localStorage.clear();
  openWith(fixturePuzzle);
});

const show = () => renderScreen(puzzleScreen, { puzzle: 'silent-shop' }, services);
const button = (name: string | RegExp) => screen.getByRole('button', { name });
const choose = async (name: string) => fireEvent.click(await screen.findByRole('radio', { name }));
const events = async () => unwrapValue(services.progress.events());
const lastEvent = async () => (await events()).at(-1);
const moves = () => within(screen.getByRole('group', { name: 'Possible moves' })).queryAllByRole('button');
const key = (name: string, target: Element | null = document.body) =>
  fireEvent.keyDown(target ?? document.body, { key: name });
const spoken = () => screen.getByRole('status').textContent;
const goal = () => screen.getByRole('region', { name: 'Goal' }).textContent;
const dialog = (name: string) => screen.findByRole('dialog', { name });

const pay = 'Customer pays 20';
const arrive = /^Customer’s request to pay 20 \(try 1\) reaches Shop/;

/** Makes a prediction, and begins to play. */
async function play(option = 'It can') {
  await show();
  await press(/^Guess first/);
  await press(option);
  await screen.findByRole('button', { name: /^Customer pays 20/ });
}
/** Plays the shortest solution of the first round. */
async function solve() {
  await press(/^Customer pays 20/);
  await press(arrive);
  await press(/^Customer’s request times out/);
}
/** Makes two moves that the stored solution makes in another order, so that only a search knows how to go on. */
async function leaveTheWay() {
  await press(/^Customer pays 20/);
  await press(/^Customer’s request times out/);
}
async function openRound(index: number) {
  await press('Story');
  await press(new RegExp(`^Round ${index}`));
  await screen.findByRole('button', { name: /^Guess first/ });
}
/** Tries five different moves, which solves neither the second nor the third round. */
async function tryHard() {
  await press(/^Customer pays 20/);
  await press(arrive);
  await press(/^Shop’s answer .* reaches Customer/);
  await press('Undo');
  await press('Undo');
  await press(/^Customer’s request times out/);
  await press(/\(try 1\) reaches Shop/);
}
/** Says for which reason the round is impossible. */
async function claim(reason: string) {
  await press('Impossible');
  await choose(reason);
  await press('It’s impossible');
}
/** Opens what is folded below the lesson. */
async function unfold() {
  const fold = (await screen.findByText('Replay and proof')).closest('details')!;
  fold.open = true;
  fireEvent(fold, new Event('toggle'));
}
/** Opens a later round, and tries it. */
async function playRound(index: number) {
  await play();
  await openRound(index);
  await tryHard();
}

test('a puzzle that does not exist has no page', async () => {
  expect(await puzzleScreen.load({ puzzle: 'nowhere' }, services.content)).toBeUndefined();
});

describe('before the first move', () => {
  test('the learner reads the story and can play at once, which ends the offer of a guess', async () => {
    await show();
    expect(await screen.findByText('Can it be done?')).toBeTruthy();
    expect(screen.getByText(/^You are the/).textContent).toBe('You are the network.');
    expect(screen.getByText(/^Shop is up/)).toBeTruthy();
    expect(moves()).toHaveLength(1);
    await press(/^Customer pays 20/);
    await waitFor(() => expect(screen.queryByRole('button', { name: /^Guess first/ })).toBeNull());
  });

  test('screen readers hear the situation and the goal, and only the situation once the goal has the focus', async () => {
    await show();
    const [first, second] = fixturePuzzle.rounds as [ProvenRound, ProvenRound];
    await waitFor(() => expect(spoken()).toMatch(/^You are the network\./));
    expect(spoken()).toContain(`Goal: ${markupToPlainText(first.ask)} Some goals are impossible.`);
    await openRound(2);
    await waitFor(() => expect(spoken()).toBe(`${markupToPlainText(second.change!)} Some goals are impossible.`));
    expect(document.activeElement?.textContent).toBe(markupToPlainText(second.ask));
  });

  test('an older course’s long question is shown in full, on its line and in the dialog', async () => {
    const [silence] = fixturePuzzle.rounds as [ProvenRound];
    const prompt = 'The shop takes the money, and its answer is slow to arrive. What does the customer know by then?';
    openWith({ ...fixturePuzzle, rounds: [{ ...silence, prediction: { ...silence.prediction, prompt } }] });
    await show();
    await press(`Guess first ${prompt}`);
    expect(within(await dialog('Your guess')).getByText(prompt)).toBeTruthy();
  });

  test('a prediction is not required, and then none is kept', async () => {
    await show();
    await solve();
    await screen.findByRole('heading', { name: 'Solved' });
    await waitFor(async () => expect((await events()).map(({ kind }) => kind)).toContain('puzzleSolved'));
    expect((await events()).map(({ kind }) => kind)).not.toContain('puzzlePredicted');
    expect(screen.queryByText('Your guess:')).toBeNull();
  });

  test('if a button disappears when it is pressed, the focus moves to the goal', async () => {
    await show();
    await press(/^Guess first/);
    button('It can').focus();
    await press('It can');
    await waitFor(() =>
      expect(document.activeElement).toBe(screen.getByRole('region', { name: 'Goal' }).querySelector('p')),
    );
  });
});

describe('while playing', () => {
  test('a move ticks the parts of the goal that it reaches and is announced, and the focus stays where it is', async () => {
    await play();
    expect(goal()).toBe('Charge the customer and leave it in the dark.○ charged 0 times○ knows nothing');
    const focus = () => document.activeElement;
    await waitFor(() => expect(focus()?.tagName).toBe('P'));
    const [first] = moves();
    first?.focus();
    await press(/^Customer pays 20/);
    await waitFor(() =>
      expect(spoken()).toBe(`The customer pays 20. Now selected: Customer’s request to pay 20 (try 1) reaches Shop.`),
    );
    expect([focus(), moves()[0]]).toEqual([first, first]);
    await press(arrive);
    await waitFor(() => expect(goal()).toContain('✓ charged 1 time, reached○ knows nothing'));
    expect(document.activeElement).toBe(moves()[0]);
    await waitFor(() =>
      expect(spoken()).toMatch(
        /new to it\. Reached: charged 1 time\. Now selected: Shop’s answer .* reaches Customer\.$/,
      ),
    );
    expect(screen.getByText('2 moves')).toBeTruthy();
  });

  test('digits make moves, U takes one back, and H opens the hints', async () => {
    await play();
    key('1');
    await screen.findByText('1 move');
    key('1');
    await screen.findByText('2 moves');
    key('u');
    await screen.findByText('1 move');
    expect(spoken()).toBe('Back at 1 move.');
    await press('Undo');
    await screen.findByText('0 moves');
    expect(button('Undo').getAttribute('aria-disabled')).toBe('true');
    key('h');
    expect(await dialog('Hints')).toBeTruthy();
  });

  test('if the player takes another way, the old one is kept, and they can also start again', async () => {
    await play();
    await press(/^Customer pays 20/);
    await press(arrive);
    await press('Undo');
    await press(/^Customer’s request times out/);
    await press('More');
    const happened = within(await dialog('More'));
    expect(happened.getByText('Other attempts (1)')).toBeTruthy();
    await press('Branches after move 1: 2 moves');
    await waitFor(() => expect(goal()).toContain('✓ charged 1 time'));
    await press('More');
    await press('Start again');
    await screen.findByText('0 moves');
    await press(/^Customer pays 20/);
    await press(/^Hint/);
    await press('Start again');
    await screen.findByText('0 moves');
  });

  test('the player can leave a round and continue it later', async () => {
    await play();
    await press(/^Customer pays 20/);
    await press(arrive);
    cleanup();
    await waitFor(async () => expect(await lastEvent()).toMatchObject({ path: [0, 0] }));
    await show();
    expect(await screen.findByText('2 moves')).toBeTruthy();
    expect(goal()).toContain('✓ charged 1 time');
  });

  test('a position from the time of the practice rounds is not continued, because it may belong to another round', async () => {
    const tried = { puzzle: 'silent-shop', round: 'silence', hints: 0, wrongClaims: 0, path: [0, 0] } as const;
    await services.progress.append([{ kind: 'puzzleAttempted', rung: 'lastMove', ...tried }], services.clock.now());
    await show();
    expect(await screen.findByText('0 moves')).toBeTruthy();
  });

  test('updates wait from a round’s opening until the player leaves', async () => {
    await play();
    await waitFor(() => expect(services.countUpdateHolds()).toBe(1));
    await press(/^Customer pays 20/);
    expect(services.countUpdateHolds()).toBe(1);
    cleanup();
    await waitFor(() => expect(services.countUpdateHolds()).toBe(0));
  });

  test('if nothing more can happen, the player is told where to go on', async () => {
    const [silence, ...others] = fixturePuzzle.rounds;
    if (!silence) throw new Error('the fixture has rounds');
    const system = { ...silence.system, moves: ['request'] };
    openWith({ ...fixturePuzzle, rounds: [{ ...silence, system }, ...others] });
    await play();
    await press(/^Customer pays 20/);
    expect(
      await screen.findByText(/^The customer pays 20\. No moves left\. Undo, get a hint/, {
        ignore: '[role=status]',
      }),
    ).toBeTruthy();
    await waitFor(() => expect(spoken()).toMatch(/^The customer pays 20\. No moves left\. Undo, get a hint/));
    expect(button('Impossible')).toBeTruthy();
  });

  test('if nothing can be saved, the screen says so, and the player can go on', async () => {
    services.breakStorage({ kind: 'denied' });
    await play();
    expect((await screen.findAllByText(/private window/)).length).toBeGreaterThan(0);
    await solve();
    expect(await screen.findByRole('heading', { name: 'Solved' })).toBeTruthy();
  });
});

describe('on the timeline', () => {
  const [silence] = fixturePuzzle.rounds as [ProvenRound];
  const tap = async (words: string | RegExp) =>
    fireEvent.click(await screen.findByText(words, { selector: '[aria-hidden] :is(button, small)' }));

  test('a fault says why it is not possible, and goes under More once it is used up', async () => {
    const system = { ...silence.system, budget: { drops: 1 }, moves: ['request', 'deliver', 'drop'] };
    openWith({ ...fixturePuzzle, rounds: [{ ...silence, system }] });
    await show();
    await tap('Drop a message');
    await screen.findByText(/because nothing is in flight/);
    for (const words of ['Customer pays 20', '1 left', /^✕ pay 20/]) await tap(words);
    await screen.findByText('2 moves');
    expect(screen.queryByText('Drop a message')).toBeNull();
    await press(/^More/);
    expect(await screen.findByText('You can’t drop a message again in this round.')).toBeTruthy();
  });

  test('a message can be tapped where it is drawn', async () => {
    await show();
    await tap('Customer pays 20');
    await screen.findByText('1 move');
    fireEvent.click(document.querySelector('[data-drawn]')!);
    await waitFor(() => expect(goal()).toContain('✓ charged 1 time'));
  });

  test('in a round without a guide, one tap delivers the rest, and one Undo takes all of it back', async () => {
    const twice = fixturePuzzle.rounds[1] as ProvenRound;
    const system = { ...twice.system, moves: ['request', 'deliver'] };
    openWith({ ...fixturePuzzle, rounds: [{ ...twice, system }] });
    await show();
    await tap('Customer pays 20');
    await press('Deliver the rest');
    await screen.findByText('2 moves');
    expect(moves()).toEqual([]);
    await press('Undo');
    expect(await screen.findByRole('button', { name: arrive })).toBeTruthy();
  });

  test('a tap on a forbidden message or action says its rule, and makes no move', async () => {
    const refusals = [
      { moves: ['deliver'], rule: 'The shop is closed.' },
      { moves: ['fire'], rule: 'The customer is patient.' },
    ];
    openWith({
      ...fixturePuzzle,
      rounds: [{ ...silence, system: { ...silence.system, moves: ['request', 'fire at Shop'] }, refusals }],
    });
    await show();
    await tap('Customer pays 20');
    await tap(/^pay 20/);
    await screen.findByText('The shop is closed.');
    await tap('Customer’s request times out');
    await screen.findByText('The customer is patient.');
    expect(screen.getByText('1 move')).toBeTruthy();
  });
});

describe('under Hint', () => {
  const path = () => services.searches.paths.at(-1);
  /** What the dialog says. Screen readers hear it too, so the same words stand in the live region. */
  const says = async (words: string | RegExp) =>
    within(await dialog('Hints')).findByText(words, { ignore: '[role=status]' });

  test('first comes a nudge and then the idea, and neither makes a move', async () => {
    await play();
    await press('Hint');
    await press('Give me a nudge');
    expect(await says('The question must arrive.')).toBeTruthy();
    expect(spoken()).toBe('The question must arrive.');
    expect(screen.queryByText('The customer does not wait for ever.')).toBeNull();
    await press('Explain the approach');
    expect(await says('The customer does not wait for ever.')).toBeTruthy();
    expect(button('You’ve read both hints').getAttribute('aria-disabled')).toBe('true');
    expect(screen.getByText('0 moves')).toBeTruthy();
  });

  test('the player can ask whether the goal is still in reach, from where they are', async () => {
    await play();
    await leaveTheWay();
    await press('Hint');
    await press('Can I still get there?');
    expect(path()?.question).toMatchObject({ made: [0, 1], goal: fixturePuzzle.rounds[0]?.goal });
    path()?.end({ kind: 'open', path: [0] });
    expect(await says('Yes. The shortest solution from here takes 1 more move.')).toBeTruthy();
  });

  test('a round that the first move has spoiled is not called impossible', async () => {
    await play();
    await leaveTheWay();
    await press('Hint');
    await press('Can I still get there?');
    path()?.end({ kind: 'lost', openUntil: 0 });
    expect(await says('Not from here. The goal became unreachable at move 1: Customer pays 20.')).toBeTruthy();
    await press('Go back to before move 1');
    expect(await screen.findByText('0 moves')).toBeTruthy();
  });

  test('one move can be shown, and the player makes it', async () => {
    await play();
    await leaveTheWay();
    await press('Hint');
    await press('Show me one move');
    path()?.end({ kind: 'open', path: [0] });
    await waitFor(() => expect(spoken()).toMatch(/^A good next move: Customer’s request to pay 20 \(try 1\) reaches/));
    expect(screen.getByText(/^A good next move: Customer’s request/, { ignore: '[role=status]' })).toBeTruthy();
    expect(screen.queryByRole('dialog', { name: 'Hints' })).toBeNull();
    expect(screen.getByText('2 moves')).toBeTruthy();
    const deliver = document.querySelector<HTMLElement>('[data-makes="0"]')!;
    expect(deliver.dataset['shown']).toBe('true');
    fireEvent.click(deliver);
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
    await play();
    await leaveTheWay();
    await press('Hint');
    await press(name);
    path()?.end(answer);
    await says(/^(Yes|No|The solver couldn’t check)/);
    await press('Close');
    await press('Undo');
    await press('Undo');
    await solve();
    await waitFor(async () => expect(await lastEvent()).toMatchObject({ kind: 'puzzleSolved', hints }));
    expect(await lastEvent()).toMatchObject({ isClean: hints === 0 });
  });

  test('an impossible round has hints like every other, and says that the goal is out of reach only to those who ask', async () => {
    await play();
    await openRound(3);
    await press('Hint');
    expect(button('Give me a nudge')).toBeTruthy();
    await press('Show me one move');
    expect(await says(/^No move leads to the goal/)).toBeTruthy();
    expect(services.searches.paths).toEqual([]);
    await press('Close');
    await tryHard();
    await claim('The shop knows the key again.');
    expect(await screen.findByRole('heading', { name: 'Correct (with help): it’s impossible' })).toBeTruthy();
    await waitFor(async () =>
      expect(await lastEvent()).toMatchObject({ kind: 'puzzleSolved', hints: 1, isClean: false }),
    );
  });

  test('on the shortest way, the answer is known without a search', async () => {
    await play();
    await press(/^Customer pays 20/);
    await press('Hint');
    await press('Can I still get there?');
    expect(await says('Yes. The shortest solution from here takes 2 more moves.')).toBeTruthy();
    await press('Show me one move');
    expect(await screen.findByText(/^A good next move: /, { ignore: '[role=status]' })).toBeTruthy();
    await press(arrive);
    await waitFor(() => expect(goal()).toContain('✓ charged 1 time'));
    expect(screen.queryByText(/^A good next move: /, { ignore: '[role=status]' })).toBeNull();
    expect(services.searches.paths).toEqual([]);
  });

  test('a search that cannot be loaded says so, and can be tried again', async () => {
    await play();
    await leaveTheWay();
    await press('Hint');
    await press('Can I still get there?');
    path()?.fail(new Error('offline'));
    expect(await says(/^The solver failed/)).toBeTruthy();
    expect(button('Can I still get there?').getAttribute('aria-disabled')).toBeNull();
  });
});

describe('a round of the first release, which has no reasons', () => {
  const hints = ['A nudge.', 'The idea.', 'The first moves.'];
  beforeEach(() =>
    openWith({ ...fixturePuzzle, rounds: fixturePuzzle.rounds.map((round) => ({ ...round, hints, reasons: [] })) }),
  );
  async function claimWithoutReason() {
    await press('Impossible');
    await dialog('Is it impossible?');
    await press('It’s impossible');
  }

  test('is solved by the claim alone if it is impossible', async () => {
    await playRound(3);
    await claimWithoutReason();
    expect(await screen.findByRole('heading', { name: 'Correct: it’s impossible' })).toBeTruthy();
    await waitFor(async () => expect(await lastEvent()).toMatchObject({ kind: 'puzzleSolved', by: 'claim' }));
  });

  test('says that a wrong claim is wrong, and goes on', async () => {
    await play();
    await claimWithoutReason();
    await waitFor(() => expect(spoken()).toBe('It can be done.'));
    await solve();
    await waitFor(async () => expect(await lastEvent()).toMatchObject({ kind: 'puzzleSolved', wrongClaims: 1 }));
  });

  test('gives all its hints', async () => {
    await play();
    await press('Hint', 'Give me a nudge', 'Explain the approach', 'Give me another hint');
    expect(
      within(await dialog('Hints'))
        .getAllByRole('listitem')
        .map((hint) => hint.textContent),
    ).toEqual(hints);
    expect(button('You’ve read every hint').getAttribute('aria-disabled')).toBe('true');
  });
});

describe('whoever says that a round is impossible', () => {
  const [, twice] = fixturePuzzle.rounds;
  const textsOf = (round: ProvenRound | undefined) => round?.reasons?.map(({ text }) => text) ?? [];
  const refutation = async (verdict: string) => (await screen.findByText(verdict)).closest('p')?.textContent;
  const offered = () => screen.getAllByRole('radio').map((radio) => radio.nextElementSibling?.textContent);

  test('and is wrong learns that it can be done only when all reasons have failed, and goes on with the same moves', async () => {
    await playRound(2);
    await claim('The shop remembers the key.');
    expect(await refutation('That reason is wrong.')).toBe('That reason is wrong. The shop has forgotten the key.');
    for (const reason of textsOf(twice).slice(1)) await claim(reason);
    expect(await refutation('None of these reasons applies: it can be done.')).toContain('Both are equally fast.');
    await screen.findByText('3 moves');
    await waitFor(async () => expect(await lastEvent()).toMatchObject({ kind: 'puzzleAttempted', wrongClaims: 4 }));
    await press(/\(try 2\) reaches Shop/);
    expect(
      await screen.findByText(/^You took 4 moves, the fewest possible. It counts as solved with help/),
    ).toBeTruthy();
    await waitFor(async () => expect(await lastEvent()).toMatchObject({ kind: 'puzzleSolved', isClean: false }));
  });

  test('and is right watches how this device repeats the proof', async () => {
    await playRound(3);
    await claim('The shop knows the key again.');
    const heading = await screen.findByRole('heading', { name: 'Correct: it’s impossible' });
    expect(heading.closest('[data-right=true]')).not.toBeNull();
    expect(services.searches.proofs).toEqual([]);
    await unfold();
    expect(screen.getByText(/^The solver tried every move.*21 positions, up to 7 moves from the start/)).toBeTruthy();
    expect(screen.getByText('Search limits: 2 nodes, 1 request.')).toBeTruthy();
    expect(screen.getByText(/never corrupts a message/)).toBeTruthy();
    await screen.findByRole('button', { name: 'Stop' });
    const [proof] = services.searches.proofs;
    proof?.progress({ states: 12, edges: 9, depth: 3 });
    expect(await screen.findByText(/12 positions so far, up to 3 moves from the start/)).toBeTruthy();
    proof?.end({ kind: 'impossible', states: 21, depth: 7, digest: '2c77b311f5792bcb', bounds: ['2 nodes'] });
    const shown = within(screen.getByRole('region', { name: 'Proof' }));
    const verdict = await shown.findByText(/^Your device checked all 21 positions/);
    expect(verdict.textContent).not.toContain('don’t match');
    await waitFor(async () =>
      expect(await lastEvent()).toMatchObject({ kind: 'puzzleSolved', by: 'claim', moves: 0, isClean: true }),
    );
  });

  test.each([2, 3])(
    'and gives a wrong reason in round %i is sent back to the board, with the same words',
    async (index) => {
      await playRound(index);
      await press('Impossible');
      expect(button('It’s impossible').getAttribute('aria-disabled')).toBe('true');
      await choose('The customer never asks twice.');
      await press('It’s impossible');
      expect(await refutation('That reason is wrong.')).toBe('That reason is wrong. The customer asks again.');
      await waitFor(() => expect(spoken()).toBe('That reason is wrong. The customer asks again.'));
      expect(screen.queryByRole('dialog')).toBeNull();
      await press('Undo');
      await waitFor(() => expect(screen.queryByText('That reason is wrong.')).toBeNull());
      await press('Impossible');
      expect(offered()).toEqual(textsOf(fixturePuzzle.rounds[index - 1]));
    },
  );

  test('and finds other positions than those that were written down is told so', async () => {
    await playRound(3);
    await claim('The shop knows the key again.');
    await unfold();
    await screen.findByRole('button', { name: 'Stop' });
    services.searches.proofs[0]?.end({ kind: 'impossible', states: 21, depth: 7, digest: '0', bounds: [] });
    expect(await screen.findByText(/But these positions don’t match the proof above/)).toBeTruthy();
  });

  test('can stop the proof, which then has no result', async () => {
    await playRound(3);
    await claim('The shop knows the key again.');
    await unfold();
    await press('Stop');
    await waitFor(() => expect(spoken()).toMatch(/^You stopped the solver after/));
    expect(screen.queryByText(/^Your device checked all/)).toBeNull();
  });
});

describe('at the end', () => {
  test('the run is shown with its broken fact marked, with the lesson, the verdict on the guess and the folded proof', async () => {
    const [silence, ...others] = fixturePuzzle.rounds as [ProvenRound];
    const ending = { outcome: 'Charged in silence', marks: ['cannot know'], lesson: 'Silence proves nothing.' };
    openWith({ ...fixturePuzzle, rounds: [{ ...silence, ...ending }, ...others] });
    await play('It cannot');
    await solve();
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
    expect(goal()).toContain('Charge the customer twice.');
  });

  test.each([
    [false, '1 move', 'You took 3 moves; the minimum is 2.'],
    [true, '2 moves', 'You took 4 moves; the minimum is 3.'],
  ])('only the player’s own moves are counted, with the opening changed: %s', async (isChanged, count, words) => {
    const twice = fixturePuzzle.rounds[1] as ProvenRound;
    const start = [pay, 'Customer’s request to pay 20 (try 1) reaches Shop'];
    openWith({ ...fixturePuzzle, rounds: [{ ...twice, start }] });
    await show();
    await screen.findByText('0 moves');
    if (isChanged) await press('Undo');
    await press(/^Customer’s request times out/);
    if (isChanged) await press(arrive);
    await screen.findByText(count);
    await press(/^Shop’s answer .* reaches Customer/);
    await press(/\(try 2\) reaches Shop/);
    expect(await screen.findByText(words)).toBeTruthy();
    await waitFor(async () => expect(await lastEvent()).toMatchObject({ kind: 'puzzleSolved', moves: 5 }));
  });

  test('a longer way can be compared with a shortest one', async () => {
    openWith({ ...fixturePuzzle, rounds: fixturePuzzle.rounds.slice(1) });
    await play();
    await press(/^Customer pays 20/);
    await press(arrive);
    await press(/^Customer’s request times out/);
    await press(/^Shop’s answer .* reaches Customer/);
    await press(/\(try 2\) reaches Shop/);
    expect(await screen.findByText('You took 5 moves; the minimum is 4.')).toBeTruthy();
    await unfold();
    expect((await screen.findByRole('button', { name: 'Your solution' })).getAttribute('aria-pressed')).toBe('true');
    await press('Shortest solution');
    await waitFor(() => expect(button('Shortest solution').getAttribute('aria-pressed')).toBe('true'));
  });

  test('the log contains the prediction, the attempt and the solution, with the help that the player used', async () => {
    await play();
    await press('Hint');
    await press('Give me a nudge');
    await press('Close');
    await solve();
    await waitFor(async () => expect((await lastEvent())?.kind).toBe('puzzleSolved'));
    expect(await events()).toMatchObject([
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
    await play('It cannot');
    await waitFor(async () => {
      const row = await unwrapValue(services.progress.row('card', 'water-is-between'));
      expect(row).toMatchObject({ firstOfDay: [false], reps: 1 });
    });
  });
});

describe('a link to a position', () => {
  test('opens it, which counts as help, and is then removed from the address', async () => {
    const [round] = fixturePuzzle.rounds;
    const game = round && (await loadGame(round.system));
    if (!round || !game?.ok) throw new Error('the fixture has a game');
    const { system } = game.value;
    const shared = createSharedRun(
      system,
      { puzzle: 'silent-shop', round: 'silence' },
      replayAll(system, [0, 0]).replay,
    );
    history.replaceState(null, '', `/puzzles/silent-shop/#${encodeSharedRun(shared)}`);
    await show();
    expect(await screen.findByText('2 moves')).toBeTruthy();
    expect(goal()).toContain('✓ charged 1 time');
    expect(location.hash).toBe('');
    await press(/^Customer’s request times out/);
    await waitFor(async () => expect(await lastEvent()).toMatchObject({ kind: 'puzzleSolved', hints: 1 }));
  });

  test('made at the end leads to the start of the round, which does not count as help', async () => {
    await play();
    await solve();
    await unfold();
    await press('Copy a link to this round');
    const link = await screen.findByText(/#silent-shop\.silence\.\.[0-9a-f]{8}$/);
    cleanup();
    history.replaceState(null, '', `/puzzles/silent-shop/#${link.textContent?.split('#')[1]}`);
    await show();
    expect(await screen.findByText('0 moves')).toBeTruthy();
    expect(screen.getByRole('note').textContent).toBe('You are the network.');
    await solve();
    await waitFor(async () => expect(await lastEvent()).toMatchObject({ kind: 'puzzleSolved', hints: 0 }));
  });

  test.each([
    ['silent-shop.silence.0-0.00000000', /^This puzzle has changed since the link was made/],
    ['silent-shop.silence.0-9.12345678', /^This puzzle has changed since the link was made/],
    ['silent-shop.nowhere.0.12345678', /^This link is invalid or incomplete/],
    ['gibberish', /^This link is invalid or incomplete/],
  ])('says what is wrong with it, and the puzzle starts from the beginning: %s', async (hash, words) => {
    history.replaceState(null, '', `/puzzles/silent-shop/#${hash}`);
    await show();
    expect(await screen.findByText(words)).toBeTruthy();
    expect(await screen.findByText('Can it be done?')).toBeTruthy();
  });

  test('is copied and shown', async () => {
    const written = vi.fn(() => Promise.resolve());
    Object.defineProperty(navigator, 'clipboard', { configurable: true, value: { writeText: written } });
    await play();
    await press(/^Customer pays 20/);
    await press('More');
    await press('Copy a link to this position');
    const link = await screen.findByText(/\/puzzles\/silent-shop\/#silent-shop\.silence\.0\.[0-9a-f]{8}$/);
    expect(written).toHaveBeenCalledWith(link.textContent);
  });
});

test('the story of a later round states only the rules of that round', async () => {
  const rounds = fixturePuzzle.rounds.map((round, index) => (index === 0 ? { ...round, rules: 'One try.' } : round));
  openWith({ ...fixturePuzzle, rounds });
  await play();
  await press('Story');
  expect((await dialog('The silent shop')).textContent).toContain('One try.');
  await press(/^Round 2/);
  await press('Story');
  const { textContent } = await dialog('The silent shop');
  expect(textContent).toContain('Now no try carries a key.');
  expect(textContent).not.toContain('One try.');
});

test('the first round opens with the puzzle’s intro', async () => {
  openWith({ ...fixturePuzzle, intro: 'Be slow.' });
  await show();
  expect((await screen.findByRole('note')).textContent).toBe('Be slow.');
});

test('an impossible round ends on its near miss, with what stops it marked', async () => {
  const withKey = fixturePuzzle.rounds[2]!;
  const nearMiss = [pay, 'Customer’s request to pay 20 (try 1) reaches Shop'];
  openWith({ ...fixturePuzzle, rounds: [{ ...withKey, nearMiss, marks: ['saved keys'], evidence: ['pay 20'] }] });
  await show();
  await claim(withKey.reasons!.find(({ why }) => why === undefined)!.text);
  expect(await screen.findByText(/diagram shows the example attempt\.$/)).toBeTruthy();
  expect(screen.getByText(/reaches Shop;.*saved keys k1 \(this decides the outcome\)/)).toBeTruthy();
});

describe('the repair round', () => {
  const [, twice, withKey] = fixturePuzzle.rounds as [ProvenRound, ProvenRound, ProvenRound];
  const repair: Repair = {
    problem: 'A customer was charged twice.',
    system: withKey.system,
    harm: { text: 'the shop charges twice', when: twice.goal },
    good: { text: 'the shop charges once', when: { atLeast: 1, of: 'charges' } },
    choices: [
      { id: 'hope', text: 'Hope.', system: { broken: 'noIdempotencyKey' }, explanation: 'No.', truth: twice.truth },
      {
        id: 'close',
        text: 'Close the shop.',
        system: { moves: ['request'] },
        explanation: 'Nobody pays.',
        truth: withKey.truth,
        goodTruth: withKey.truth,
      },
      {
        id: 'key',
        text: 'Use a key.',
        system: {},
        explanation: 'Yes.',
        price: 'Keys take room.',
        truth: withKey.truth,
        goodTruth: { kind: 'possible', par: 2, path: [0, 0], states: 3 },
      },
    ],
  };
  const attack = async (choice: string) => {
    await choose(choice);
    await press('Test my fix');
  };
  const hasFocus = (name: string) =>
    waitFor(() => expect(document.activeElement).toBe(screen.getByRole('heading', { name })));

  test('opens for whoever has solved the other rounds, and is solved by a repair that holds', async () => {
    openWith({ ...fixturePuzzle, repair });
    const solve = { kind: 'puzzleSolved', puzzle: 'silent-shop', rung: 'alone', hints: 0, wrongClaims: 0 } as const;
    await services.progress.append(
      fixturePuzzle.rounds.map(({ id }) => ({ ...solve, round: id, moves: 1, by: 'moves', isClean: true, cards: [] })),
      services.clock.now(),
    );
    await show();
    await attack('Hope.');
    await hasFocus('The solver breaks it in 4 moves');
    for (let made = 0; made < 4; made++) await press('Next step');
    expect(screen.getByText('Move 4 of 4:').parentElement?.textContent).toMatch(
      /The shop charges 20 again for try 2, because/,
    );
    expect(screen.getByText(/^This can still happen/).textContent).toBe(
      'This can still happen: the shop charges twice.',
    );
    await press('Try another fix');
    expect(await screen.findByText('It broke.')).toBeTruthy();
    await attack('Close the shop.');
    await hasFocus('Safe, but too restrictive');
    expect(await events()).toHaveLength(3);
    await press('Try another fix');
    await attack('Use a key.');
    await hasFocus('This fix works');
    expect(screen.getByText('Keys take room.')).toBeTruthy();
    expect(screen.getByText('Search limits: 2 nodes, 1 request.')).toBeTruthy();
    await waitFor(async () =>
      expect(await lastEvent()).toMatchObject({ round: 'repair', wrongClaims: 2, isClean: false }),
    );
    expect(screen.getByRole('link', { name: 'All puzzles' })).toBeTruthy();
  });

  test('can be built from switches within a budget, and says whether a cheaper one holds', async () => {
    const part = (id: string, cost: number) => ({ id, text: `Use ${id}.`, cost, price: `${id} is dear.`, system: {} });
    const holding = { truth: withKey.truth, goodTruth: twice.truth };
    const kit = {
      budget: 3,
      switches: [part('keys', 2), part('luck', 1), part('magic', 3)],
      explanations: [{ on: ['keys'], verdict: 'holds' as const, text: 'Keys work.' }],
      proofs: { keys: holding, 'keys+luck': holding },
    };
    openWith({ ...fixturePuzzle, repair: { ...repair, choices: undefined, kit } });
    await play();
    await press('Story');
    await press('Fix');
    const flip = async (name: RegExp) => fireEvent.click(await screen.findByRole('switch', { name }));
    for (const name of [/keys/, /luck/, /magic/]) await flip(name);
    await waitFor(() => expect(spoken()).toBe('3 over your budget of 3.'));
    expect(button('Test my fix').getAttribute('aria-disabled')).toBe('true');
    await flip(/magic/);
    await press('Test my fix');
    expect(await screen.findByText(/^It costs 3, but a cheaper fix also works/)).toBeTruthy();
    expect(screen.getByText('luck is dear.')).toBeTruthy();
    await press('Find a cheaper fix');
    await flip(/luck/);
    await press('Test my fix');
    expect(await screen.findByText(/^It costs 2, and nothing cheaper works/)).toBeTruthy();
    expect(button('Change your fix')).toBeTruthy();
    await waitFor(async () => expect(await lastEvent()).toMatchObject({ kind: 'puzzleSolved', round: 'repair' }));
  });
});

describe('whoever has read the puzzle’s section', () => {
  const { module, section } = fixturePuzzle;
  const read = () =>
    unwrapValue(services.progress.append([{ kind: 'sectionRead', module, section }], services.clock.now()));
  const pathOf = async (name: RegExp) => (await screen.findByRole('link', { name })).getAttribute('href');
  const [first, second] = fixturePuzzle.rounds as [ProvenRound, ProvenRound];

  test('can go on with the course after any round, or back to the ending that they came from', async () => {
    await read();
    history.replaceState(null, '', '?from=lesson');
    await play();
    await solve();
    expect(await pathOf(/^Continue the course/)).toBe(`/check/${module}/`);
    expect(await pathOf(/Lesson/)).toBe(`/learn/${module}/${section}/#summary`);
    expect(button('Next round')).toBeTruthy();
  });

  test('is led past a check that they have failed, as on Today', async () => {
    const content = contentWithPuzzle();
    const track = await content.track();
    const [one] = track.modules as [ModuleSummary];
    const two = { ...one, id: '9.2', sections: [{ ...one.sections[0]!, id: 'later' }] };
    services = fakeServices({ ...content, track: async () => ({ ...track, modules: [one, two] }) });
    await read();
    await appendTestEvents(services, {
      kind: 'checkFinished',
      attempt: 'one',
      module,
      right: 6,
      of: 10,
      passed: false,
    });
    history.replaceState(null, '', '?from=lesson');
    await play();
    await solve();
    expect(await pathOf(/^Continue the course/)).toBe('/learn/9.2/later/');
  });

  test('ends the day with the main button if they came from the lesson, and can still go on', async () => {
    openWith({ ...fixturePuzzle, rounds: [first] });
    await read();
    history.replaceState(null, '', '?from=lesson');
    await play();
    await solve();
    expect(await pathOf(/^Take check/)).toBe(`/check/${module}/`);
    expect(document.querySelector('[data-primary]')?.textContent).toBe('Done for today');
  });

  test('is told by a quiet button after the last round that the day is done', async () => {
    openWith({ ...fixturePuzzle, rounds: [first] });
    await read();
    await play();
    await solve();
    expect([await pathOf(/^Done for today/), await pathOf(/^All puzzles/)]).toEqual(['/', '/puzzles/']);
  });

  test('does not begin with the round that the lesson has played, as others do', async () => {
    const opened = async () => {
      const model = createPuzzleModel(services, { ...fixturePuzzle, rounds: [{ ...first, isInLesson: true }, second] });
      await model.load('');
      return model.state.value.round.id;
    };
    expect(await opened()).toBe(first.id);
    await read();
    expect(await opened()).toBe(second.id);
  });

  test('is told why the puzzle starts at round 2, and reads the story that round 1 would have told', async () => {
    openWith({ ...fixturePuzzle, rounds: [{ ...first, isInLesson: true }, second] });
    await read();
    await show();
    await screen.findByText('Round 2 of 2');
    expect(screen.getByRole('note').textContent).toBe(
      'The lesson already covered round 1.You are the network.Now no try carries a key.',
    );
  });

  test('but has not come from its ending is only led to puzzles whose sections are read', async () => {
    await read();
    const model = createPuzzleModel(services, fixturePuzzle);
    await model.load('');
    const unread = { ...fixturePuzzle, id: 'unread', section: 'later' };
    const taught = { ...fixturePuzzle, id: 'taught' };
    expect(getActionAfterPuzzle(model, null, [fixturePuzzle, unread, taught], '').href).toBe('/puzzles/taught/');
    expect(getActionAfterPuzzle(model, null, [fixturePuzzle, unread], '').href).toBe('/puzzles/');
  });
});

test('the board repeats a round’s change until the first move', async () => {
  await show();
  await openRound(2);
  expect(screen.getByText(/^In this round, no keys\./)).toBeTruthy();
  await press(/^Customer pays 20/);
  await waitFor(() => expect(screen.queryByText(/^In this round/)).toBeNull());
});

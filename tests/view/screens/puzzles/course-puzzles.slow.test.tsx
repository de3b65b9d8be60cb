/** Plays the course's own puzzles, for whatever the fixture puzzle is too simple to show. */
import { fireEvent, screen, waitFor, within } from '@testing-library/preact';
import type { Window as HappyWindow } from 'happy-dom';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { puzzleScreen } from '#view/screens/puzzles/puzzle-screen.tsx';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { press } from '#tests/support/press.ts';

const content = createPinnedContent();
const { device } = (window as unknown as HappyWindow).happyDOM.settings;
beforeEach(() => void (device.prefersReducedMotion = 'reduce'));
afterEach(() => void (device.prefersReducedMotion = 'no-preference'));

async function openPuzzle(puzzle: string, round?: RegExp): Promise<void> {
  history.replaceState(null, '', `/puzzles/${puzzle}/`);
  await renderScreen(puzzleScreen, { puzzle }, fakeServices(content));
  await screen.findByRole('button', { name: 'Impossible' });
  if (round) await press('Story', round);
}
const listTexts = (selector: string) => [...document.querySelectorAll(selector)].map(({ textContent }) => textContent);
const expectSomeText = (selector: string, pattern: RegExp) =>
  waitFor(() => expect(listTexts(selector)).toContainEqual(expect.stringMatching(pattern)));
async function toggleSwitches(...names: readonly RegExp[]): Promise<void> {
  for (const name of names) fireEvent.click(await screen.findByRole('switch', { name }));
}

test('a board shows that a term lags, and a button that ends the lag says so', async () => {
  await openPuzzle('two-who-lead');
  await expectSomeText('[data-machine][data-name=C]', /term\s0/);
  await press('Story', /^Round 2/);
  await expectSomeText('[data-kind=action]', /C\shears\sA/);
});

test('a board shows version vectors', async () => {
  await openPuzzle('side-by-side');
  for (const vector of [/\[A1\]/, /\[B1\]/]) await expectSomeText('[data-machine]', vector);
  fireEvent.click(document.querySelector('[data-kind=message][data-makes]')!);
  await expectSomeText('[data-machine="0"]', /\[A1\sB1\]/);
});

test.each([
  ['two-primaries', 1],
  ['across-the-ocean', 0],
])('Story only links to the lab if the lab has the round’s protocol: %s', async (puzzle, linkCount) => {
  await openPuzzle(puzzle);
  await press('Story');
  await screen.findByText(/^Round limits/);
  expect(screen.queryAllByRole('link', { name: 'Open this position in the lab' })).toHaveLength(linkCount);
});

test('a tap on an envelope with two receivers asks which one it’s for', async () => {
  await openPuzzle('one-vote-each');
  await press(/A times out/);
  fireEvent.click(document.querySelector('[data-drawn="2"]')!, { clientX: 1 });
  fireEvent.click(within(await screen.findByRole('dialog')).getByRole('button', { name: /reaches C$/ }));
  await expectSomeText('[data-machine][data-name=C]', /voted for A/);
});

test('after a wrong claim, no button hints at the crash that solves the round', async () => {
  await openPuzzle('one-vote-each', /^Round 2/);
  await screen.findByText(/^2 of/, { selector: 'small' });
  await press('Impossible', 'A voter sticks with its first choice');
  await expectSomeText('[data-verdict] p', /^No, it can be done\. /);
  await press('Keep trying');
  fireEvent.click(document.querySelector('[data-kind=message][data-makes]')!);
  await press(/C times out/);
  await screen.findByText('2 moves');
  expect(listTexts('[data-lane]').join()).not.toContain('Crash');
  expect(screen.getByRole('main').textContent).not.toMatch(/no longer save|kept in memory/);
  await press(/^Crash/);
  fireEvent.click(document.querySelector('[data-lane="1"][data-makes]')!);
  await expectSomeText('[data-machine][data-status=down]', /^B/);
});

test('a wasted message is a dead end on the stage too', async () => {
  await openPuzzle('all-eight');
  await press(/A tells B/, /A tells C/, /B tells C/);
  await expectSomeText('[data-lost]', /C had already heard the news/);
  await press('Try another way');
  expect(await screen.findByText('2 moves')).toBeTruthy();
});

test('a round that has been played until no move is left can still be claimed to be impossible', async () => {
  await openPuzzle('all-eight', /^Round 2/);
  await screen.findByText(/^Round 2|^2 of/, { selector: 'small, small span' });
  await press(/A tells B/, /A tells C/, /B tells D/, 'Impossible');
  fireEvent.click(screen.getByRole('button', { name: 'A sender reaches one peer per round' }));
  const heading = await screen.findByRole('heading', { name: 'Correct: it’s impossible' });
  await waitFor(() => expect(document.activeElement).toBe(heading));
});

test('the winning board of figure 8 shows each log once, so that none looks empty', async () => {
  await openPuzzle('committed-and-gone', /^Round 3/);
  await screen.findByText(/^Round 3|^3 of/, { selector: 'small, small span' });
  for (const name of [/^S1 copies .*S2/, /^S1 declares/, /^S3 wins .*S2/, /^S3 appends/, /^S3 copies .*S2/]) {
    await press(`Show ${name.source.slice(1, 3)}’s moves`);
    fireEvent.click(within(screen.getByRole('group', { name: 'Possible moves' })).getAllByRole('button', { name })[0]!);
  }
  await screen.findByText(/^last committed entry \(term 1\) is only on S1/);
  expect(listTexts('[data-marked=broken]')).not.toEqual([]);
  expect(listTexts('[data-logs] > li')).toHaveLength(3);
});

// `dear` and `cheap` match the switches that make up the obvious, expensive fix and the cheapest one.
test.each([
  { puzzle: 'reading-the-past', dear: [/R = 3/, /W = 3/, /replicas first/], cheap: [/W = 3/, /replicas first/] },
  { puzzle: 'the-stand-in', dear: [/^Reads wait/], cheap: [/^Writes wait/, /^E stands in/] },
  { puzzle: 'acknowledged-and-lost', dear: [/all three/], cheap: [/two of three/, /its own rack/] },
])('the obvious fix for $puzzle works, and leads on to a cheaper one', async ({ puzzle, dear, cheap }) => {
  await openPuzzle(puzzle, /^Fix/);
  await press('Watch it fail without a fix');
  await expectSomeText('[data-timeline] [data-tone=bad] > rect + text', /./);
  await press('Change your fix');
  await toggleSwitches(...dear);
  await press('Test my fix');
  await screen.findByText(/but a cheaper fix also works/);
  await press('Find a cheaper fix');
  await toggleSwitches(...dear, ...cheap);
  await press('Test my fix');
  expect(await screen.findByText(/^It costs 3, and nothing cheaper works/)).toBeTruthy();
});

test('in a Fix round with a second writer, the attack shows the version numbers that the other rounds hide', async () => {
  await openPuzzle('reading-the-past', /^Fix/);
  await toggleSwitches(/W = 3/);
  await press('Test my fix');
  await expectSomeText('[data-timeline] text', /version/);
});

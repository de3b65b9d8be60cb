// @vitest-environment happy-dom
import { cleanup, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { listOwnCardIds } from '#study/planner/collection.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { progressScreen } from '#view/screens/progress/progress-screen.tsx';
import { ContentUnavailable } from '#device/services/content/content-service.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { importCards, numberedCards } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';
import { addTwin, validPuzzle } from '#tests/authoring/fixture.ts';

let services: FakeServices;
beforeEach(() => {
  services = fakeServices();
});

const open = async () => {
  await renderScreen(progressScreen, {}, services);
  await screen.findByRole('link', { name: /^Course record/ });
};
const part = (name: string) => within(screen.getByRole('heading', { name }).closest('details, section') as HTMLElement);
const linkIn = (name: string) =>
  within(screen.getByRole('list', { name: new RegExp(`^${name}`) })).getAllByRole('link')[0]!;
const suggestion = () => screen.getByRole('region', { name: 'What to do next' });
const button = () => within(suggestion()).getByRole('link');
const lead = () => screen.getAllByRole('heading', { level: 2 })[0]?.parentElement?.textContent;

const place = { section: 'two-harbours', module: '9.1' };
const read: EventBody = { kind: 'sectionRead', ...place };
const skipped: EventBody = { kind: 'sectionMarked', ...place, isKnown: true };
const finished = (right: number, attempt = 'a1', passed = right >= 8): EventBody => ({
  ...{ kind: 'checkFinished', attempt, module: '9.1' },
  ...{ right, of: 10, passed },
});

async function answerWrongly(card: string, confidence: 'sure' | 'think', item = card) {
  const outcome = createCardGradedEvent(await unwrapValue(previewGrades(services, card, 1)), 'again', 'review', 0);
  await appendTestEvents(services, {
    ...{ kind: 'checkAnswered', attempt: 'a1', module: '9.1', item, objective: 'cross-in-fog' },
    ...{ response: { kind: 'single', chosen: 'ahead' }, isRight: false, score: 0, confidence, card, major: 1, outcome },
  });
}

test('a new learner sees the whole course ahead, and no empty parts', async () => {
  await open();
  expect(lead()).toMatch(/^The course has 1 section\.About \d+ minutes? and 1 check remain\.$/);
  expect(linkIn('Modules').getAttribute('href')).toBe('/learn/9.1/two-harbours/');
  expect(linkIn('Key concepts').textContent).toBe('Crossing Not started');
  expect(linkIn('Key concepts').getAttribute('href')).toBe('/concepts/crossing/');
  expect(button().getAttribute('href')).toBe('/learn/9.1/two-harbours/');
  expect(button().dataset['primary']).toBe('true');
  expect(screen.queryByText(/^(Worth another look|Your reviews|.* in total)$/)).toBeNull();
});

test.each([
  ['read', [read], 'Check not taken yet'],
  ['skipped', [skipped], 'Check not taken yet 1 skipped Next: the check'],
  ['read before a failed check', [read, finished(6)], 'Check not passed yet: 6 of 10'],
])('a section that was %s counts, starts its concept and leads on to the check', async (_how, events, note) => {
  await appendTestEvents(services, ...events);
  await open();
  expect(lead()).toBe('You’ve completed 1 of 1 section.1 check remains.');
  expect(
    linkIn('Modules')
      .textContent.replace(/^.*?(?=Check)/, '')
      .trim(),
  ).toBe(note);
  expect(linkIn('Modules').getAttribute('href')).toBe('/check/9.1/');
  expect(linkIn('Key concepts').textContent).toBe('Crossing Learning');
});

test('the page says how many puzzles are solved, and its header leads to Settings', async () => {
  services = fakeServices(fixtureContent(({ puzzles }) => void puzzles.push(validPuzzle())));
  await open();
  screen.getByRole('link', { name: /^Puzzles\s1 to solve$/ });
  const { id: puzzle, rounds } = (await services.content.puzzles()).puzzles[0]!;
  const solved = { kind: 'puzzleSolved', rung: 'alone', hints: 0, wrongClaims: 0, moves: 5, by: 'moves' } as const;
  for (const { id: round } of rounds)
    await appendTestEvents(services, { ...solved, puzzle, round, isClean: true, cards: [] });
  await screen.findByRole('link', { name: /^Puzzles\s1 of 1 solved$/ });
  expect(screen.getByRole('link', { name: 'Settings' }).getAttribute('href')).toBe('/you/settings/');
});

test('once the course is passed, its scores stay, and the headline counts the strong concepts', async () => {
  await appendTestEvents(services, finished(9));
  await open();
  expect(linkIn('Modules').textContent).toContain('Check passed: 9 of 10');
  expect(screen.getByRole('link', { name: /^Course record\sfinished$/ }).getAttribute('href')).toBe('/you/record/');
  expect(lead()).toBe('You’ve finished the course.');
  for (const days of [0, 7, 14]) {
    services.advanceTime({ days });
    for (const { id } of (await services.content.deck()).cards) await appendGrade(services, id, 'easy');
  }
  await waitFor(() => expect(lead()).toMatch(/Every concept is strong or very strong\.$/));
  await screen.findByRole('link', { name: /^Crossing\s(\d+) of last \1 recalled\sVery strong$/ });
});

test('after a long break, fading concepts come before a failed check, and a done day mentions the waiting cards', async () => {
  services = fakeServices(fixtureContent(withManyCards(12)));
  const { cards } = await services.content.deck();
  await appendTestEvents(services, read, finished(6));
  for (const { id } of cards) await appendGrade(services, id, 'easy');
  services.advanceTime({ days: 60 });
  await open();
  expect(suggestion().textContent).toMatch(/^1 concept is fading .* Start with 5 cards$/);
  expect(button().getAttribute('href')).toBe('/review/#5');
  expect(linkIn('Key concepts').textContent).toBe('Crossing Fading');
  expect(linkIn('Modules').textContent).toContain('Next: the check');
  for (const { id } of cards.slice(0, 5)) await appendGrade(services, id);
  await appendTestEvents(services, finished(9, 'a2'));
  await waitFor(() => expect(suggestion().textContent).toMatch(/^Done for today 7 more cards are due/));
  expect(within(suggestion()).queryByRole('link')).toBeNull();
  within(suggestion()).getByText(/^1 concept is still fading/);
});

test('a failed check is only offered once the day is done, and follows the next day’s review', async () => {
  await appendTestEvents(services, read, finished(3, 'a0'), finished(6));
  await open();
  expect(suggestion().textContent).toContain('Done for today Up next Try check 9.1 again Last time 6 of 10');
  expect([button().getAttribute('href'), button().dataset['primary']]).toEqual(['/check/9.1/', undefined]);
  cleanup();
  services.advanceTime({ days: 1 });
  await open();
  expect(button().getAttribute('href')).toBe('/review/');
});

test('someone who failed a check before reading is sent to the sections first', async () => {
  await appendTestEvents(services, finished(3));
  await open();
  expect(button().getAttribute('href')).toBe('/learn/9.1/two-harbours/');
});

test('otherwise, the suggestion is the day’s first open task', async () => {
  await appendTestEvents(services, read);
  services.advanceTime({ days: 1 });
  await open();
  expect(button().textContent).toBe('Review 3 cards');
});

test('without the course’s cards, no level is claimed', async () => {
  services = fakeServices({ ...services.content, deck: () => Promise.reject(new ContentUnavailable('cards.json')) });
  await appendTestEvents(services, read);
  await open();
  expect(linkIn('Key concepts').textContent.trim()).toBe('Crossing');
  screen.getByText(/haven’t been downloaded yet/);
});

test.each([
  [[0], 1, 'You started today', '22 November'],
  [[0, 1, 9], 3, 'Since 22 November', '22 and 23 November, and on 2 December'],
  [[0, 1, 34], 5, 'Since 22 November · last 5 weeks shown', '23 November, and on 27 December'],
])(
  'after gaps of %j days, the calendar has %i weeks and says which days were studied',
  async (gaps, weeks, since, dates) => {
    for (const days of gaps) {
      services.advanceTime({ days });
      await appendGrade(services, 'ferry-needs-two');
    }
    await open();
    screen.getByText(new RegExp(`^${gaps.length} days? of study in total$`));
    screen.getByText(since);
    expect(screen.getByRole('img', { name: `You studied on ${dates}` }).querySelectorAll('span')).toHaveLength(
      7 * weeks,
    );
  },
);

test('the released anchor #remembered leads to the concepts’ levels', async () => {
  await open();
  expect(linkIn('Key concepts').closest('#remembered')).not.toBeNull();
});

test('a card that is missed on a second day is worth another look, until it is no longer weak', async () => {
  await appendGrade(services, 'ferry-needs-two', 'again');
  await open();
  expect(screen.queryByText('Worth another look')).toBeNull();
  services.advanceTime({ days: 1 });
  await appendGrade(services, 'ferry-needs-two', 'again');
  await appendGrade(services, 'ferry-needs-two', 'good');
  const look = await screen.findByRole('link', { name: /You missed it on 2 days\.$/ });
  const card = (await services.content.deck()).cards.find(({ id }) => id === 'ferry-needs-two');
  expect(look.getAttribute('href')).toBe(`/learn/9.1/${card?.paragraph.replace('#', '/#')}`);
  for (const _day of [1, 2, 3]) {
    services.advanceTime({ days: 1 });
    await appendGrade(services, 'ferry-needs-two');
  }
  await waitFor(() => expect(screen.queryByText('Worth another look')).toBeNull());
});

test('an answer that was wrong while sure is named at once, stays after another miss, and goes with its card', async () => {
  await answerWrongly('ferry-needs-two', 'sure');
  await answerWrongly('reply-is-lost', 'think');
  await open();
  expect(part('Worth another look').getByRole('link').textContent).toMatch(
    /You missed a related question, even though you were sure\.$/,
  );
  services.advanceTime({ days: 1 });
  await appendGrade(services, 'ferry-needs-two', 'again');
  await screen.findByText('You missed it on 2 days.');
  await appendTestEvents(services, { kind: 'cardSuspended', card: 'ferry-needs-two' });
  await waitFor(() => expect(screen.queryByText('Worth another look')).toBeNull());
});

test('a miss in a check is named after the question that was asked, and leads to its step', async () => {
  const twin = { idea: 'Fog slows a ferry', teaches: 'two-harbours#letter-and-reply' };
  services = fakeServices(fixtureContent((fixture) => void addTwin(fixture, twin)));
  await answerWrongly('ferry-needs-two', 'sure', 'same-in-fog');
  await answerWrongly('ferry-needs-two', 'think');
  await open();
  const look = part('Worth another look').getByRole('link');
  expect(look.textContent).toBe('Fog slows a ferry. You missed a question on this, even though you were sure.');
  expect(look.getAttribute('href')).toBe('/learn/9.1/two-harbours/#letter-and-reply');
});

test('at most three ideas are named, each step once, the sure ones first, and a gap stays empty', async () => {
  const content = fixtureContent();
  const deck = await content.deck();
  const cards = ['a1', 'a2', 'b1', 'c1', 'd1'].map((id) => ({
    ...{ ...deck.cards[0]!, id, prompt: `${id} is {{hidden}}.`, paragraph: `two-harbours#${id.charAt(0)}` },
  }));
  services = fakeServices({ ...content, deck: async () => ({ ...deck, cards }) });
  for (const days of [0, 1]) {
    services.advanceTime({ days });
    for (const { id } of cards.slice(0, -1)) await appendGrade(services, id, 'again');
  }
  await answerWrongly('d1', 'sure');
  await open();
  part('Worth another look').getByText(/^3 of \d questions$/);
  expect(
    part('Worth another look')
      .getAllByRole('link')
      .map(({ textContent }) => textContent),
  ).toEqual([
    'd1 is […]. You missed a related question, even though you were sure.',
    'a1 is […]. You missed it on 2 days.',
    'b1 is […]. You missed it on 2 days.',
  ]);
});

test('a learner with only their own cards sees how many are begun', async () => {
  await importCards(services, numberedCards(4));
  const [card = ''] = listOwnCardIds(await unwrapValue(services.progress.row('ownDeck', 'all')));
  await appendGrade(services, card);
  services.advanceTime({ days: 3 });
  await appendGrade(services, card);
  await open();
  expect(lead()).toMatch(/^You’ve started 1 of your 4 cards\.Each review/);
  expect(screen.queryByRole('list', { name: /^(Modules|Key concepts)/ })).toBeNull();
  screen.getByText('2 days of study in total');
});

test('the reviews say when a card returns, unless it was put away', async () => {
  await appendGrade(services, 'ferry-needs-two');
  await open();
  part('Your reviews').getByText(/^1 (tomorrow|in \d days)$/);
  await appendTestEvents(services, { kind: 'cardSuspended', card: 'ferry-needs-two' });
  await waitFor(() => expect(screen.queryByText(/^Your next review|^1 (tomorrow|in \d days)$/)).toBeNull());
});

test('the next review follows the day’s plan, which leaves a section’s cards for the next day', async () => {
  await appendTestEvents(services, read);
  await open();
  expect(part('Your reviews').getByText('3 tomorrow')).toBeTruthy();
});

test('every number on the page matches an independent count of one short log', async () => {
  services = fakeServices(
    fixtureContent((fixture) => {
      withManyCards(8)(fixture);
      fixture.puzzles.push(validPuzzle());
    }),
  );
  const gradeAll = async (numbers: readonly number[], given: 'good' | 'again') => {
    for (const number of numbers) await appendGrade(services, `watch-${number}`, given);
  };
  // 22 November is outside the chart by the end, and 23 November has only a lesson's answer.
  await appendTestEvents(services, read);
  await gradeAll([1, 2, 3, 4, 5, 6, 7, 8], 'good');
  await open();
  expect(lead()).toBe('You’ve completed 1 of 1 section.1 check remains.');
  screen.getByText('50%');
  cleanup();
  services.advanceTime({ days: 1 });
  await appendTestEvents(services, { kind: 'promptAnswered', prompt: 'two-harbours#one', choice: 'a', isRight: true });
  // 2 December has seven recalls, which earn a week each, and a miss with its retry.
  services.advanceTime({ days: 9 });
  await gradeAll([8], 'again');
  await gradeAll([1, 2, 3, 4, 5, 6, 7, 8], 'good');
  await appendTestEvents(services, finished(9, 'a0'));
  // 22 December has five recalls, which makes 27 days held, and three misses in a retake, which aren't charted.
  services.advanceTime({ days: 20 });
  await gradeAll([1, 2, 3, 4, 5], 'good');
  for (const number of [6, 7, 8]) await answerWrongly(`watch-${number}`, 'think');
  await appendTestEvents(services, finished(7), {
    kind: 'textsWritten',
    of: 'note',
    version: 'one',
    edits: [{ key: 'two-harbours#letter-and-reply', texts: { text: 'Hm.' } }],
  });
  await open();
  expect(lead()).toBe('You’ve finished the course.');
  expect(linkIn('Modules').textContent).toContain('1 of 1 section Check passed: 9 of 10 Latest attempt: 7 of 10');
  expect(linkIn('Key concepts').textContent).toBe('Crossing 5 of last 8 recalled Familiar');
  expect(linkIn('Key concepts').getAttribute('href')).toBe('/concepts/crossing/#your-memory');
  expect(suggestion().textContent).toBe('Done for today Tomorrow: 3 cards.');
  part('Worth another look').getByText('1 question');
  screen.getByText('You missed it on 2 days.');
  screen.getByText('4 days of study in total');
  screen.getByRole('img', { name: 'You studied on 23 November, and on 2 and 22 December' });
  screen.getByRole('link', { name: /^Puzzles\s1 to solve$/ });
  await screen.findByRole('link', { name: /^Your notes and bookmarks\s1$/ });
  for (const text of [
    '3 tomorrow',
    '92 %',
    '12 recalled',
    '1 missed',
    '8',
    '23 November',
    /23 December, with 3 cards in about 1 minute/,
  ]) {
    part('Your reviews').getByText(text);
  }
  expect(
    part('Your reviews')
      .getAllByRole('listitem')
      .map(({ textContent }) => textContent),
  ).toEqual(['Wednesday 2 December: 7 recalled, 1 missed', 'Tuesday 22 December: 5 recalled, 0 missed']);
});

test.each([
  [8, 'Nov'],
  [10, 'Dec'],
])('a first week that spans two months is named after today’s (%d days on)', async (days, month) => {
  services.advanceTime({ days });
  await appendGrade(services, 'ferry-needs-two');
  await open();
  within(screen.getByRole('img', { name: /^You studied/ })).getByText(month);
});

test.each([
  ['?received=1#backup', ['/you/settings/?received=1#backup']],
  ['#about', ['/you/settings/#about']],
  ['#progress', []],
  ['#remembered', []],
])('the old address /you/%s leads to where its part is now', async (address, visited) => {
  history.replaceState(null, '', `/you/${address}`);
  await open();
  expect([...new Set(services.visitedPaths)]).toEqual(visited);
  history.replaceState(null, '', '/');
});

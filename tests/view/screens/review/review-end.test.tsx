import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import type { SettingName, Settings } from '#study/progress/log/settings.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { describeMisses } from '#view/screens/review/describe-misses.ts';
import { reviewScreen } from '#view/screens/review/review-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { generateCardIds, withManyCards } from '#tests/support/many-cards.ts';
import { importCards, incomingCard, numberedCards } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendGrade, appendTestEvents } from '#tests/support/studying.ts';
import { todayScreen } from '#view/screens/today/today-screen.tsx';
import { listOwnCardIds } from '#study/planner/collection.ts';
import { press } from '#tests/support/press.ts';

let services: FakeServices;

/** The learner read the section yesterday, and today is Monday 23 November. Its question belongs to `watch-1`. */
async function setUpLearner(cardCount: number, ...yesterday: readonly EventBody[]): Promise<void> {
  history.replaceState(null, '', '/');
  services = fakeServices(
    fixtureContent((fixture) => {
      withManyCards(cardCount)(fixture);
      const teaches = fixture.cards[0]!.paragraph;
      fixture.items = [{ ...fixture.items[0]!, id: 'question', card: 'watch-1', teaches }];
    }),
  );
  await appendTestEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' }, ...yesterday);
  services.advanceTime({ days: 1 });
}

const setUpOwnCards = async (...texts: readonly Parameters<typeof incomingCard>[0][]): Promise<void> => {
  history.replaceState(null, '', '/');
  services = fakeServices(fixtureContent(withManyCards(2)));
  await importCards(
    services,
    texts.map((text) => incomingCard(text)),
  );
};

async function reload(): Promise<void> {
  cleanup();
  await renderScreen(reviewScreen, {}, services);
}

async function clickWhenEnabled(name: string | RegExp): Promise<void> {
  await waitFor(() => expect(screen.getByRole('button', { name }).getAttribute('aria-disabled')).toBeNull());
  services.advanceTime({ ms: MIN_READING_MS });
  fireEvent.click(screen.getByRole('button', { name }));
}

async function grade(...grades: readonly ('Again' | 'Good')[]): Promise<void> {
  for (const name of grades) {
    await clickWhenEnabled('Show answer');
    await clickWhenEnabled(new RegExp(`^${name}`));
  }
}

/** Waits until the list has these headings, each followed by its cards. */
const expectList = (...lines: readonly string[]): Promise<void> =>
  waitFor(() =>
    expect([...document.querySelectorAll('section :is(h3, li)')].map(({ textContent }) => textContent)).toEqual(lines),
  );
const courseLine = (id: string): string => `Question of ${id}?Answer: Answer of ${id}.`;

test('a review ends with the cards that were missed, until Undo takes the miss back', async () => {
  await setUpLearner(2);
  await reload();
  await grade('Good', 'Again', 'Good');
  await expectList('Crossing 1 missed', courseLine('watch-2'));
  expect(document.activeElement?.textContent).toBe('You remembered 1 of 2');
  expect(document.getElementById(document.activeElement!.getAttribute('aria-describedby')!)?.textContent).toMatch(
    /^The card you missed.*tomorrow/,
  );
  await clickWhenEnabled('Undo');
  await screen.findByText('2 of 2 · retry 1');
  await clickWhenEnabled('Undo');
  await screen.findByText('2 of 2');
  await grade('Good');
  await screen.findByRole('heading', { name: 'You remembered both' });
  await expectList();
});

test('a miss from earlier in the day is listed after its retry, and still after a reload', async () => {
  await setUpLearner(1);
  await appendGrade(services, 'watch-1', 'again');
  await reload();
  await grade('Good');
  await expectList('Crossing 1 missed', courseLine('watch-1'));
  await reload();
  await expectList('Crossing 1 missed', courseLine('watch-1'));
});

test('own cards are listed as text under their concept or deck, with the most misses first', async () => {
  await setUpOwnCards(
    { prompt: 'Is <b>this</b> *bold*?', answer: '<img src=x>' },
    { prompt: 'Linked?', answer: 'Yes.', concept: 'crossing' },
    { prompt: 'A {{c1::pod}} runs.', tags: ['ops::k8s'] },
    { prompt: 'Node?', answer: 'A machine.', tags: ['ops::k8s'] },
  );
  await reload();
  await grade('Again', 'Again', 'Again', 'Again', 'Good', 'Good', 'Good', 'Good');
  await screen.findByText(/^The 4 you missed are below/);
  await reload();
  await expectList(
    'ops › k8s 2 missed',
    'A pod runs.',
    'Node?Answer: A machine.',
    'Your cards 1 missed',
    'Is <b>this</b> *bold*?Answer: <img src=x>',
    'Crossing 1 missed',
    'Linked?Answer: Yes.',
  );
});

test('a filtered review lists only its own misses, and leads back to its cards', async () => {
  await setUpOwnCards({ prompt: 'Pod?', answer: 'Yes.', tags: ['k8s'] }, { prompt: 'Other?', answer: 'No.' });
  await appendGrade(services, 'watch-1', 'again');
  history.replaceState(null, '', '/review/?tag=k8s');
  await reload();
  await grade('Again', 'Good');
  await expectList('k8s 1 missed', 'Pod?Answer: Yes.');
  expect(screen.getByRole('link', { name: 'Done' }).getAttribute('href')).toBe('/cards/?tag=k8s');
});

test('a card is listed in the learner’s wording, and isn’t promised back once it’s suspended', async () => {
  await setUpLearner(1);
  await reload();
  await grade('Again');
  await screen.findByText(/retry 1/);
  await clickWhenEnabled('Card options');
  await clickWhenEnabled('Edit');
  fireEvent.input(await screen.findByRole('textbox', { name: 'Question' }), { target: { value: 'Who waits?' } });
  await clickWhenEnabled('Save');
  await screen.findByText('Who waits?', { selector: 'p, p *' });
  await clickWhenEnabled('Card options');
  await clickWhenEnabled('Suspend');
  await expectList('Crossing 1 missed', 'Who waits?Answer: Answer of watch-1.Suspended');
  expect(screen.queryByText(/comes back/)).toBeNull();
});

test('a question that’s missed again is listed as its card', async () => {
  await setUpLearner(1, { kind: 'questionAnswered', item: 'question', module: '9.1', card: 'watch-1', isRight: false });
  const item = (await services.content.check('9.1'))?.items[0];
  const wrongOption = item?.kind === 'single' && item.options.find(({ isRight }) => !isRight);
  await reload();
  fireEvent.click(
    await screen.findByRole('radio', { name: (name) => !!wrongOption && name.includes(wrongOption.text) }),
  );
  await clickWhenEnabled('Submit');
  await clickWhenEnabled(/^(Next|Continue)/);
  await grade('Good');
  await expectList('Crossing 1 missed', courseLine('watch-1'));
});

const MONDAYS_AND_FRIDAYS = 0b1_0001;

test.each<[string, number, (today: number) => Partial<Settings>, string]>([
  ['daily reviews', 2, () => ({}), 'come back tomorrow'],
  ['a weekly review', 2, () => ({ reviewOn: 'saturday' }), 'come back on Saturday 28 November'],
  [
    'days off',
    2,
    (today) => ({ readyBy: today + 20, readyByWeekdays: MONDAYS_AND_FRIDAYS }),
    'come back on Friday 27 November',
  ],
  ['a deadline today', 2, (today) => ({ readyBy: today }), 'come back tomorrow, after your deadline'],
  [
    'a deadline today and a weekly review',
    2,
    (today) => ({ readyBy: today, reviewOn: 'saturday' }),
    'come back on Saturday 28 November, after your deadline',
  ],
  ['more misses than fit in a review', 200, () => ({}), 'start coming back tomorrow'],
])('the ending says when the misses come back, with %s', async (_, cardCount, getSettings, expected) => {
  await setUpLearner(cardCount);
  const settings = Object.entries(getSettings(toStudyDay(services.clock.now()))) as [SettingName, string | number][];
  for (const [name, value] of settings) await appendTestEvents(services, { kind: 'settingChanged', name, value });
  const cardIds = generateCardIds(cardCount);
  for (const id of cardIds) for (const name of ['again', 'hard'] as const) await appendGrade(services, id, name);
  expect(describeMisses(await unwrapValue(readCollection(services)), cardIds)).toBe(
    `The ${cardCount} you missed are below. They ${expected}.`,
  );
});

test('the ending names a concept that the review has mastered, but only that once, even after a miss', async () => {
  await setUpLearner(1);
  const deck = await services.content.deck();
  const masteryGoals = deck.masteryGoals.flatMap((goal) => [
    { ...goal, puzzles: [] },
    { ...goal, id: 'other', name: 'Other', hasQuiz: true as const },
  ]);
  services = { ...services, content: { ...services.content, deck: async () => ({ ...deck, masteryGoals }) } };
  await appendGrade(services, 'watch-1', 'good');
  for (const [index, answer] of (['Good', 'Again', 'Good'] as const).entries()) {
    services.advanceTime({
      days: (await unwrapValue(services.progress.row('card', 'watch-1')))!.dueDay! - toStudyDay(services.clock.now()),
    });
    await reload();
    await grade(answer);
    if (answer === 'Again') await grade('Good');
    await screen.findByRole('heading', { name: answer === 'Good' ? 'You remembered it' : /missed|didn’t/ });
    expect(screen.queryAllByText(/mastered/).map(({ textContent }) => textContent)).toEqual(
      index === 0 ? ['You’ve now mastered Crossing. That’s 1 of 2 concepts.'] : [],
    );
  }
});

async function knowAll(count: number): Promise<void> {
  for (let position = 1; position <= count; position++) {
    await screen.findByText(`${position} of ${count}`);
    await clickWhenEnabled('Show answer');
    await clickWhenEnabled(/^Good/);
  }
}

test('the ending and Today say how many more cards are due, and the learner can go on until none are left', async () => {
  await setUpOwnCards(...numberedCards(17).map(({ text }) => text));
  const ids = listOwnCardIds(await unwrapValue(services.progress.row('ownDeck', 'all')));
  for (const card of ids) await appendGrade(services, card);
  await appendTestEvents(services, { kind: 'settingChanged', name: 'minutesPerDay', value: 5 });
  services.advanceTime({ days: 10 });
  await reload();
  await knowAll(15);
  await screen.findByText('Done for today');
  screen.getByText(/^2 more cards are due/);
  cleanup();
  await renderScreen(todayScreen, {}, services);
  await screen.findByText(/^2 more cards are due/);
  expect(screen.getByRole('link', { name: 'Study more' }).getAttribute('href')).toBe('/review/#more');
  history.replaceState(null, '', '/review/#more');
  await reload();
  await screen.findByText('1 of 2');
  history.replaceState(null, '', '/review/');
  await reload();
  await press('Study more');
  await knowAll(2);
  await screen.findByText('Done for today');
  expect(screen.queryByRole('button', { name: 'Study more' })).toBeNull();
});

test('a filtered review says when the daily limit holds its new cards back', async () => {
  await setUpOwnCards(...[1, 2, 3].map((n) => ({ prompt: `Port ${n}?`, answer: 'Open', tags: ['net'] })));
  await appendTestEvents(services, { kind: 'settingChanged', name: 'newCardsPerDay', value: 2 });
  history.replaceState(null, '', '/review/?tag=net');
  await reload();
  await knowAll(2);
  await screen.findByText('Done with these cards');
  history.replaceState(null, '', '/review/?tag=net&show=new');
  await reload();
  await screen.findByText(/on hold because your limit is 2 new cards a day/);
});

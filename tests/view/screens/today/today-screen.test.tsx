import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { buildOutageFinishEvents } from '#study/progress/course/outages.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { todayScreen } from '#view/screens/today/today-screen.tsx';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { failed } from '#base/result.ts';
import { moveJournalToLog } from '#device/services/journal/journal-to-log.ts';
import type { Services } from '#device/services/services.ts';
import { convertToSteps } from '#tests/authoring/steps-fixture.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { contentWithPuzzle, fixturePuzzle } from '#tests/support/fixture-puzzle.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { buildPuzzleSolved } from '#tests/support/puzzle-events.ts';
import { buildFinishedQuiz } from '#tests/support/quiz-events.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendGrade } from '#tests/support/studying.ts';
import { createDailyLearner } from '#tests/support/daily-learner.ts';

let services: FakeServices;
beforeEach(() => {
  services = fakeServices();
  localStorage.clear();
});

const renderToday = (todayServices: Services = services) => renderScreen(todayScreen, {}, todayServices);
const appendEvents = (...bodies: EventBody[]) =>
  act(async () => void (await unwrapValue(services.progress.append(bodies, services.clock.now()))));
const queryFirstQuestion = () => screen.queryByRole('heading', { name: 'Did the ferry arrive?' });
/** Clicks the button with this name. The first space in the name is optional. */
const clickButton = (name: string) =>
  fireEvent.click(screen.getByRole('button', { name: new RegExp(`^${name.replace(' ', ' ?')}$`) }));
const getFocusedText = () => document.activeElement?.textContent;
const reachedEvent: EventBody = { kind: 'sectionReached', section: 'two-harbours', module: '9.1', screen: 2 };
const sectionReadEvent: EventBody = { kind: 'sectionRead', section: 'two-harbours', module: '9.1' };
const buildCheckEvents = (passed: boolean): EventBody[] => [
  { kind: 'checkStarted', attempt: 'one', module: '9.1', items: [] },
  { kind: 'checkFinished', attempt: 'one', module: '9.1', right: passed ? 9 : 3, of: 10, passed },
];

test('a new learner misses the first question, tries again, sees what happened, and gets to the first section', async () => {
  const { container } = await renderToday(services);
  expect(screen.getByRole('heading', { level: 1, name: 'Today' })).toBeTruthy();
  await waitFor(() => expect(container.querySelector('[data-visitor=first]')).toBeTruthy());
  clickButton('No');
  await waitFor(() =>
    expect(getFocusedText()).toBe('Not quite. You did not see that either. Try again, or show the answer.'),
  );
  expect(screen.queryByText(/There was fog/)).toBeNull();
  expect(screen.queryByRole('link', { name: 'Start the first section' })).toBeNull();
  // `hook` is the ID of the question that Today asks first-time visitors.
  await waitFor(async () => expect(await unwrapValue(services.progress.row('prompt', 'hook'))).toBeTruthy());
  clickButton('Yes');
  expect(getFocusedText()).toContain('You did not see it.');
  clickButton('Wrong: No');
  expect(getFocusedText()).toContain('You did not see that either.');
  clickButton('Nobody knows');
  expect(getFocusedText()).toBe('Correct. There was fog.');
  expect(await screen.findByRole('figure', { name: 'What happened' })).toBeTruthy();
  expect(screen.getByRole('link', { name: 'Start the first section' })).toBeTruthy();
  for (let step = 0; step < 3; step++) fireEvent.click(screen.getByRole('button', { name: 'Next step' }));
  expect((await screen.findByRole('link', { name: 'Start the first section' })).getAttribute('href')).toBe(
    '/learn/9.1/two-harbours/',
  );
  expect(await unwrapValue(services.progress.row('prompt', 'hook'))).toEqual({
    added: expect.anything(),
    prompt: 'hook',
    choice: 'no',
    isRight: false,
  });
  expect(queryFirstQuestion()).toBeTruthy();
});

test('a correct first try is logged as correct', async () => {
  await renderToday();
  clickButton('Nobody knows');
  await expect.poll(() => unwrapValue(services.progress.row('prompt', 'hook'))).toMatchObject({ isRight: true });
});

test('the first question’s tries survive a reload, until it’s closed', async () => {
  const reload = async (): Promise<void> => {
    await waitFor(async () => expect(await unwrapValue(services.progress.row('prompt', 'hook'))).toBeTruthy());
    cleanup();
    const { container } = await renderToday(services.reloaded());
    await waitFor(() => expect(container.querySelector('[data-visitor=first]')).toBeTruthy());
  };
  await renderToday();
  clickButton('No');
  await reload();
  expect(screen.getByText('You did not see that either.', { exact: false })).toBeTruthy();
  expect(within(screen.getByRole('main')).queryByText(/There was fog/)).toBeNull();
  clickButton('Nobody knows');
  await reload();
  expect(screen.getByText('Your first answer: No')).toBeTruthy();
});

test('until the learner starts the course, Today shows the first question with its answer and a link to the first lesson', async () => {
  await appendEvents({ kind: 'promptAnswered', prompt: 'hook', choice: 'no', isRight: false });
  await renderToday();
  expect((await screen.findByRole('link', { name: 'Start the first section' })).getAttribute('href')).toBe(
    '/learn/9.1/two-harbours/',
  );
  expect(queryFirstQuestion()).toBeTruthy();
  expect(screen.getByText('There was fog.', { selector: 'p' })).toBeTruthy();
  expect(screen.queryByRole('group', { name: 'Your answer' })).toBeNull();
  expect(screen.getByText('Your first answer: No')).toBeTruthy();
  fireEvent.click(screen.getByRole('button', { name: 'Replay' }));
  expect(await screen.findByRole('figure', { name: 'What happened' })).toBeTruthy();
  await appendEvents(reachedEvent);
  await waitFor(() => expect(queryFirstQuestion()).toBeNull());
});

test('if the log can’t be read, a learner who answers the first question still sees what happened', async () => {
  services.breakStorage({ kind: 'denied' });
  const { container } = await renderToday();
  clickButton('Yes');
  clickButton('Show answer');
  expect(getFocusedText()).toBe('The answer is “Nobody knows”. There was fog.');
  expect(await screen.findByRole('figure', { name: 'What happened' })).toBeTruthy();
  expect(container.querySelector('[data-visitor=first]')).toBeTruthy();
});

test('a learner who comes back sees the section that they left, and not the first question', async () => {
  await appendEvents(reachedEvent);
  await renderToday();
  expect(await screen.findByRole('link', { name: /^Two harbours/ })).toBeTruthy();
  expect(screen.getByRole('link', { name: 'Continue' }).getAttribute('href')).toBe('/learn/9.1/two-harbours/');
  expect(screen.getByText('Step 2 of 2 · then a check')).toBeTruthy();
  expect(screen.queryByText('Today’s review')).toBeNull();
  await waitFor(() => expect(queryFirstQuestion()).toBeNull());
});

test.each([
  [{ screen: 3, stepIndex: 1 }, 'Step 2 of 8'],
  [{ screen: 1, stepIndex: 5 }, 'Step 6 of 8'],
  [{ screen: 3, stepIndex: 11 }, 'Wrap-up'],
])('the task counts steps, regardless of their screen numbers: %o', async (savedPosition, expectedText) => {
  services = fakeServices(fixtureContent(convertToSteps));
  await appendEvents({ ...reachedEvent, ...savedPosition });
  await renderToday();
  expect(await screen.findByText(new RegExp(`^${expectedText} · `))).toBeTruthy();
});

test('Today lists the tasks with their minutes, the button opens the first unfinished one, and then the day is done', async () => {
  const findLinkPath = async (name: string | RegExp) =>
    (await screen.findByRole('link', { name })).getAttribute('href');
  await appendEvents(sectionReadEvent);
  services.advanceTime({ days: 1 });
  await renderToday();
  expect(await findLinkPath('About 9 minutes')).toBe('/minutes/');
  expect(await findLinkPath('Today’s review 3 cards 1 min')).toBe('/review/');
  expect(await findLinkPath('Take check 9.1 10 questions 5 min')).toBe('/check/9.1/');
  expect(await findLinkPath('Review 3 cards')).toBe('/review/');
  for (const { id } of (await services.content.deck()).cards) {
    await appendGrade(services, id, id === 'ferry-needs-two' ? 'again' : 'good');
  }
  expect(await findLinkPath('Study more')).toBe('/review/#retry');
  screen.getByRole('heading', { name: '8 minutes left' });
  expect(await findLinkPath(/^Take the .* quiz$/)).toBe('/quiz/crossing/#start');
  await appendEvents(...buildFinishedQuiz('quiz-crossing', 4));
  expect(await findLinkPath('Start check')).toBe('/check/9.1/');
  await appendEvents(...buildCheckEvents(true));
  await screen.findByRole('heading', { name: 'Done for today' });
  screen.getByText('1 missed card is left.');
  await appendGrade(services, 'ferry-needs-two');
  await screen.findByText('Tomorrow takes about 1 minute.');
  expect(await findLinkPath('See where you stand')).toBe('/you/finished/');
});

test('a learner who has kept a concept no longer counts as new, and can review its cards', async () => {
  await appendEvents({ kind: 'conceptKept', concept: 'crossing' });
  await renderToday();
  expect(await screen.findByRole('link', { name: /^Two harbours/ })).toBeTruthy();
  expect(await screen.findByRole('link', { name: 'Review 3 cards' })).toBeTruthy();
});

test('a learner who has only written a card gets its review instead of the first question', async () => {
  const edits = [{ key: 'lease', texts: { prompt: 'Lease?', answer: 'A lock' } }];
  await appendEvents({ kind: 'textsWritten', of: 'ownCard', version: 'one', edits });
  await renderToday();
  await screen.findByRole('link', { name: 'Review 1 card' });
  expect(queryFirstQuestion()).toBeNull();
});

test('the row of days since the first one shows when the learner studied, and which day is today', async () => {
  await appendEvents(sectionReadEvent);
  services.advanceTime({ days: 2 });
  await appendEvents(sectionReadEvent);
  await renderToday();
  const week = (await screen.findByText('2 days of study')).parentElement;
  const days = [...(week?.querySelectorAll('i') ?? [])];
  expect(days.map((day) => day.hasAttribute('data-lit'))).toEqual([true, false, true, false, false, false, false]);
  expect(days.findIndex((day) => day.hasAttribute('data-at'))).toBe(2);
});

test('the count of study days continues beyond a week, and a break doesn’t reduce it', async () => {
  for (let day = 0; day < 9; day++) {
    await appendEvents(sectionReadEvent);
    services.advanceTime({ days: 1 });
  }
  services.advanceTime({ days: 60 });
  await renderToday();
  expect(await screen.findByText('9 days of study')).toBeTruthy();
});

test('if the log can’t be read, Today says so, and the learner can try again', async () => {
  await appendEvents(reachedEvent);
  services.breakStorage({ kind: 'blocked' });
  await renderToday();
  expect(await screen.findByText(/Close any other Quorum tabs/, { selector: 'main *' })).toBeTruthy();
  services.breakStorage(null);
  fireEvent.click(await screen.findByRole('button', { name: 'Try again' }));
  expect(await screen.findByRole('link', { name: /^Two harbours/ })).toBeTruthy();
  expect(screen.queryByRole('button', { name: 'Try again' })).toBeNull();
});

test('if earlier answers can’t be saved, Today says so, and counts them once they are', async () => {
  await appendEvents(reachedEvent);
  services.journal.add([sectionReadEvent], services.clock.now());
  const { progress } = services;
  let isFull = true;
  const append: typeof progress.append = async (...args) =>
    isFull ? failed({ kind: 'quota' }) : progress.append(...args);
  await renderToday({ ...services, progress: { ...progress, append } });
  const retryButton = await screen.findByRole('button', { name: 'Try again' });
  isFull = false;
  fireEvent.click(retryButton);
  await waitFor(() => expect(screen.queryByRole('button', { name: 'Try again' })).toBeNull());
  expect(await unwrapValue(progress.rows('section'))).toMatchObject([{ isRead: true }]);
});

test('the next step is shown even if the cards can’t be loaded', async () => {
  await appendEvents(reachedEvent);
  const { ContentUnavailable } = await import('#device/services/content/content-service.ts');
  const content = { ...services.content, deck: () => Promise.reject(new ContentUnavailable('cards.json')) };
  await renderToday({ ...services, content });
  expect(await screen.findByRole('link', { name: /^Two harbours/ })).toBeTruthy();
});

test('a page stops listening to the log when the learner leaves it', async () => {
  let listenerCount = 0;
  const subscribe: typeof services.progress.subscribe = (listener) => {
    listenerCount++;
    const unsubscribe = services.progress.subscribe(listener);
    return () => {
      listenerCount--;
      unsubscribe();
    };
  };
  const { unmount } = await renderToday({ ...services, progress: { ...services.progress, subscribe } });
  await waitFor(() => expect(listenerCount).toBeGreaterThan(0));
  unmount();
  await waitFor(() => expect(listenerCount).toBe(0));
});

test('if the answer to the first question can’t be saved, it’s saved later', async () => {
  await renderToday();
  services.breakStorage({ kind: 'lost' });
  clickButton('No');
  clickButton('Nobody knows');
  await screen.findByRole('figure', { name: 'What happened' });
  services.breakStorage(null);
  await moveJournalToLog(services.reloaded());
  expect(await unwrapValue(services.progress.row('prompt', 'hook'))).toMatchObject({ choice: 'no' });
});

test('a day is never called done or empty while the cards can’t be loaded', async () => {
  await appendEvents(sectionReadEvent, ...buildCheckEvents(true));
  const { ContentUnavailable } = await import('#device/services/content/content-service.ts');
  await renderToday({
    ...services,
    content: { ...services.content, deck: () => Promise.reject(new ContentUnavailable('cards.json')) },
  });
  await screen.findByRole('heading', { name: 'Cards not downloaded yet' });
});

test('an unfinished check is the next day’s task, and its link opens the next question', async () => {
  const learner = await createDailyLearner(services.content);
  await learner.check('9.1', 1, 1);
  learner.wait(1);
  await renderToday({ ...services, ...learner.services });
  expect((await screen.findByRole('link', { name: /^Finish check/ })).getAttribute('href')).toBe(
    '/check/9.1/#continue',
  );
  expect(queryFirstQuestion()).toBeNull();
});

test('a failed check returns to the main button, with its last score', async () => {
  await appendEvents(sectionReadEvent, ...buildCheckEvents(false), ...buildFinishedQuiz('quiz-crossing', 5));
  services.advanceTime({ days: 1 });
  for (const { id } of (await services.content.deck()).cards) await appendGrade(services, id, 'easy');
  services.advanceTime({ days: 1 });
  await renderToday();
  await screen.findByRole('link', { name: /^Try check 9.1 again Last time 3 of 10/ });
  expect(screen.getByRole('link', { name: 'Retake check 9.1' }).getAttribute('href')).toBe('/check/9.1/');
  expect(screen.getByText('of 10').previousSibling?.textContent).toBe('3');
});

test.each([
  ['a section', [sectionReadEvent], /^Two harbours\sFinished\s\(done\)/, 'true'],
  [
    'the first of two steps',
    [sectionReadEvent, ...buildCheckEvents(true)],
    /^Two harbours\sFinished · plus a check\s/,
    'true',
  ],
  ['a passed check', buildCheckEvents(true), /^Check 9.1\sPassed · 9 of 10\s\(done\)/, 'true'],
  [
    'a failed check',
    buildCheckEvents(false),
    /^Check 9.1\sNot passed · 3 of 10\. The check returns to your plan .*\.\s\(done\)/,
    'false',
  ],
])('the finished task keeps the name of %s, and only a success is ticked', async (_what, events, name, isTicked) => {
  await appendEvents({ kind: 'settingChanged', name: 'minutesPerDay', value: 5 }, ...events);
  await renderToday();
  const row = (await screen.findByRole('link', { name })).closest('li');
  expect([row?.dataset['done'], String(row?.querySelector('svg') !== null)]).toEqual([isTicked, isTicked]);
});

test.each([
  [1, ''],
  [20, 'Welcome back.'],
])('after %d days, only the greeting differs, and a long review offers "Just five cards"', async (days, greeting) => {
  services = fakeServices(fixtureContent(withManyCards(40)));
  await appendEvents(sectionReadEvent, { kind: 'settingChanged', name: 'newCardsPerDay', value: 40 });
  services.advanceTime({ days });
  await renderToday();
  await screen.findByRole('link', { name: 'Review up to 40 cards' });
  expect(screen.getByRole('heading', { name: /^About \d+ minutes$/ }).nextSibling?.textContent ?? '').toBe(greeting);
  expect(screen.getByRole('link', { name: 'Just five cards' }).getAttribute('href')).toBe('/review/#5');
});

test('a finished review isn’t a link', async () => {
  await appendGrade(services, 'ferry-needs-two');
  await renderToday();
  expect((await screen.findByText('Today’s review')).closest('a')).toBeNull();
});

test('the ring has a node for each card of the day, and lights those that are done', async () => {
  services = fakeServices(fixtureContent(withManyCards(6)));
  await appendEvents(sectionReadEvent);
  services.advanceTime({ days: 1 });
  await appendEvents(
    createCardGradedEvent(await unwrapValue(previewGrades(services, 'watch-1', 1)), 'good', 'review', 3000),
  );
  await renderToday();
  const ring = (await screen.findByRole('link', { name: 'Review 5 cards' })).closest('section')?.querySelector('svg');
  // Every card has a plain circle. A lit node has a second circle on top, which has `data-step`.
  expect(ring?.querySelectorAll('circle[cx]:not([data-step])')).toHaveLength(6);
  expect(ring?.querySelectorAll('circle[data-step]')).toHaveLength(1);
  expect(ring?.textContent).toBe('5cards');
});

/** Builds the events that set a deadline for module 9.1, `days` days from today. */
const buildDeadlineEvents = (days: number): EventBody[] => [
  { kind: 'settingChanged', name: 'readyBy', value: toStudyDay(services.clock.now()) + days },
  { kind: 'settingChanged', name: 'readyByModule', value: '9.1' },
];

test('with a deadline, Today names the date, counts the study days, and leads to what is unread', async () => {
  await appendEvents(...buildDeadlineEvents(7));
  await renderToday();
  await screen.findByText(/on track for your module 9.1 deadline on 29 November, with 8 study days left/);
  expect(screen.getByRole('link', { name: 'Start section' }).getAttribute('href')).toBe('/learn/9.1/two-harbours/');
});

test('after midnight, Today names a deadline’s date instead of saying “today”', async () => {
  await appendEvents(...buildDeadlineEvents(0));
  // The clock starts at noon, so this is 01:00 on 23 November. The study day is still 22 November until 04:00.
  services.advanceTime({ ms: 13 * 3_600_000 });
  await renderToday();
  await screen.findByText('This is the last study day for your module 9.1 deadline on 22 November.');
});

test('a puzzle is offered with the goal of its first required round that’s still open', async () => {
  const rounds = [
    { id: 'warm-up', ask: 'Warm up.', isOptional: true as const },
    { id: 'first', ask: 'Sink the ferry.' },
    { id: 'second', ask: 'Sink the bridge.' },
  ];
  services = fakeServices({
    ...contentWithPuzzle(),
    puzzles: async () => ({ puzzles: [{ ...fixturePuzzle, rounds }] }),
  });
  await appendEvents(sectionReadEvent);
  await renderToday();
  await screen.findByRole('link', { name: /^Puzzle The silent shop Sink the ferry/ });
  await appendEvents(buildPuzzleSolved(fixturePuzzle.id, 'first'));
  await screen.findByRole('link', { name: /^Puzzle The silent shop Sink the bridge/ });
});

async function renderTodayWithOutages(): Promise<void> {
  const lessonIds = { module: '9.1', section: 'two-harbours' };
  const deck = {
    ...(await services.content.deck()),
    incidents: ['fog', 'ice'].map((id) => ({ id, title: id, summary: '', ...lessonIds })),
  };
  await renderToday({ ...services, content: { ...services.content, deck: async () => deck } });
}

test('after the course, a day without cards asks for nothing, and only offers the outage of the week', async () => {
  await appendEvents(sectionReadEvent, ...buildCheckEvents(true), ...buildFinishedQuiz('quiz-crossing', 5), {
    kind: 'settingChanged',
    name: 'newCardsPerDay',
    value: 0,
  });
  services.advanceTime({ days: 3 });
  await renderTodayWithOutages();
  await screen.findByRole('heading', { name: 'Nothing is due' });
  expect(
    within(screen.getByRole('region', { name: 'If you have time' }))
      .getByRole('link')
      .getAttribute('href'),
  ).toMatch(/^\/outages\//);
  await appendEvents(...buildOutageFinishEvents('fog', toStudyDay(services.clock.now())));
  await waitFor(() => expect(screen.queryByText('If you have time')).toBeNull());
});

test('with a weekly review, Today names its day, only offers the cards until then, and still offers an outage', async () => {
  await appendEvents(sectionReadEvent, ...buildCheckEvents(true), ...buildFinishedQuiz('quiz-crossing', 5));
  for (const { id } of (await services.content.deck()).cards) await appendGrade(services, id, 'again');
  await appendEvents({ kind: 'settingChanged', name: 'reviewOn', value: 'friday' });
  services.advanceTime({ days: 3 });
  await renderTodayWithOutages();
  await screen.findByText(/^Your next review is on Friday 27 November/);
  screen.getByRole('link', { name: /This week’s real outage/ });
  expect(screen.getByRole('link', { name: 'Review 3 cards now' }).getAttribute('href')).toBe('/review/#more');
  services.advanceTime({ days: 2 });
  cleanup();
  await renderTodayWithOutages();
  await screen.findByRole('link', { name: 'Review 3 cards' });
  screen.getByRole('link', { name: /This week’s real outage/ });
});

test('Today says so once the last key concept is mastered', async () => {
  const deck = await services.content.deck();
  const masteryGoals = deck.masteryGoals.flatMap((goal) => [goal, { ...goal, id: 'other' }]);
  await appendEvents(sectionReadEvent, ...buildCheckEvents(true), ...buildFinishedQuiz('quiz-crossing', 5));
  for (let day = 0; day < 2; day++) {
    for (const { id } of deck.cards) await appendGrade(services, id);
    services.advanceTime({ days: 1 });
  }
  await renderToday({ ...services, content: { ...services.content, deck: async () => ({ ...deck, masteryGoals }) } });
  await screen.findByRole('link', { name: /^Take the .* quiz$|^Review/ });
  const tileQuery = { name: /You’ve mastered all 2 key concepts/ };
  expect(screen.queryByRole('link', tileQuery)).toBeNull();
  await appendEvents(...buildFinishedQuiz('quiz-other', 5));
  expect((await screen.findByRole('link', tileQuery)).getAttribute('href')).toBe('/you/record/');
});

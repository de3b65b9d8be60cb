// @vitest-environment happy-dom
import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { formatHour, readReminderHour } from '#view/features/reminder/reminder-hour.ts';
import { reviewScreen } from '#view/screens/review/review-screen.tsx';
import type { CourseFixture } from '#tests/authoring/fixture.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';

let services: FakeServices;

const begin = async (change: (fixture: CourseFixture) => void = withManyCards(5)) => {
  services = fakeServices(fixtureContent(change));
  await appendTestEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
  services.advanceTime({ days: 1 });
};
const show = () => renderScreen(reviewScreen, {}, services);
const press = (name: string | RegExp) => fireEvent.click(screen.getByRole('button', { name }));
const option = async (name: string) => {
  press('Card options');
  fireEvent.click(await screen.findByRole('button', { name }));
};
const key = (name: string) => fireEvent.keyDown(document.activeElement ?? document.body, { key: name });
const card = () => screen.findByRole('group', { name: 'Card' });
const question = async () => /Question of (watch-\d)/.exec((await card()).textContent ?? '')?.[1];
const ready = () =>
  waitFor(() => expect(screen.getByRole('button', { name: /^Good/ }).getAttribute('aria-disabled')).toBeNull());
/** Waits until the card can be graded, and lets enough time pass to read the answer. */
const read = async () => {
  await ready();
  services.advanceTime({ ms: MIN_READING_MS });
};
const kinds = async () => (await unwrapValue(services.progress.events())).map(({ kind }) => kind);
const answer = async (name: RegExp) => {
  press('Show answer');
  await read();
  press(name);
};

test.for([0, 8])(
  'reloading "just five" asks only the rest of them, after a break of %d days',
  async (days, { onTestFinished }) => {
    history.pushState(null, '', '#5');
    onTestFinished(() => history.replaceState(null, '', '/'));
    await begin(withManyCards(30));
    services.advanceTime({ days });
    const reload = async (text: string | RegExp) => {
      cleanup();
      await show();
      await screen.findByText(text);
    };
    await reload('1 of 5');
    for (const number of [1, 2, 3, 4]) await appendGrade(services, `watch-${number}`);
    await reload('1 of 1');
    await appendGrade(services, 'watch-5');
    await reload('Done for now');
    services.advanceTime({ days: 1 });
    await reload('1 of 5');
  },
);

test('the link to the retries asks no other card', async ({ onTestFinished }) => {
  history.pushState(null, '', '#retry');
  onTestFinished(() => history.replaceState(null, '', '/'));
  await begin();
  await appendGrade(services, 'watch-3', 'again');
  await show();
  await screen.findByText('1 of 1');
  expect(await question()).toBe('watch-3');
});

test('"just five" ends after five cards, and does not claim that the day is done', async ({ onTestFinished }) => {
  location.hash = '5';
  onTestFinished(() => void (location.hash = ''));
  await begin(withManyCards(8));
  await show();
  for (let at = 1; at <= 5; at++) {
    await screen.findByText(`${at} of 5`);
    await answer(/^Good/);
  }
  expect(await screen.findByText('Done for now')).toBeTruthy();
});

test('the answer is hidden until the learner asks for it, and then each grade button says when the card returns', async () => {
  await begin();
  await show();
  expect(screen.getByRole('heading', { level: 1, name: 'Review' })).toBeTruthy();
  expect(await screen.findByText('1 of 5')).toBeTruthy();
  expect(await question()).toBe('watch-1');
  expect(screen.queryByText('Answer of watch-1.')).toBeNull();
  // Not even the concept is named, because it could be the answer.
  expect((await card()).firstChild?.textContent).toBe('Question');
  expect(screen.queryByRole('button', { name: /^Good/ })).toBeNull();
  press('Show answer');
  expect(screen.getByText('Answer of watch-1.')).toBeTruthy();
  await read();
  expect(screen.getByRole('button', { name: /^Again soon/ })).toBeTruthy();
  for (const word of ['Hard', 'Good', 'Easy']) {
    expect(screen.getByRole('button', { name: new RegExp(`^${word} (tomorrow|in \\d+ (days|weeks))`) })).toBeTruthy();
  }
  expect((await screen.findByRole('link', { name: 'See the lesson' })).getAttribute('href')).toBe(
    '/learn/9.1/two-harbours/#two-are-enough',
  );
});

test('the focus carries the question itself, then its answer, and after a grade the next question', async () => {
  await begin();
  await show();
  const first = await question();
  expect(document.activeElement?.textContent).toBe(`Question of ${first}?`);
  press('Show answer');
  expect(document.activeElement?.textContent).toBe(`Answer of ${first}.`);
  await read();
  press(/^Good/);
  await screen.findByText('2 of 5');
  expect(await question()).not.toBe(first);
  expect(document.activeElement?.textContent).toBe(`Question of ${await question()}?`);
});

test('Space shows the answer and then grades it Good, the digits grade it, and U undoes', async () => {
  await begin();
  await show();
  const first = await question();
  expect(screen.getByRole('button', { name: 'Undo' }).getAttribute('aria-disabled')).toBe('true');
  key(' ');
  await read();
  key(' ');
  await screen.findByText('2 of 5');
  key('1');
  expect(await kinds()).toEqual(['sectionRead', 'cardGraded']);
  key(' ');
  await read();
  key('4');
  await screen.findByText('3 of 5');
  key('u');
  await screen.findByText('2 of 5');
  key('U');
  await screen.findByText('1 of 5');
  expect(document.activeElement?.textContent).toBe(`Question of ${first}?`);
  expect(await kinds()).toEqual(['sectionRead', 'cardGraded', 'cardGraded', 'gradeUndone', 'gradeUndone']);
});

test('a double tap on "Show answer", or Space pressed twice, grades nothing', async () => {
  await begin();
  await show();
  await card();
  press('Show answer');
  await ready();
  services.advanceTime({ ms: 200 });
  press(/^Good/);
  key(' ');
  key('1');
  expect(screen.getByText('Answer of watch-1.')).toBeTruthy();
  services.advanceTime({ ms: 200 });
  press(/^Good/);
  await screen.findByText('2 of 5');
  expect(await kinds()).toEqual(['sectionRead', 'cardGraded']);
});

test('no update is offered while a card is open or an answer is not saved yet', async () => {
  await begin(withManyCards(1));
  await show();
  await card();
  await waitFor(() => expect(services.countUpdateHolds()).toBe(1));
  press('Show answer');
  await read();
  services.breakStorage({ kind: 'quota' });
  press(/^Good/);
  const retry = await screen.findByRole('button', { name: 'Try again' });
  expect(services.countUpdateHolds()).toBe(1);
  expect(screen.queryByText('You knew it')).toBeNull();
  services.breakStorage(null);
  fireEvent.click(retry);
  expect(await screen.findByText('You knew it')).toBeTruthy();
  await waitFor(() => expect(services.countUpdateHolds()).toBe(0));
  expect(screen.queryByRole('button', { name: 'Try again' })).toBeNull();
});

test('the end of the review gets the focus, and says how many cards were known and when the next card comes', async () => {
  await begin(withManyCards(1));
  await show();
  await card();
  await answer(/^Hard/);
  const end = await screen.findByRole('heading', { name: 'You knew it' });
  const row = await unwrapValue(services.progress.row('card', 'watch-1'));
  expect(row?.dueDay).toBeTruthy();
  expect(screen.getByText(/^(Tomorrow: 1 card so far|So far, your next review is in \d+ days)\.$/)).toBeTruthy();
  await waitFor(() => expect(document.activeElement).not.toBe(document.body));
  expect(document.activeElement?.contains(end)).toBe(true);
});

test('the end of the review also gets the focus if the learner has put away the only card', async () => {
  await begin(withManyCards(1));
  await show();
  await card();
  await option('Suspend');
  const end = await screen.findByRole('heading', { name: 'Nothing is due' });
  await waitFor(() => expect(document.activeElement).not.toBe(document.body));
  expect(document.activeElement?.contains(end)).toBe(true);
});

test('a learner who has not read any section is told that nothing is due', async () => {
  services = fakeServices();
  await show();
  expect(await screen.findByRole('heading', { name: 'Nothing is due' })).toBeTruthy();
  expect(screen.getByText('Read a section to add cards to your reviews.')).toBeTruthy();
  expect(screen.queryByRole('link', { name: /^Cram/ })).toBeNull();
});

test('a learner who comes back after today’s review gets the card that they missed, and is then told that it is done', async () => {
  await begin(withManyCards(1));
  await appendGrade(services, 'watch-1', 'again');
  await show();
  expect(await question()).toBe('watch-1');
  await answer(/^Good/);
  await screen.findByText('You practised 1 card');
  cleanup();
  await show();
  expect(await screen.findByRole('heading', { name: 'Today’s cards are done' })).toBeTruthy();
  expect(screen.getByText('Tomorrow: 1 card so far.')).toBeTruthy();
});

test('after the review, the learner can cram the cards that are not due yet', async () => {
  await begin(withManyCards(1));
  await appendGrade(services, 'watch-1', 'easy');
  await show();
  const link = await screen.findByRole('link', { name: /^Cram/ });
  expect(link.getAttribute('href')).toBe('/cards/cram/?show=started');
});

test('own words that could not be saved are saved when the learner tries again, and the card then shows them', async () => {
  await begin();
  await show();
  await card();
  await option('Edit');
  fireEvent.input(await screen.findByRole('textbox', { name: 'Question' }), { target: { value: 'In my words?' } });
  services.breakStorage({ kind: 'quota' });
  press('Save');
  await screen.findByRole('button', { name: 'Try again' });
  services.breakStorage(null);
  press('Try again');
  await waitFor(async () => expect((await card()).textContent).toContain('In my words?'));
  expect(await kinds()).toEqual(['sectionRead', 'textsWritten']);
});

test('a notice says that a card was put off or put away, and its Undo button brings the card back', async () => {
  await begin();
  await show();
  const first = await question();
  const said = (words: string) => screen.findByText(words, { selector: 'main *' });
  await option('Not today');
  await said('Postponed. It comes back tomorrow.');
  expect(screen.getByRole('status').textContent).toBe('Postponed. It comes back tomorrow.');
  const second = await question();
  expect(second).not.toBe(first);
  await option('Suspend');
  const notice = (await said('Suspended. You can unsuspend it in Flashcards.')).parentElement;
  expect(await kinds()).toEqual(['sectionRead', 'cardBuried', 'cardSuspended']);
  fireEvent.click(within(notice ?? document.body).getByRole('button', { name: 'Undo' }));
  await waitFor(async () => expect(await kinds()).toContain('cardResumed'));
  expect(await question()).toBe(second);
  expect(screen.queryByText(/^(Postponed|Suspended)\./, { selector: 'main *' })).toBeNull();
  await option('Suspend');
  await said('Suspended. You can unsuspend it in Flashcards.');
  await answer(/^Good/);
  await screen.findByText('2 of 3');
  expect(screen.queryByText(/^(Postponed|Suspended)\./, { selector: 'main *' })).toBeNull();
});

test('a reworded card shows the learner’s own words until they restore those of the course', async () => {
  await begin();
  await show();
  await card();
  await option('Edit');
  const question = await screen.findByRole('textbox', { name: 'Question' });
  expect(document.activeElement).toBe(question);
  fireEvent.input(question, { target: { value: '  Who waits? ' } });
  fireEvent.input(screen.getByRole('textbox', { name: 'Answer' }), { target: { value: 'I do.' } });
  press('Save');
  expect(await screen.findByText('Who waits?')).toBeTruthy();
  press('Show answer');
  expect(screen.getByText('I do.')).toBeTruthy();
  await screen.findByText(/You’ve edited this card/);
  await option('Edit');
  await screen.findByRole('textbox', { name: 'Question' });
  press('Restore original');
  expect(await screen.findByText('Question of watch-1?')).toBeTruthy();
});

test('a card with a new major revision starts again, and the page says why', async () => {
  await begin((fixture) => {
    withManyCards(2)(fixture);
    fixture.cards = fixture.cards.map((each) =>
      each.id === 'watch-2' ? { ...each, rev: '2.0', revReason: 'The watch was longer.' } : each,
    );
  });
  await appendGrade(services, 'watch-2', 'easy');
  await show();
  expect(await question()).toBe('watch-1');
  expect(screen.queryByText(/starts over/)).toBeNull();
  await answer(/^Easy/);
  await screen.findByText('2 of 2');
  // The reason could give the answer away, so it comes with the answer.
  await waitFor(() => expect(screen.queryByText(/starts over/)).toBeNull());
  press('Show answer');
  expect(await screen.findByText('This card has changed, so it starts over: The watch was longer.')).toBeTruthy();
  await read();
  press(/^Good/);
  await screen.findByText('Today’s cards are done');
  expect(await unwrapValue(services.progress.row('card', 'watch-2'))).toMatchObject({ major: 2, reps: 1 });
});

test('if the log cannot be read, the page says so, and the learner can try again', async () => {
  await begin();
  services.breakStorage({ kind: 'blocked' });
  await show();
  const retry = await screen.findByRole('button', { name: 'Try again' });
  expect(screen.queryByRole('button', { name: 'Undo' })).toBeNull();
  services.breakStorage(null);
  fireEvent.click(retry);
  expect(await question()).toBe('watch-1');
  await waitFor(() => expect(screen.queryByRole('button', { name: 'Try again' })).toBeNull());
});

test('the review does not open if the deck cannot be loaded', async () => {
  const content = fixtureContent();
  const deck = () => Promise.reject(new Error('no deck'));
  await expect(reviewScreen.load({}, { ...content, deck })).rejects.toThrow('no deck');
});

test('own words that were not saved yet are still there after a reload, unless the learner has discarded them', async () => {
  await begin();
  const reopen = async () => {
    cleanup();
    await show();
    await card();
    await option('Edit');
    return screen.findByRole<HTMLTextAreaElement>('textbox', { name: 'Question' });
  };
  fireEvent.input(await reopen(), { target: { value: 'Why two watches?' } });
  expect((await reopen()).value).toBe('Why two watches?');
  press('Save');
  await waitFor(async () => expect(await kinds()).toContain('textsWritten'));
  fireEvent.input(await reopen(), { target: { value: 'Something else' } });
  fireEvent.click(await screen.findByRole('button', { name: 'Restore original' }));
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  expect((await reopen()).value).toBe('Question of watch-1?');
});

test.each(['to my calendar', 'no answer'])('after "%s", a review does not offer the reminder again', async (name) => {
  const finish = async () => {
    cleanup();
    await begin(withManyCards(1));
    await show();
    await card();
    await answer(/^Good/);
    await screen.findByRole('link', { name: 'Stop here' });
  };
  localStorage.clear();
  await finish();
  const offer = screen.getByText(/daily reminder/).textContent;
  await waitFor(() => expect(offer).toContain(formatHour(readReminderHour() ?? -1)));
  if (name !== 'no answer') {
    press(new RegExp(name));
    await waitFor(() => expect(screen.queryByText(/daily reminder/)).toBeNull());
  }
  await finish();
  expect(screen.queryByText(/daily reminder/)).toBeNull();
});

test('a screen reader hears the position after the question, and the note after the answer', async () => {
  await begin((fixture) => {
    withManyCards(2)(fixture);
    fixture.cards = fixture.cards.map((each) => ({ ...each, note: 'Keep the log.' }));
  });
  const description = () => document.getElementById(document.activeElement?.getAttribute('aria-describedby') ?? '');
  await show();
  await card();
  expect(description()?.textContent).toBe('Card 1 of 2');
  press('Show answer');
  expect(description()?.textContent).toBe('Keep the log.');
  await read();
  press(/^Good/);
  await waitFor(() => expect(description()?.textContent).toBe('Card 2 of 2'));
});

test('a card that was missed before the review was left does not count as known at its end', async () => {
  await begin(withManyCards(3));
  await show();
  await screen.findByText('1 of 3');
  await answer(/^Again/);
  await waitFor(async () => expect(await kinds()).toContain('cardGraded'));
  cleanup();
  history.replaceState(null, '', '/');
  await show();
  for (const at of [1, 2, 3]) {
    await screen.findByText(`${at} of 3`);
    await answer(/^Good/);
  }
  await screen.findByRole('heading', { name: 'You knew 2 of 3' });
});

test('the end has one node for each card, lights those that were known at once, and leads to the day’s next step', async () => {
  await begin(withManyCards(3));
  const { container } = await show();
  for (const [counter, given] of [
    ['1 of 3', /^Again/],
    ['2 of 3', /^Good/],
    ['3 of 3', /^Good/],
    [/retry 1/, /^Good/],
  ] as const) {
    await screen.findByText(counter);
    await answer(given);
  }
  await screen.findByRole('heading', { name: 'You knew 2 of 3' });
  expect(container.querySelectorAll('circle[cx]:not([data-step])')).toHaveLength(3);
  expect(container.querySelectorAll('circle[data-step]')).toHaveLength(2);
  expect(
    screen
      .getAllByRole('link')
      .filter((link) => !link.closest('header'))
      .map((link) => link.textContent),
  ).toEqual(['Stop here', 'Take check 9.1 5 min']);
});

test('new cards that take the place of those put away are offered before the cards are called done', async () => {
  await begin();
  await appendTestEvents(services, { kind: 'settingChanged', name: 'newCardsPerDay', value: 1 });
  await show();
  await card();
  await option('Suspend');
  await screen.findByRole('heading', { name: 'Done for now' });
  press(/^Review 1 card/);
  expect(await question()).toBe('watch-2');
});

test('after a break, the main button of the ending asks the rest of the five cards, as that of Today does', async ({
  onTestFinished,
}) => {
  location.hash = '1';
  onTestFinished(() => void (location.hash = ''));
  await begin(withManyCards(8));
  for (const id of ['watch-1', 'watch-2']) await appendGrade(services, id);
  services.advanceTime({ days: 20 });
  await show();
  await card();
  await answer(/^Good/);
  fireEvent.click(await screen.findByRole('button', { name: /^Review 4 cards/ }));
  await screen.findByText('1 of 4');
  expect((await card()).contains(document.activeElement)).toBe(true);
});

test('the notice on a course card that keeps being missed offers its lesson', async () => {
  await begin(withManyCards(1));
  for (let day = 0; day < 5; day++) {
    await appendGrade(services, 'watch-1', 'again');
    services.advanceTime({ days: 1 });
  }
  await show();
  await card();
  press('Show answer');
  expect((await screen.findByRole('link', { name: /its lesson/ })).getAttribute('href')).toMatch(/two-harbours\/#./);
});

test('a review that runs out of time says that it has reached the limit', async () => {
  await begin();
  await appendTestEvents(services, { kind: 'settingChanged', name: 'reviewMinutesPerDay', value: 1 });
  await show();
  await card();
  await answer(/^Good/);
  await screen.findByText(/^You’ve reached your 1-minute limit\./);
});

test('the day’s last review offers a section again if its concept’s cards keep being missed', async () => {
  await begin(withManyCards(2));
  await appendTestEvents(services, {
    kind: 'checkFinished',
    attempt: 'one',
    module: '9.1',
    right: 9,
    of: 10,
    passed: true,
  });
  for (const days of [0, 1]) {
    services.advanceTime({ days });
    for (const id of ['watch-1', 'watch-2']) {
      for (const given of ['again', 'good'] as const) await appendGrade(services, id, given);
    }
  }
  await show();
  const link = await screen.findByRole('link', { name: /Crossing: you’ve missed 2 of its cards twice in a row\.$/ });
  expect(link.getAttribute('href')).toBe('/learn/9.1/two-harbours/');
});

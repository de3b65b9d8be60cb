import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { expect, onTestFinished, test, vi } from 'vitest';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { openVisitRecord } from '#device/services/browser/visits.ts';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { isDismissed } from '#device/services/browser/dismissals.ts';
import { readSettings } from '#device/services/study/read-settings.ts';
import { formatHour } from '#view/features/reminder/reminder-hour.ts';
import { reviewScreen } from '#view/screens/review/review-screen.tsx';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';
import type { CourseFixture } from '#tests/authoring/fixture.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { spendTimeHidden } from '#tests/support/hidden-page.ts';
import { generateCardIds, withManyCards } from '#tests/support/many-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { importCards, numberedCards } from '#tests/support/own-cards.ts';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';
import { listOwnCardIds } from '#study/planner/collection.ts';
import { press } from '#tests/support/press.ts';

let services: FakeServices;

/** Creates services for a learner who read the section yesterday, so that its cards are ready to review. */
const setUpLearner = async (change: (fixture: CourseFixture) => void = withManyCards(5)) => {
  services = fakeServices(fixtureContent(change));
  await appendTestEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
  services.advanceTime({ days: 1 });
};
const renderReview = () => renderScreen(reviewScreen, {}, services);
const clickButton = (name: string | RegExp) => fireEvent.click(screen.getByRole('button', { name }));
const chooseCardOption = async (name: string) => {
  clickButton('Card options');
  fireEvent.click(await screen.findByRole('button', { name }));
};
const pressKey = (name: string) => fireEvent.keyDown(document.activeElement ?? document.body, { key: name });
const findCard = () => screen.findByRole('group', { name: 'Card' });
const findOpenCardId = async () => /Question of (watch-\d)/.exec((await findCard()).textContent ?? '')?.[1];
const waitUntilGradable = () =>
  waitFor(() => expect(screen.getByRole('button', { name: /^Good/ }).getAttribute('aria-disabled')).toBeNull());
/** Waits until the card can be graded, and lets enough time pass to read the answer. */
const waitAndReadAnswer = async () => {
  await waitUntilGradable();
  services.advanceTime({ ms: MIN_READING_MS });
};
const readEventKinds = async () => (await unwrapValue(services.progress.events())).map(({ kind }) => kind);
const revealAndGrade = async (name: RegExp) => {
  clickButton('Show answer');
  await waitAndReadAnswer();
  clickButton(name);
};

test.for([0, 8])('reloading "Just five cards" asks only the remaining ones, after a break of %d days', async (days) => {
  // The URL fragment `#5` limits the review to five cards.
  history.pushState(null, '', '#5');
  onTestFinished(() => history.replaceState(null, '', '/'));
  await setUpLearner(withManyCards(30));
  services.advanceTime({ days });
  const reload = async (text: string | RegExp) => {
    cleanup();
    await renderReview();
    await screen.findByText(text);
  };
  await reload('1 of 5');
  for (const cardNumber of [1, 2, 3, 4]) await appendGrade(services, `watch-${cardNumber}`);
  await reload('1 of 1');
  await appendGrade(services, 'watch-5');
  await reload('Done for now');
  services.advanceTime({ days: 1 });
  await reload('1 of 5');
});

test.each([
  ['a reload', () => {}],
  ['reopening the app', () => history.replaceState(null, '', '/')],
])('a review keeps its count and its score after %s', async (_, leave) => {
  history.replaceState(null, '', '/');
  await setUpLearner(withManyCards(3));
  await renderReview();
  await screen.findByText('1 of 3');
  await revealAndGrade(/^Again/);
  await screen.findByText('2 of 3');
  await revealAndGrade(/^Good/);
  await screen.findByText('3 of 3');
  cleanup();
  leave();
  await renderReview();
  await screen.findByText('3 of 3');
  await revealAndGrade(/^Good/);
  await screen.findByText('3 of 3 · retry 1');
  await revealAndGrade(/^Good/);
  await screen.findByText('You remembered 2 of 3');
  cleanup();
  await renderReview();
  await screen.findByText('You remembered 2 of 3');
});

test.each([
  ['"Just five cards"', '/review/#5', '4 of 5', '/review/#explain'],
  ['practising weak spots', '/review/?pick=watch-3', '4 of 5', '/review/#retry'],
  ['the retries', '/review/#retry', '3 of 5', '/review/'],
])('the day’s counter, score and misses survive %s', async (_, otherUrl, counter, lastUrl) => {
  const openReview = async (url: string) => {
    cleanup();
    history.replaceState(null, '', url);
    await renderReview();
  };
  const gradeCard = async (name: RegExp) => {
    const counterBefore = (await screen.findByText(/^\d of \d/)).textContent;
    await revealAndGrade(name);
    await waitFor(() => expect(screen.queryByText(counterBefore)).toBeNull());
  };
  onTestFinished(() => history.replaceState(null, '', '/'));
  await setUpLearner();
  await openReview('/review/');
  for (const name of [/^Again/, /^Good/]) await gradeCard(name);
  await openReview(otherUrl);
  await gradeCard(/^Good/);
  await openReview('/review/');
  await screen.findByText(counter);
  for (let answer = 0; answer < 3; answer++) await gradeCard(/^Good/);
  await screen.findByText('You remembered 4 of 5');
  await openReview(lastUrl);
  await screen.findByText('You remembered 4 of 5');
  await screen.findByText(/Question of watch-1/);
});

test.each([
  ['in another app', async () => spendTimeHidden(services, 120_000)],
  [
    'on another screen',
    async () => {
      fireEvent.click(screen.getByRole('link', { name: 'Search' }));
      cleanup();
      services.advanceTime({ ms: 120_000 });
      await renderReview();
    },
  ],
])('time spent %s doesn’t count towards the time limit', async (_, goAway) => {
  await setUpLearner();
  await renderReview();
  await screen.findByText('1 of 5');
  await goAway();
  await revealAndGrade(/^Good/);
  await screen.findByText('2 of 5');
  expect((await unwrapValue(services.progress.rows('day'))).at(-1)?.reviewMs).toBe(MIN_READING_MS);
});

test('the retry link asks only the cards to retry', async () => {
  history.pushState(null, '', '#retry');
  onTestFinished(() => history.replaceState(null, '', '/'));
  await setUpLearner();
  await appendGrade(services, 'watch-3', 'again');
  await renderReview();
  await screen.findByText('1 of 1 · retry 1');
  expect(await findOpenCardId()).toBe('watch-3');
});

test('"Just five cards" counts to five even if its link is reopened, and doesn’t claim that the day is done', async () => {
  onTestFinished(() => history.replaceState(null, '', '/'));
  const followLink = async () => {
    cleanup();
    history.replaceState(null, '', '/review/#5');
    await renderReview();
  };
  await setUpLearner(withManyCards(8));
  await followLink();
  for (let position = 1; position <= 5; position++) {
    await screen.findByText(`${position} of 5`);
    if (position === 4) await followLink().then(() => screen.findByText('4 of 5'));
    await revealAndGrade(/^Good/);
  }
  await screen.findByRole('heading', { name: 'You remembered all 5' });
  screen.getByText('Done for now');
});

test.for([
  ['all', '/review/', '3 of 8'],
  ['5', '/review/#5', '3 of 5'],
] as const)('a review of %s cards that was left in 2.0.0 keeps its count', async ([kind, url, counter]) => {
  onTestFinished(() => history.replaceState(null, '', '/'));
  await setUpLearner(withManyCards(8));
  const grades = [
    { kind: 'graded', card: 'watch-1', grade: 'again' },
    { kind: 'graded', card: 'watch-2', grade: 'good' },
  ] as const;
  for (const { card, grade } of grades) await appendGrade(services, card, grade);
  const today = toStudyDay(services.clock.now());
  openVisitRecord(services.navigation, 'review', [today, kind, undefined]).save({ grades, isFinished: false });
  history.replaceState(null, '', url);
  await renderReview();
  await screen.findByText(counter);
});

test('the answer is hidden until the learner asks for it, and then each grade button says when the card returns', async () => {
  await setUpLearner();
  await renderReview();
  expect(screen.getByRole('heading', { level: 1, name: 'Review' })).toBeTruthy();
  expect(await screen.findByText('1 of 5')).toBeTruthy();
  expect(await findOpenCardId()).toBe('watch-1');
  expect(screen.queryByText('Answer of watch-1.')).toBeNull();
  // Not even the concept is named, because it could be the answer.
  expect((await findCard()).firstChild?.textContent).toBe('Question');
  expect(screen.queryByRole('button', { name: /^Good/ })).toBeNull();
  clickButton('Show answer');
  expect(screen.getByText('Answer of watch-1.')).toBeTruthy();
  await waitAndReadAnswer();
  expect(screen.getByRole('button', { name: /^Again soon/ })).toBeTruthy();
  for (const gradeLabel of ['Hard', 'Good', 'Easy']) {
    expect(
      screen.getByRole('button', { name: new RegExp(`^${gradeLabel} (tomorrow|in \\d+ (days|weeks))`) }),
    ).toBeTruthy();
  }
  expect((await screen.findByRole('link', { name: 'See the section' })).getAttribute('href')).toBe(
    '/learn/9.1/two-harbours/#two-are-enough',
  );
});

test.each([
  [undefined, 'Crossing'],
  ['Night watches', 'Night watches'],
])('with the heading %s, a card’s answer appears under “%s”', async (heading, expected) => {
  await setUpLearner((fixture) => {
    withManyCards(2)(fixture);
    for (const card of fixture.cards) Object.assign(card, { heading });
  });
  await renderReview();
  expect((await findCard()).firstChild?.textContent).toBe('Question');
  clickButton('Show answer');
  expect((await findCard()).firstChild?.textContent).toBe(expected);
});

test('the focus moves to the question, then to its answer, and after a grade to the next question', async () => {
  await setUpLearner();
  await renderReview();
  const firstCard = await findOpenCardId();
  expect(document.activeElement?.textContent).toBe(`Question of ${firstCard}?`);
  clickButton('Show answer');
  expect(document.activeElement?.textContent).toBe(`Answer of ${firstCard}.`);
  await waitAndReadAnswer();
  clickButton(/^Good/);
  await screen.findByText('2 of 5');
  expect(await findOpenCardId()).not.toBe(firstCard);
  expect(document.activeElement?.textContent).toBe(`Question of ${await findOpenCardId()}?`);
});

test('Space shows the answer and then grades it Good, the digits grade it, and U undoes', async () => {
  await setUpLearner();
  await renderReview();
  const firstCard = await findOpenCardId();
  expect(screen.getByRole('button', { name: 'Undo' }).getAttribute('aria-disabled')).toBe('true');
  pressKey(' ');
  await waitAndReadAnswer();
  pressKey(' ');
  await screen.findByText('2 of 5');
  // The next card's answer isn't showing yet, so a digit doesn't grade it.
  pressKey('1');
  expect(await readEventKinds()).toEqual(['sectionRead', 'cardGraded']);
  pressKey(' ');
  await waitAndReadAnswer();
  pressKey('4');
  await screen.findByText('3 of 5');
  pressKey('u');
  await screen.findByText('2 of 5');
  pressKey('U');
  await screen.findByText('1 of 5');
  expect(document.activeElement?.textContent).toBe(`Question of ${firstCard}?`);
  expect(await readEventKinds()).toEqual(['sectionRead', 'cardGraded', 'cardGraded', 'gradeUndone', 'gradeUndone']);
});

test('if shortcuts are switched off, no key shows, grades or undoes a card, and no key is shown', async () => {
  shortcutsEnabled.value = false;
  onTestFinished(() => void (shortcutsEnabled.value = true));
  await setUpLearner();
  await renderReview();
  await findCard();
  await revealAndGrade(/^Good/);
  await screen.findByText('2 of 5');
  pressKey(' ');
  clickButton('Show answer');
  await waitAndReadAnswer();
  for (const key of ['3', 'u']) pressKey(key);
  expect(screen.getByText('2 of 5')).toBeTruthy();
  expect(document.querySelector('main kbd')).toBeNull();
});

test('a double tap on "Show answer", or Space pressed twice, grades nothing', async () => {
  await setUpLearner();
  await renderReview();
  await findCard();
  clickButton('Show answer');
  await waitUntilGradable();
  // 200 ms is half of `MIN_READING_MS`, so a grade is only accepted after the second wait.
  services.advanceTime({ ms: 200 });
  clickButton(/^Good/);
  pressKey(' ');
  pressKey('1');
  expect(screen.getByText('Answer of watch-1.')).toBeTruthy();
  services.advanceTime({ ms: 200 });
  clickButton(/^Good/);
  await screen.findByText('2 of 5');
  expect(await readEventKinds()).toEqual(['sectionRead', 'cardGraded']);
});

test('no app update is offered while a card is open or an answer is unsaved', async () => {
  await setUpLearner(withManyCards(1));
  await renderReview();
  await findCard();
  await waitFor(() => expect(services.countUpdateHolds()).toBe(1));
  clickButton('Show answer');
  await waitAndReadAnswer();
  services.breakStorage({ kind: 'quota' });
  clickButton(/^Good/);
  const retryButton = await screen.findByRole('button', { name: 'Try again' });
  expect(services.countUpdateHolds()).toBe(1);
  expect(screen.queryByText('You remembered it')).toBeNull();
  services.breakStorage(null);
  fireEvent.click(retryButton);
  expect(await screen.findByText('You remembered it')).toBeTruthy();
  await waitFor(() => expect(services.countUpdateHolds()).toBe(0));
  expect(screen.queryByRole('button', { name: 'Try again' })).toBeNull();
});

test('the end of the review gets the focus, and says how many cards were known and when the next card comes', async () => {
  services = fakeServices();
  await importCards(services, numberedCards(1));
  await renderReview();
  await findCard();
  await revealAndGrade(/^Easy/);
  const endHeading = await screen.findByRole('heading', { name: 'You remembered it' });
  screen.getByText(/^Your next review is in \d+ (days|weeks)\.$/);
  await waitFor(() => expect(document.activeElement).not.toBe(document.body));
  expect(document.activeElement?.contains(endHeading)).toBe(true);
});

test('the end of the review also gets the focus if the learner has suspended the only card', async () => {
  await setUpLearner(withManyCards(1));
  await renderReview();
  await findCard();
  await chooseCardOption('Suspend');
  const endHeading = await screen.findByRole('heading', { name: 'Nothing is due' });
  await waitFor(() => expect(document.activeElement).not.toBe(document.body));
  expect(document.activeElement?.contains(endHeading)).toBe(true);
});

test('a learner who has not read any section is told that nothing is due', async () => {
  services = fakeServices();
  await renderReview();
  expect(await screen.findByRole('heading', { name: 'Nothing is due' })).toBeTruthy();
  expect(screen.getByText(/^Read a section/)).toBeTruthy();
  expect(screen.queryByRole('link', { name: /^Cram/ })).toBeNull();
});

test('a learner whose new cards are held back by a limit of 0 is told so', async () => {
  services = fakeServices();
  await appendTestEvents(services, { kind: 'settingChanged', name: 'newCardsPerDay', value: 0 });
  await importCards(services, numberedCards(2));
  await renderReview();
  await screen.findByText(/2 new cards are on hold, because “New cards per day” is 0 in Settings\./);
});

test('a learner who comes back after today’s review gets the card that they missed, and is then told that it is done', async () => {
  await setUpLearner(withManyCards(1));
  await appendGrade(services, 'watch-1', 'again');
  await renderReview();
  expect(await findOpenCardId()).toBe('watch-1');
  await revealAndGrade(/^Good/);
  await screen.findByText('You practised 1 card');
  cleanup();
  history.replaceState(null, '', '/');
  await renderReview();
  await screen.findByRole('heading', { name: 'You practised 1 card' });
  screen.getByText('Today’s cards are done');
  // Today’s check and quiz can still change the days ahead.
  expect(screen.queryByText(/Tomorrow|next review/)).toBeNull();
});

test('on a day with nothing to review, the learner can cram the cards that are not due yet', async () => {
  await setUpLearner(withManyCards(1));
  await appendGrade(services, 'watch-1', 'easy');
  services.advanceTime({ days: 1 });
  await renderReview();
  const link = await screen.findByRole('link', { name: /^Cram/ });
  expect(link.getAttribute('href')).toBe('/cards/cram/?show=started');
});

test('a rewording that couldn’t be saved is saved when the learner tries again, and the card then shows it', async () => {
  await setUpLearner();
  await renderReview();
  await findCard();
  await chooseCardOption('Edit');
  fireEvent.input(await screen.findByRole('textbox', { name: 'Question' }), { target: { value: 'In my words?' } });
  services.breakStorage({ kind: 'quota' });
  clickButton('Save');
  await screen.findByRole('button', { name: 'Try again' });
  services.breakStorage(null);
  clickButton('Try again');
  await waitFor(async () => expect((await findCard()).textContent).toContain('In my words?'));
  expect(await readEventKinds()).toEqual(['sectionRead', 'textsWritten']);
});

test('a notice says that a card was postponed or suspended, and its Undo button brings the card back', async () => {
  await setUpLearner();
  await renderReview();
  const firstCard = await findOpenCardId();
  const findNotice = (text: string) => screen.findByText(text, { selector: 'main *' });
  await chooseCardOption('Not today');
  await findNotice('Postponed. It comes back tomorrow.');
  expect(screen.getByRole('status').textContent).toBe('Postponed. It comes back tomorrow.');
  const secondCard = await findOpenCardId();
  expect(secondCard).not.toBe(firstCard);
  await chooseCardOption('Suspend');
  const notice = (await findNotice('Suspended. You can unsuspend it in Flashcards.')).parentElement;
  expect(await readEventKinds()).toEqual(['sectionRead', 'cardBuried', 'cardSuspended']);
  fireEvent.click(within(notice ?? document.body).getByRole('button', { name: 'Undo' }));
  await waitFor(async () => expect(await readEventKinds()).toContain('cardResumed'));
  expect(await findOpenCardId()).toBe(secondCard);
  expect(screen.queryByText(/^(Postponed|Suspended)\./, { selector: 'main *' })).toBeNull();
  await chooseCardOption('Suspend');
  await findNotice('Suspended. You can unsuspend it in Flashcards.');
  await revealAndGrade(/^Good/);
  // Two of the five cards have left the review: one was postponed and one suspended.
  await screen.findByText('2 of 3');
  expect(screen.queryByText(/^(Postponed|Suspended)\./, { selector: 'main *' })).toBeNull();
});

test('a reworded card shows the learner’s wording until they restore the original', async () => {
  await setUpLearner();
  await renderReview();
  await findCard();
  await chooseCardOption('Edit');
  const questionField = await screen.findByRole('textbox', { name: 'Question' });
  expect(document.activeElement).toBe(questionField);
  fireEvent.input(questionField, { target: { value: '  Who waits? ' } });
  fireEvent.input(screen.getByRole('textbox', { name: 'Answer' }), { target: { value: 'I do.' } });
  clickButton('Save');
  expect(await screen.findByText('Who waits?')).toBeTruthy();
  clickButton('Show answer');
  expect(screen.getByText('I do.')).toBeTruthy();
  await screen.findByText(/You’ve edited this card/);
  await chooseCardOption('Edit');
  await screen.findByRole('textbox', { name: 'Question' });
  clickButton('Restore original');
  expect(await screen.findByText('Question of watch-1?')).toBeTruthy();
});

test('a card with a new major revision starts again, and the page says why', async () => {
  await setUpLearner((fixture) => {
    withManyCards(2)(fixture);
    fixture.cards = fixture.cards.map((card) =>
      card.id === 'watch-2' ? { ...card, rev: '2.0', revReason: 'The watch was longer.' } : card,
    );
  });
  await appendGrade(services, 'watch-2', 'easy');
  await renderReview();
  expect(await findOpenCardId()).toBe('watch-1');
  expect(screen.queryByText(/starts over/)).toBeNull();
  await revealAndGrade(/^Easy/);
  await screen.findByText('2 of 2');
  // The reason could give the answer away, so it comes with the answer.
  await waitFor(() => expect(screen.queryByText(/starts over/)).toBeNull());
  clickButton('Show answer');
  expect(await screen.findByText(/starts over: The watch was longer/)).toBeTruthy();
  await waitAndReadAnswer();
  clickButton(/^Good/);
  await screen.findByText('Today’s cards are done');
  expect(await unwrapValue(services.progress.row('card', 'watch-2'))).toMatchObject({ major: 2, reps: 1 });
});

test('if the log can’t be read, the page says so, and the learner can try again', async () => {
  await setUpLearner();
  services.breakStorage({ kind: 'blocked' });
  await renderReview();
  const retryButton = await screen.findByRole('button', { name: 'Try again' });
  expect(screen.queryByRole('button', { name: 'Undo' })).toBeNull();
  services.breakStorage(null);
  fireEvent.click(retryButton);
  expect(await findOpenCardId()).toBe('watch-1');
  await waitFor(() => expect(screen.queryByRole('button', { name: 'Try again' })).toBeNull());
});

test('the review doesn’t open if the deck can’t be loaded', async () => {
  const content = fixtureContent();
  const deck = () => Promise.reject(new Error('no deck'));
  await expect(reviewScreen.load({}, { ...content, deck })).rejects.toThrow('no deck');
});

test('an unsaved rewording survives a reload, unless the learner has discarded it', async () => {
  await setUpLearner();
  const reopenEditor = async () => {
    cleanup();
    await renderReview();
    await findCard();
    await chooseCardOption('Edit');
    return screen.findByRole<HTMLTextAreaElement>('textbox', { name: 'Question' });
  };
  fireEvent.input(await reopenEditor(), { target: { value: 'Why two watches?' } });
  expect((await reopenEditor()).value).toBe('Why two watches?');
  clickButton('Save');
  await waitFor(async () => expect(await readEventKinds()).toContain('textsWritten'));
  fireEvent.input(await reopenEditor(), { target: { value: 'Something else' } });
  fireEvent.click(await screen.findByRole('button', { name: 'Restore original' }));
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  expect((await reopenEditor()).value).toBe('Question of watch-1?');
});

test.each(['to my calendar', 'no answer'])('after "%s", a review doesn’t offer the reminder again', async (name) => {
  const finishReview = async () => {
    cleanup();
    await setUpLearner(withManyCards(1));
    await renderReview();
    await findCard();
    await revealAndGrade(/^Good/);
    await screen.findByRole('link', { name: 'Stop here' });
  };
  localStorage.clear();
  await finishReview();
  const offer = screen.getByText(/review reminder/).textContent;
  await waitFor(() => expect(isDismissed('reminderDismissed')).toBe(true));
  if (name !== 'no answer') {
    clickButton(new RegExp(name));
    await waitFor(() => expect(screen.queryByText(/review reminder/)).toBeNull());
    await waitFor(async () =>
      expect(offer).toContain(formatHour((await readSettings(services.progress)).reminderHour)),
    );
  }
  await finishReview();
  expect(screen.queryByText(/review reminder/)).toBeNull();
});

test('a screen reader hears the position after the question, and the note after the answer', async () => {
  await setUpLearner((fixture) => {
    withManyCards(2)(fixture);
    fixture.cards = fixture.cards.map((card) => ({ ...card, note: 'Keep the log.' }));
  });
  const getDescription = () => document.getElementById(document.activeElement?.getAttribute('aria-describedby') ?? '');
  await renderReview();
  await findCard();
  expect(getDescription()?.textContent).toBe('Card 1 of 2');
  clickButton('Show answer');
  expect(getDescription()?.textContent).toBe('Keep the log.');
  await waitAndReadAnswer();
  clickButton(/^Good/);
  await waitFor(() => expect(getDescription()?.textContent).toBe('Card 2 of 2'));
});

test('a card that was missed before the learner left the review doesn’t count as known at the end', async () => {
  await setUpLearner(withManyCards(3));
  await renderReview();
  await screen.findByText('1 of 3');
  await revealAndGrade(/^Again/);
  await waitFor(async () => expect(await readEventKinds()).toContain('cardGraded'));
  cleanup();
  history.replaceState(null, '', '/');
  await renderReview();
  for (const counter of ['2 of 3', '3 of 3', '3 of 3 · retry 1']) {
    await screen.findByText(counter);
    await revealAndGrade(/^Good/);
  }
  await screen.findByRole('heading', { name: 'You remembered 2 of 3' });
});

test('the end of the review has one node per card, lights those known on the first try, and leads to the day’s next step', async () => {
  await setUpLearner(withManyCards(3));
  const { container } = await renderReview();
  for (const [counter, gradeButton] of [
    ['1 of 3', /^Again/],
    ['2 of 3', /^Good/],
    ['3 of 3', /^Good/],
    [/retry 1/, /^Good/],
  ] as const) {
    await screen.findByText(counter);
    await revealAndGrade(gradeButton);
  }
  await screen.findByRole('heading', { name: 'You remembered 2 of 3' });
  // Every card has a plain circle. A lit node has a second circle on top, which has `data-step`.
  expect(container.querySelectorAll('circle[cx]:not([data-step])')).toHaveLength(3);
  expect(container.querySelectorAll('circle[data-step]')).toHaveLength(2);
  expect(
    screen
      .getAllByRole('link')
      .filter((link) => !link.closest('header'))
      .map((link) => link.textContent),
  ).toEqual(['Crossing', 'Stop here', 'Take the Crossing quiz 3 min']);
});

test('new cards that replace suspended ones are offered before the review is called done', async () => {
  await setUpLearner();
  await appendTestEvents(services, { kind: 'settingChanged', name: 'newCardsPerDay', value: 1 });
  await renderReview();
  await findCard();
  await chooseCardOption('Suspend');
  await screen.findByRole('heading', { name: 'Done for now' });
  clickButton(/^Review 1 card/);
  expect(await findOpenCardId()).toBe('watch-2');
});

test('the main button at the end of a short review asks the rest of the day’s cards, as Today’s does', async () => {
  // Limit the review to one card, which leaves four of the five.
  location.hash = '1';
  onTestFinished(() => void (location.hash = ''));
  await setUpLearner();
  await renderReview();
  await findCard();
  await revealAndGrade(/^Good/);
  fireEvent.click(await screen.findByRole('button', { name: /^Review 4 cards/ }));
  await screen.findByText('2 of 5');
  expect((await findCard()).contains(document.activeElement)).toBe(true);
});

test('the notice on a course card that keeps being missed offers its lesson', async () => {
  await setUpLearner(withManyCards(1));
  for (let day = 0; day < 5; day++) {
    await appendGrade(services, 'watch-1', 'again');
    services.advanceTime({ days: 1 });
  }
  await renderReview();
  await findCard();
  clickButton('Show answer');
  expect((await screen.findByRole('link', { name: /its section/ })).getAttribute('href')).toMatch(/two-harbours\/#./);
});

test('an own card can be edited in the review once it’s been missed on five days', async () => {
  services = fakeServices();
  await importCards(services, numberedCards(1));
  const [card] = listOwnCardIds(await unwrapValue(services.progress.row('ownDeck', 'all')));
  for (let day = 1; day <= 5; day++) {
    await appendGrade(services, card!, 'again');
    services.advanceTime({ days: 1 });
    cleanup();
    await renderReview();
    await press('Show answer');
    await waitUntilGradable();
    await vi.dynamicImportSettled();
    if (day < 5) expect(screen.queryByRole('button', { name: 'Edit' })).toBeNull();
  }
  await screen.findByText(/missed this card on 5 days/);
  await press('Edit');
  fireEvent.input(await screen.findByLabelText('Answer'), { target: { value: 'Shorter.' } });
  await press('Save');
  await within(await findCard()).findByText('Shorter.');
});

test('a slow review stops when its time is up, and says how many cards are still due', async () => {
  services = fakeServices(fixtureContent(withManyCards(10)));
  await appendTestEvents(
    services,
    { kind: 'sectionRead', section: 'two-harbours', module: '9.1' },
    { kind: 'settingChanged', name: 'minutesPerDay', value: 5 },
  );
  for (const card of generateCardIds(10)) await appendGrade(services, card, 'hard');
  services.advanceTime({ days: 2 });
  await renderReview();
  for (let position = 1; position <= 5; position++) {
    await screen.findByText(`${position} of 10`);
    services.advanceTime({ ms: 60_000 });
    await revealAndGrade(/^Good/);
  }
  await screen.findByText(/^The time was up after 5 of 10 cards\. 5 more cards are due/);
});

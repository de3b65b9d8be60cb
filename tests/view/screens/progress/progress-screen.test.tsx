import { cleanup, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { listOwnCardIds } from '#study/planner/collection.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { courseRecordScreen } from '#view/screens/progress/course-record-screen.tsx';
import { progressScreen } from '#view/screens/progress/progress-screen.tsx';
import { ContentUnavailable } from '#device/services/content/content-service.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { addCase } from '#tests/authoring/case-fixture.ts';
import { createDailyLearner } from '#tests/support/daily-learner.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { importCards, numberedCards } from '#tests/support/own-cards.ts';
import { buildFinishedQuiz } from '#tests/support/quiz-events.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';

let services: FakeServices;
beforeEach(() => {
  services = fakeServices();
});

const renderProgress = async () => {
  cleanup();
  await renderScreen(progressScreen, {}, services);
  await screen.findByRole('link', { name: /^History and course record/ });
};
const withinSection = (name: string | RegExp) =>
  within(screen.getByRole('heading', { name }).closest('details, section') as HTMLElement);
const readHeadline = () =>
  screen.getAllByRole('heading', { name: /(done|mastered)$/ }).map(({ textContent }) => textContent);
const readCheckScore = () => withinSection('Scores').getByRole('link', { name: /^9\.1/ }).textContent;
const listDoneParts = () =>
  [...document.querySelectorAll<HTMLElement>('[data-done]')].map(({ dataset }) => dataset.part);
const readFigures = () => withinSection(/^You remember/).getByText(/^\d+ remembered$/).parentElement?.textContent;

const lessonIds = { section: 'two-harbours', module: '9.1' };
const sectionReadEvent: EventBody = { kind: 'sectionRead', ...lessonIds };
const skipEvent: EventBody = { kind: 'sectionMarked', ...lessonIds, isKnown: true };
const passedQuiz = buildFinishedQuiz('quiz-crossing', 5);
const buildCheckFinished = (correctCount: number, attempt = 'a1', passed = correctCount >= 8): EventBody => ({
  ...{ kind: 'checkFinished', attempt, module: '9.1' },
  ...{ right: correctCount, of: 10, passed },
});

/** Logs a wrong answer to the check question `item`, which also grades its card Again. */
async function answerWrongly(card: string, confidence: 'sure' | 'think') {
  const outcome = createCardGradedEvent(await unwrapValue(previewGrades(services, card, 1)), 'again', 'review', 0);
  await appendTestEvents(services, {
    ...{ kind: 'checkAnswered', attempt: 'a1', module: '9.1', item: card, objective: 'cross-in-fog' },
    ...{ response: { kind: 'single', chosen: 'ahead' }, isRight: false, score: 0, confidence, card, major: 1, outcome },
  });
}

test('a new learner sees the course ahead, with no chart, no rules and nothing that the course lacks', async () => {
  await renderProgress();
  expect(readHeadline()).toEqual(['0 of 1 section done', '0 of 1 concept mastered']);
  expect(screen.getByRole('link', { name: 'Crossing' }).getAttribute('href')).toBe('/concepts/crossing/');
  expect(screen.getByText('How mastery works').closest('details')!.open).toBe(false);
  expect(screen.queryByText(/^(Weak spot|You remember \d|All attempts)/)).toBeNull();
  // This course has no puzzles, no cases and no exam.
  expect(document.body.textContent).not.toMatch(/puzzle|exam|case/i);
});

test.each([
  ['read', [sectionReadEvent], 'Not taken'],
  ['skipped', [skipEvent], 'Not taken'],
  ['read before a failed check', [sectionReadEvent, buildCheckFinished(6)], '6 of 10 not passed yet'],
])('a section that was %s is done, and lights only its own segment', async (_how, events, score) => {
  await appendTestEvents(services, ...events);
  await renderProgress();
  expect(readHeadline()).toEqual(['1 of 1 section done', '0 of 1 concept mastered']);
  expect(document.querySelectorAll('[data-lit]')).toHaveLength(1);
  expect(readCheckScore()).toBe(`9.1 Crossing ${score}`);
  expect(listDoneParts()).toEqual(['lesson']);
});

test('the cases have a score once one is answered, which says that it counts first answers', async () => {
  const learner = await createDailyLearner(fixtureContent((fixture) => void addCase(fixture)));
  services = { ...fakeServices(learner.services.content), ...learner.services };
  await learner.check('9.1', 10);
  await renderProgress();
  expect(screen.queryByRole('link', { name: /^Cases/ })).toBeNull();
  await learner.answerCase(() => false);
  learner.wait(2);
  await learner.answerCase();
  await renderProgress();
  const link = withinSection('Scores').getByRole('link', { name: 'Cases 0 of 1 right first time' });
  expect(link.getAttribute('href')).toBe('/questions/');
});

test('staying away lowers the chart and flags the concept here and in the record, but it stays mastered', async () => {
  await appendTestEvents(services, buildCheckFinished(9), ...passedQuiz);
  for (const days of [0, 7]) {
    services.advanceTime({ days });
    for (const { id } of (await services.content.deck()).cards) await appendGrade(services, id);
  }
  await renderProgress();
  await screen.findByRole('link', { name: 'You finished the course on 22 November' });
  screen.getByRole('row', { name: 'Crossing Mastered' });
  expect(readFigures()).toBe('3 remembered');

  services.advanceTime({ days: 100 });
  await renderProgress();
  expect(readHeadline()[1]).toBe('1 of 1 concept mastered');
  expect(readFigures()).toBe('0 remembered · 3 to refresh');
  within(screen.getByRole('img', { name: /: 0 on 21 November 2026, 3 on .*, 0 today$/ })).getByText('3 cards');
  screen.getByRole('row', { name: /^Crossing Mastered\s?Needs a refresh$/ });
  cleanup();
  await renderScreen(courseRecordScreen, {}, services);
  await screen.findByRole('row', { name: /Needs a refresh$/ });
});

test('unseen cards are counted apart from missed ones, and there’s no chart until one is remembered', async () => {
  await appendGrade(services, 'ferry-needs-two', 'again');
  await renderProgress();
  expect(readFigures()).toBe('0 remembered · 1 to refresh · 2 not seen yet');
  expect(withinSection('You remember 0 of 3 cards').queryByRole('img')).toBeNull();
});

test('no mastery is shown if the course’s cards can’t be loaded', async () => {
  services = fakeServices({ ...services.content, deck: () => Promise.reject(new ContentUnavailable('cards.json')) });
  await appendTestEvents(services, sectionReadEvent);
  await renderProgress();
  expect(readHeadline()).toEqual(['1 of 1 section done']);
  expect(screen.getByRole('row', { name: 'Crossing' }).children).toHaveLength(1);
  screen.getByText(/haven’t been downloaded yet/);
});

test('a weak spot has its concept and its reason, until it’s right on a later day', async () => {
  await appendGrade(services, 'ferry-needs-two', 'again');
  services.advanceTime({ days: 1 });
  await appendGrade(services, 'ferry-needs-two', 'again');
  await appendGrade(services, 'ferry-needs-two', 'good');
  services.advanceTime({ days: 1 });
  await renderProgress();
  const [spot, button] = withinSection('Weak spot').getAllByRole('link');
  expect(spot?.textContent).toMatch(/Crossing: missed a card more than once$/);
  expect(spot?.getAttribute('href')).toBe('/learn/9.1/two-harbours/');
  expect(button?.getAttribute('href')).toBe('/review/?pick=ferry-needs-two&ideas=two-harbours&from=progress');
  await appendGrade(services, 'ferry-needs-two');
  await waitFor(() => expect(screen.queryByText('Weak spot')).toBeNull());
});

test('a learner who only has their own cards sees how many of those they remember', async () => {
  await importCards(services, numberedCards(4));
  await renderProgress();
  screen.getByRole('heading', { name: 'You have 4 cards of your own' });
  const [card = ''] = listOwnCardIds(await unwrapValue(services.progress.row('ownDeck', 'all')));
  await appendGrade(services, card);
  services.advanceTime({ days: 6 });
  await renderProgress();
  withinSection('You remember 1 of your 4 cards').getByText('1 more than a week ago');
  expect(readFigures()).toBe('1 remembered · 3 not seen yet');
  screen.getByRole('heading', { name: 'Your reviews' });
  expect(screen.queryByRole('table')).toBeNull();
});

test('every number on Progress and its history page matches an independent count of one short log', async () => {
  services = fakeServices(fixtureContent(withManyCards(8)));
  const gradeWatchCards = async (cardNumbers: readonly number[], grade: 'good' | 'again') => {
    for (const cardNumber of cardNumbers) await appendGrade(services, `watch-${cardNumber}`, grade);
  };
  // By the end, 22 November is outside the chart. On 23 November, the only activity is an answer in a lesson.
  await appendTestEvents(services, sectionReadEvent);
  await gradeWatchCards([1, 2, 3, 4, 5, 6, 7, 8], 'good');
  services.advanceTime({ days: 1 });
  await appendTestEvents(services, { kind: 'promptAnswered', prompt: 'two-harbours#one', choice: 'a', isRight: true });
  // On 2 December, seven cards are recalled, and one is missed and retried.
  services.advanceTime({ days: 9 });
  await gradeWatchCards([8], 'again');
  await gradeWatchCards([1, 2, 3, 4, 5, 6, 7, 8], 'good');
  await appendTestEvents(services, buildCheckFinished(9, 'a0'), ...passedQuiz);
  // On 22 December, five cards are recalled. The other three are missed in a retake of the check,
  // which isn't charted.
  services.advanceTime({ days: 20 });
  await gradeWatchCards([1, 2, 3, 4, 5], 'good');
  for (const cardNumber of [6, 7, 8]) await answerWrongly(`watch-${cardNumber}`, 'think');
  await appendTestEvents(services, buildCheckFinished(7), {
    kind: 'textsWritten',
    of: 'note',
    version: 'one',
    edits: [{ key: 'two-harbours#letter-and-reply', texts: { text: 'Hm.' } }],
  });
  await renderProgress();
  expect(readHeadline()).toEqual(['1 of 1 section done', '1 of 1 concept mastered']);
  expect(readCheckScore()).toBe('9.1 Crossing 9 of 10 passed');
  expect(readFigures()).toBe('5 remembered · 3 to refresh');
  withinSection('Weak spot').getByText(/: missed 3 questions$/);
  cleanup();
  await renderScreen(courseRecordScreen, {}, services);
  await screen.findByText('1 of 1 section done · latest attempt: 7 of 10');
  screen.getByText('4 days of study in total');
  screen.getByRole('img', { name: 'You studied on 23 November, and on 2 and 22 December' });
  await screen.findByRole('link', { name: /^Your notes and bookmarks\s1$/ });
  // The two charted days have 7 + 5 = 12 recalls and 1 miss, and 12 of 13 is 92 %.
  for (const text of [
    '92 %',
    '12 remembered',
    '1 missed',
    '8',
    '23 November',
    /23 December, with 3 cards in about 1 minute/,
  ]) {
    withinSection('Your reviews').getByText(text);
  }
  expect(
    withinSection('Your reviews')
      .getAllByRole('listitem')
      .map(({ textContent }) => textContent),
  ).toEqual(['Wednesday 2 December: 7 remembered, 1 missed', 'Tuesday 22 December: 5 remembered, 0 missed']);
});

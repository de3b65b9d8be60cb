import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, test, vi } from 'vitest';
import { buildDrillFromMetadata } from '#study/drills/build-drill.ts';
import { buildDrillMetadata, type DrillLevel } from '#study/assessment/drill-metadata.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import { conceptScreen } from '#view/screens/concepts/concept-screen.tsx';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { drillScreen } from '#view/screens/practise/drill-screen.tsx';
import { mixedScreen } from '#view/screens/attempt/quiz/mixed-screen.tsx';
import { createLessonModel } from '#view/screens/lesson/lesson-model.ts';
import { SectionQuestions } from '#view/screens/lesson/section-questions.tsx';
import { loadNewQuestion, loadMissedQuestions } from '#view/screens/review/load-questions.ts';
import { reviewScreen } from '#view/screens/review/review-screen.tsx';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { addTwin, validDrillFamily } from '#tests/authoring/fixture.ts';
import { getCorrectAnswerTexts } from '#tests/study/drills/guessers.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { readReview } from '#tests/support/read-review.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';
import { getFullQuestionText } from '#content/questions/question-text.ts';

const SEED = 4;
const family = {
  ...validDrillFamily(),
  concept: 'bridge',
  cards: ['reply-is-lost', 'ferry-needs-two', 'water-is-between'],
} as const;
let services: FakeServices;

beforeEach(async () => {
  const content = fixtureContent((fixture) => {
    fixture.drills.push(family);
    fixture.items = fixture.items.filter(({ kind }) => kind === 'single');
  });
  services = { ...fakeServices(content), newSeed: () => SEED };
  await appendTestEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
});

const readGrades = async () =>
  (await unwrapValue(services.progress.events())).flatMap((event) => {
    if (!isKnownEvent(event)) return [];
    if (event.kind === 'quizAnswered') return event.outcome?.grade ?? [];
    return event.kind === 'cardGraded' ? event.grade : [];
  });

/**
 * Waits until the button is enabled, advances the clock so that the click isn't taken for a double tap, and clicks it.
 */
async function clickAfterReading(name: string | RegExp) {
  const button = await screen.findByRole('button', { name });
  await waitFor(() => expect(button.getAttribute('aria-disabled')).toBeNull());
  services.advanceTime({ ms: MIN_READING_MS });
  fireEvent.click(button);
}

/**
 * Submits a correct or a wrong answer. It finds the correct one by generating the same drill from `level` and `SEED`.
 */
async function answerDrill(level: DrillLevel, isRight: boolean) {
  const [correctText = ''] = getCorrectAnswerTexts(buildDrillFromMetadata(buildDrillMetadata(family, level, SEED)));
  const [option] = screen.getAllByRole('radio', { name: (name) => name.includes(correctText) === isRight });
  if (option) fireEvent.click(option);
  await clickAfterReading('Submit');
}

const listMissMarks = () => document.querySelectorAll('[data-progress] [data-missed]');

/** Answers one drill per entry of `levels`, all correctly or all wrongly, and checks that each has that level. */
async function answerSet(levels: readonly DrillLevel[], isRight: boolean) {
  for (const [index, level] of levels.entries()) {
    expect(screen.getByText(`Level ${level} of 3`)).toBeTruthy();
    await answerDrill(level, isRight);
    expect(listMissMarks()).toHaveLength(isRight ? 0 : index + 1);
    await clickAfterReading('Next');
  }
}

test('a family’s drills adapt their level to the answers, pause after five, and only grade their card once', async () => {
  await renderScreen(drillScreen, { family: family.id }, services);
  await clickAfterReading('Start');
  // The level rises after two correct answers in a row at the same level, and drops after each miss.
  await answerSet([1, 1, 2, 2, 3], true);
  expect(screen.getByText(/a good place to stop/)).toBeTruthy();
  await clickAfterReading('Five more');
  await answerSet([3, 2, 1, 1, 1], false);
  expect(screen.getByRole('heading', { name: '0 of 5 right' })).toBeTruthy();
  await expect.poll(readGrades).toEqual(['again']);
});

test('a reload keeps the learner’s position in a set, and doesn’t count any answer twice', async () => {
  await renderScreen(drillScreen, { family: family.id }, services);
  await clickAfterReading('Start');
  await answerDrill(1, true);
  cleanup();
  await renderScreen(drillScreen, { family: family.id }, services);
  await clickAfterReading('Next');
  await answerSet([1, 2, 2, 3], true);
  expect(screen.getByRole('heading', { name: '5 of 5 right' })).toBeTruthy();
});

test('a drill family resumes at the level where the learner left it', async () => {
  for (const level of [1, 1, 2, 2]) {
    await appendTestEvents(services, { kind: 'drillAnswered', family: family.id, level, isRight: true });
  }
  await renderScreen(drillScreen, { family: family.id }, services);
  expect(await screen.findByText(/^You’ll continue at level 3 of 3/)).toBeTruthy();
  await clickAfterReading('Start');
  await answerDrill(3, false);
  // The four earlier answers, plus this one.
  await waitFor(async () => expect((await unwrapValue(services.progress.rows('day')))[0]?.questions).toBe(5));
});

/** Turns new cards off, because two of them would come before the missed questions. */
async function openTomorrowsReview() {
  await appendTestEvents(services, { kind: 'settingChanged', name: 'newCardsPerDay', value: 0 });
  services.advanceTime({ days: 1 });
  await renderScreen(reviewScreen, {}, services);
}

test('the next review asks the missed questions again, and two questions about one card only grade it once', async () => {
  const items = (await services.content.check('9.1'))?.items ?? [];
  const card = items[0]?.card ?? '';
  const missedItems = items.filter((item) => item.card === card).slice(0, 2);
  await appendTestEvents(
    services,
    createCardGradedEvent(await unwrapValue(previewGrades(services, card, 1)), 'again', 'recall', 0),
  );
  for (const { id } of missedItems) {
    await appendTestEvents(services, { kind: 'questionAnswered', item: id, module: '9.1', card, isRight: false });
  }
  await openTomorrowsReview();
  for (const prompt of missedItems.map(getFullQuestionText)) {
    await screen.findByRole('heading', { name: prompt });
    expect(screen.getByText('A question you missed')).toBeTruthy();
    fireEvent.click(screen.getByRole('radio', { name: /Engines ahead/ }));
    await clickAfterReading('Submit');
    await clickAfterReading('Next');
  }
  expect(missedItems).toHaveLength(2);
  await waitFor(async () => expect(await readGrades()).toEqual(['again', 'good']));
});

test.each([
  [1, false],
  [2, true],
])('a question that was missed on %i days offers its lesson step before the answer: %s', async (days, isOffered) => {
  const { id, card, teaches } = (await services.content.check('9.1'))!.items[0]!;
  for (let day = 0; day < days; day++) {
    services.advanceTime({ days: 1 });
    await appendGrade(services, card, 'again');
    await appendTestEvents(services, { kind: 'questionAnswered', item: id, module: '9.1', card, isRight: false });
  }
  await openTomorrowsReview();
  await screen.findByRole('button', { name: 'Submit' });
  expect(screen.queryByRole('link', { name: 'See the section' })?.getAttribute('href')).toBe(
    isOffered ? `/learn/9.1/${teaches.replace('#', '/#')}` : undefined,
  );
});

test.each([
  ['before', false],
  ['after', true],
])(
  'Card options suspends a missed question’s card %s the answer, and Undo returns to the question',
  async (_when, isAnswered) => {
    const { id, card } = (await services.content.check('9.1'))!.items[0]!;
    await appendGrade(services, card, 'again');
    await appendTestEvents(services, { kind: 'questionAnswered', item: id, module: '9.1', card, isRight: false });
    await openTomorrowsReview();
    fireEvent.click(await screen.findByRole('radio', { name: /Engines astern/ }));
    if (isAnswered) {
      await clickAfterReading('Submit');
      await expect.poll(readGrades).toEqual(['again', 'again']);
    }
    await clickAfterReading('Card options');
    await clickAfterReading('Suspend');
    const notice = (await screen.findByText(/^Card suspended/, { ignore: '[aria-live] *, [aria-live]' }))
      .parentElement!;
    expect((await unwrapValue(services.progress.row('card', card)))?.isSuspended).toBe(true);
    fireEvent.click(notice.querySelector('button')!);
    await screen.findByRole('button', { name: isAnswered ? 'Next' : 'Submit' });
    expect(notice.isConnected).toBe(false);
  },
);

test('a missed twin comes back unchanged, so the same mistake is wrong again, and it shows the deciding fact', async () => {
  services = { ...fakeServices(fixtureContent((fixture) => void addTwin(fixture))), newSeed: () => SEED };
  const [, missedTwin] = ((await services.content.check('9.1'))?.items ?? []).filter((item) => item.twin);
  const { id, card } = missedTwin!;
  await appendTestEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
  await appendTestEvents(
    services,
    createCardGradedEvent(await unwrapValue(previewGrades(services, card, 1)), 'again', 'recall', 0),
  );
  await appendTestEvents(services, { kind: 'questionAnswered', item: id, module: '9.1', card, isRight: false });
  await openTomorrowsReview();
  await screen.findByRole('heading', { name: getFullQuestionText(missedTwin!) });
  expect(screen.getByText('A question you missed')).toBeTruthy();
  expect(screen.queryByText('With one fact changed')).toBeNull();
  fireEvent.click(screen.getByRole('radio', { name: /Engines ahead/ }));
  await clickAfterReading('Submit');
  const twinSection = screen.getByText('With one fact changed').parentElement!;
  expect([...twinSection.querySelectorAll('dt, dd, p')].map(({ textContent }) => textContent)).toEqual([
    'Instead of',
    'There is fog',
    'Suppose',
    'The day is clear',
    'The answer would then be: Engines ahead now',
  ]);
  expect(document.activeElement?.textContent).toMatch(/In the fog, ahead has its own reason/);
  await waitFor(async () => expect(await readGrades()).toEqual(['again', 'again']));
});

test('a concept’s page links to its drills', async () => {
  await renderScreen(conceptScreen, { concept: 'crossing' }, services);
  expect(screen.getByRole('link', { name: family.title }).getAttribute('href')).toBe(
    '/practise/drills/compare-vectors/',
  );
});

test('the mixed quiz offers a drill after a miss, and has drills among its questions', async () => {
  await renderScreen(mixedScreen, {}, services);
  fireEvent.click(await screen.findByRole('radio', { name: /Engines astern now/ }));
  await clickAfterReading('Submit');
  await waitFor(() => expect(listMissMarks()).toHaveLength(1));
  await clickAfterReading(/^Try another/);
  await answerDrill(1, false);
  await clickAfterReading('Next');
  expect(screen.getByText(/^Question 2 of/)).toBeTruthy();
  await answerDrill(2, true);
  expect(screen.getByText('Correct.')).toBeTruthy();
  await expect.poll(readGrades).toEqual(['again']);
});

/**
 * Grades three cards well enough to earn a drill, which logs four grades. Then starts a review and grades its first
 * card Easy, so the drill is next.
 */
async function reviewUntilDrill() {
  await appendGrade(services, 'reply-is-lost', 'good');
  services.advanceTime({ days: 1 });
  for (const card of family.cards) await appendGrade(services, card, 'good');
  services.advanceTime({ days: 30 });
  await renderScreen(reviewScreen, {}, services);
  await clickAfterReading('Show answer');
  await vi.dynamicImportSettled();
  await clickAfterReading(/^Easy/);
  await screen.findByText(/quiz question in place of/);
}

test('in a review, answering a drill grades its card immediately, and undoing that shows the card itself', async () => {
  await reviewUntilDrill();
  await answerDrill(1, true);
  // Skip the four grades that were logged before the review.
  await expect.poll(async () => (await readGrades()).slice(4)).toEqual(['easy', 'good']);
  // The counter doesn't advance while the drill's explanation is open.
  expect(screen.getByText('2 of 3')).toBeTruthy();
  const outcome = await screen.findByText(/counts as Good.*back in/);
  expect(document.activeElement?.getAttribute('aria-describedby')).toBe(outcome.id);
  await expect
    .poll(() => screen.getByRole('button', { name: 'Undo' }).matches('[aria-disabled=true], :disabled'))
    .toBe(false);
  await clickAfterReading('Undo');
  expect(await screen.findByRole('group', { name: 'Card' })).toBeTruthy();
  expect(screen.getByText('2 of 3')).toBeTruthy();
  await expect.poll(async () => (await unwrapValue(services.progress.events())).at(-1)?.kind).toBe('gradeUndone');
});

test('all missed drills come back, and their review gets no new drill', async () => {
  for (const card of family.cards) await appendGrade(services, card, 'good');
  services.advanceTime({ days: 7 });
  expect(await loadNewQuestion(services, await readReview(services))).toHaveLength(1);
  const [card] = family.cards;
  await appendTestEvents(
    services,
    createCardGradedEvent(await unwrapValue(previewGrades(services, card, 1)), 'again', 'recall', 0),
  );
  for (const seed of [1, 2]) {
    await appendTestEvents(services, {
      kind: 'questionAnswered',
      item: buildDrillMetadata(family, 2, seed).id,
      module: '9.1',
      card,
      isRight: false,
    });
  }
  services.advanceTime({ days: 1 });
  const queue = await readReview(services);
  expect(await loadMissedQuestions(services, queue)).toHaveLength(2);
  expect(await loadNewQuestion(services, queue)).toEqual([]);
  expect(await loadNewQuestion(services, { ...queue, missed: [] })).toHaveLength(1);
});

test('after a missed drill, the card itself comes back in the same review', async () => {
  await reviewUntilDrill();
  await answerDrill(1, false);
  await clickAfterReading('Next');
  await clickAfterReading('Show answer');
  await clickAfterReading(/^Good/);
  await screen.findByText('3 of 3 · retry 1');
  expect(screen.getByRole('group', { name: 'Card' })).toBeTruthy();
  // Skip the four grades that were logged before the review.
  expect((await readGrades()).slice(4)).toEqual(['easy', 'again', 'good']);
});

test('the learner can ask for the card instead of its drill', async () => {
  await reviewUntilDrill();
  await clickAfterReading('Show the card instead');
  expect(screen.getByRole('group', { name: 'Card' })).toBeTruthy();
  expect(await screen.findByText('2 of 3')).toBeTruthy();
});

test('a missed question in a deeper section offers a drill, and then the section continues', async () => {
  const bank = await services.content.check('9.1');
  if (!bank) throw new Error('The fixture has no check.');
  const items = bank.items.filter(({ kind }) => kind === 'single').slice(0, 2);
  const content = (await services.content.module('9.1'))!;
  const model = { ...createLessonModel(services, content, content.sections[0]!), quizItems: items };
  const View = () => <SectionQuestions bank={{ ...bank, drills: [] }} model={model} />;
  await renderScreen({ ...mixedScreen, View }, {}, services);
  fireEvent.click(await screen.findByRole('radio', { name: /Engines astern now/ }));
  await clickAfterReading('Submit');
  await clickAfterReading('Try a similar question');
  expect(screen.getByText('Quiz · not scored')).toBeTruthy();
  await answerDrill(1, true);
  await clickAfterReading('Next');
  expect(screen.getByText(/^Question 2 of 2/)).toBeTruthy();
});

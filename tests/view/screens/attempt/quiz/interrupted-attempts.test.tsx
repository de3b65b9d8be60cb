/** Attempts that meet another tab, another device, the end of the day, a wrong clock or a full disk. */
import { cleanup, fireEvent, screen } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import type { Assessment } from '#study/assessment/assessment.ts';
import { listQuestionIds } from '#study/assessment/attempt.ts';
import { computeMastery, findPart } from '#study/progress/mastery/mastery.ts';
import { failed } from '#base/result.ts';
import type { Services } from '#device/services/services.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { START_FRAGMENT } from '#view/features/modules/quiz-paths.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { createAttemptModel, type AttemptModel } from '#view/screens/attempt/attempt-model.ts';
import { checkScreen } from '#view/screens/attempt/check/check-screen.tsx';
import { examScreen } from '#view/screens/attempt/quiz/exam-screen.tsx';
import { quizScreen } from '#view/screens/attempt/quiz/quiz-screen.tsx';
import { answerOpenItem, settle, takeAttempt } from '#tests/support/attempt-taker.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { loadAssessments } from '#tests/support/load-assessments.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const content = createPinnedContent();
const { checks, quizzes, exam } = await loadAssessments(content);
const quiz = quizzes.get('raft')!;
const check = checks.get('5.1')!;
const pages = {
  check: [check, checkScreen, { module: '5.1' }],
  quiz: [quiz, quizScreen, { concept: 'raft' }],
  exam: [exam, examScreen, {}],
} as const;
let services: FakeServices;

beforeEach(() => {
  services = fakeServices(content);
});

/** A link only skips the quiz's start page once its sections are done. */
const passModule = () =>
  appendTestEvents(services, { kind: 'checkFinished', attempt: 'a', module: '5.2', right: 9, of: 10, passed: true });

async function openPage(kind: keyof typeof pages, fragment = ''): Promise<void> {
  const [, page, params] = pages[kind];
  cleanup();
  history.replaceState(null, '', `/#${fragment}`);
  await renderScreen(page as Screen<unknown>, params, services);
}

/** Continues or starts an attempt in a tab of its own, and gives these answers. */
async function answer(device: Services, assessment: Assessment, marks: readonly boolean[]): Promise<AttemptModel> {
  const model = createAttemptModel(device, assessment);
  await model.load('');
  model.resumeOrBegin();
  for (const isRight of marks) {
    await answerOpenItem(model, isRight);
    model.next();
  }
  await settle(model);
  return model;
}

const copyLog = async (from: Services, to: Services) =>
  unwrapValue(to.progress.merge(await unwrapValue(from.progress.events())));

function createLaptop(): Services {
  let tokenCount = 0;
  return { ...services, progress: createMemoryStore(() => `laptop${++tokenCount}`) };
}

async function readQuizPart() {
  const masteries = computeMastery(await unwrapValue(readCollection(services)));
  return findPart(
    masteries.find(({ concept }) => concept.id === 'raft')!,
    'quiz',
  );
}

const getFragment = (link: HTMLElement) => link.getAttribute('href')!.slice(1);

test('if two devices each take the day’s quiz, both results are listed and the pass counts', async () => {
  const laptop = createLaptop();
  await takeAttempt(laptop, quiz, (_, index) => index < 2);
  services.advanceTime({ ms: 60_000 });
  await takeAttempt(services, quiz, () => true);
  await copyLog(laptop, services);
  expect(await readQuizPart()).toMatchObject({ isDone: true, result: { right: 5 } });
  await openPage('quiz');
  await screen.findByText(/^You got 5 of 5 today/);
  screen.getByRole('link', { name: /^5 of 5 · passed.*12:01/ });
  screen.getByRole('link', { name: /^2 of 5 · below the pass mark.*12:00 · doesn’t count/ });
});

test.each(['check', 'exam'] as const)(
  'if two devices finish one %s, each result opens its own answers',
  async (kind) => {
    const [assessment] = pages[kind];
    const started = (await answer(services, assessment, [true])).state.value.attempt!;
    const { items } = started;
    const scoredCount = listQuestionIds(started).length;
    const laptop = createLaptop();
    await copyLog(services, laptop);
    await answer(
      laptop,
      assessment,
      items.slice(1).map((_, index) => index > 0),
    );
    services.advanceTime({ ms: 60_000 });
    const { attempt } = (
      await answer(
        services,
        assessment,
        items.slice(1).map(() => true),
      )
    ).state.value.attempt!;
    await copyLog(laptop, services);

    await openPage(kind, attempt);
    await screen.findByRole('heading', { name: new RegExp(`${scoredCount} of ${scoredCount}$`) });
    fireEvent.click(screen.getByText('1 other attempt'));
    const otherFragment = getFragment(screen.getByRole('link', { name: new RegExp(`^${scoredCount - 1} of `) }));
    await openPage(kind, otherFragment);
    await screen.findByText(/so that result counts/);
    await openPage(kind, `${otherFragment}/2`);
    await screen.findByText(/^Not quite/);
  },
);

test('a quiz that can’t be passed any more says so, and can be finished on that day', async () => {
  await answer(services, quiz, [false, false]);
  await openPage('quiz', START_FRAGMENT);
  await screen.findByText(/can no longer get 4 right/);
  expect((await readQuizPart())?.result).toBeUndefined();
  await answer(services, quiz, [true, true, true]);
  services.advanceTime({ days: 1 });
  await openPage('quiz');
  expect(await screen.findAllByRole('link', { name: /^\d of 5/ })).toHaveLength(1);
  expect((await readQuizPart())?.result).toMatchObject({ right: 3 });
});

test('if it isn’t finished, it’s a fail on the day of its last answer, and the next day starts a new one', async () => {
  await answer(services, quiz, [true, false]);
  services.advanceTime({ days: 1 });
  const { today: lastAnswerDay } = await unwrapValue(readCollection(services));
  await answer(services, quiz, [false]);
  expect((await readQuizPart())?.result).toBeUndefined();
  services.advanceTime({ days: 1 });
  expect(await readQuizPart()).toMatchObject({ isDone: false, result: { right: 1, of: 5, day: lastAnswerDay } });
  await answer(services, quiz, [true, true, true, true, true]);
  expect(await readQuizPart()).toMatchObject({ isDone: true, result: { right: 5 } });
  await openPage('quiz');
  await openPage('quiz', getFragment(await screen.findByRole('link', { name: /^1 of 5 · below the pass mark/ })));
  await screen.findByText(/^You stopped after 3 questions/);
});

test('a lost quiz that was left on screen overnight takes no more answers', async () => {
  await passModule();
  const model = createAttemptModel(services, quiz);
  const stopWatching = model.watch();
  await model.load(START_FRAGMENT);
  for (const isRight of [false, false]) {
    await answerOpenItem(model, isRight);
    model.next();
  }
  const log = await unwrapValue(services.progress.events());
  services.advanceTime({ days: 1 });
  await answerOpenItem(model, true);
  stopWatching();
  expect(model.state.value).toMatchObject({ open: null, interruption: 'lapsed' });
  expect(await unwrapValue(services.progress.events())).toEqual(log);
});

test.each(['check', 'exam'] as const)('a tab leaves its %s when another tab starts a new attempt', async (kind) => {
  const [assessment] = pages[kind];
  const otherTab = await answer(services, assessment, [true, true]);
  await openPage(kind, 'continue');
  await screen.findByRole('img', { name: /^Question 3 of / });
  services.advanceTime({ ms: 60_000 });
  otherTab.begin();
  await screen.findAllByText(/new attempt in another tab/);
  expect(screen.queryByRole('img', { name: /^Question 3 of / })).toBeNull();
});

test('a tab follows a check that another tab continues, and then shows its result', async () => {
  await answer(services, check, [true]);
  await openPage('check', 'continue');
  await screen.findByRole('img', { name: /^Question 2 of / });
  await answer(services, check, [true]);
  await screen.findByRole('img', { name: 'Question 3 of 10, 2 answered' });
  await answer(services, check, Array<boolean>(8).fill(true));
  await screen.findByRole('heading', { name: /10 of 10/ });
  screen.getAllByText(/finished this check in another tab/);
  expect(await unwrapValue(services.progress.summary())).toMatchObject({ events: 12 });
});

test('a quiz that’s going well can be finished after another device’s fail has arrived', async () => {
  const laptop = createLaptop();
  const model = await answer(services, quiz, [true, true, true, true]);
  const stopWatching = model.watch();
  services.advanceTime({ ms: 60_000 });
  await takeAttempt(laptop, quiz, () => false);
  await copyLog(laptop, services);
  await settle(model);
  await answerOpenItem(model, true);
  stopWatching();
  expect(await readQuizPart()).toMatchObject({ isDone: true, result: { right: 5 } });
});

test('a link to retake a quiz works from that quiz’s own result', async () => {
  await passModule();
  const model = await answer(services, quiz, [false, false, false, false, false]);
  services.advanceTime({ days: 1 });
  model.openFragment(START_FRAGMENT);
  expect(model.state.value).toMatchObject({ attempt: { answers: [] }, open: { given: null } });
});

test('today’s result is the one from today, even if the clock has been ahead', async () => {
  const { attempt } = await takeAttempt(services, quiz, (_, index) => index < 2);
  services.advanceTime({ days: 365 });
  await takeAttempt(services, quiz, () => true);
  services.advanceTime({ days: -365 });
  await openPage('quiz');
  await screen.findByText(/^You got 2 of 5 today/);
  expect(getFragment(screen.getByRole('link', { name: 'See your result' }))).toBe(attempt);
  expect((await readQuizPart())?.todaysResult?.attempt).toBe(attempt);
});

test('on a full disk, a reopened quiz shows its result, an exam continues, and both say that they aren’t saved', async () => {
  const { progress } = services;
  services = { ...services, progress: { ...progress, append: async () => failed({ kind: 'quota' }) } };
  await takeAttempt(services, quiz, (_, index) => index > 0);
  await answer(services, exam, [true, true, false]);

  await openPage('quiz', START_FRAGMENT);
  await screen.findByText(/^You got 4 of 5 today/);
  await screen.findByRole('button', { name: 'Try again' });
  await openPage('exam');
  await screen.findByText(/^You’ve answered 3 of 22/);
  await screen.findByRole('button', { name: 'Try again' });
  await answer(services, exam, [true]);

  services = { ...services, progress };
  await openPage('exam');
  await screen.findByText(/^You’ve answered 4 of 22/);
  expect(services.journal.entries()).toEqual([]);
  expect(await readQuizPart()).toMatchObject({ isDone: true });
});

test('on a full disk, a reopened check lists its attempts as it does once they’re saved', async () => {
  const fullDisk: Services = {
    ...services,
    progress: { ...services.progress, append: async () => failed({ kind: 'quota' }) },
  };
  await answer(services, check, [true, false]);
  await answer(fullDisk, check, Array<boolean>(8).fill(true));
  services.advanceTime({ ms: 60_000 });
  await answer(fullDisk, check, [false]);
  const readList = async (device: Services) =>
    (await answer(device, check, [])).state.value.attempts?.map(({ attempt, answers, result }) => [
      attempt,
      answers,
      result,
    ]);
  const unsavedList = await readList(fullDisk);
  expect(unsavedList).toHaveLength(2);
  expect(await readList(services)).toEqual(unsavedList);
});

test('a link to a quiz with unread sections stops at its start page, which names the first', async () => {
  await openPage('quiz', START_FRAGMENT);
  await screen.findByText(/covers 3 sections that you haven’t read/);
  expect(screen.getByRole('link', { name: /^Read “/ }).getAttribute('href')).toBe('/learn/5.2/raft-elects-a-leader/');
  expect(await unwrapValue(services.progress.events())).toEqual([]);
});

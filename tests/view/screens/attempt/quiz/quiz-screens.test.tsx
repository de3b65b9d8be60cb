import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { findAssessedConcept, findCase } from '#study/assessment/assessment.ts';
import { START_FRAGMENT } from '#view/features/modules/quiz-paths.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { checkScreen } from '#view/screens/attempt/check/check-screen.tsx';
import { examScreen } from '#view/screens/attempt/quiz/exam-screen.tsx';
import { quizScreen } from '#view/screens/attempt/quiz/quiz-screen.tsx';
import { takeAttempt } from '#tests/support/attempt-taker.ts';
import { loadAssessments } from '#tests/support/load-assessments.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const content = createPinnedContent();
const { checks, quizzes, exam } = await loadAssessments(content);
let services: FakeServices;

beforeEach(() => {
  services = fakeServices(content);
});

async function openPage<Data>(page: Screen<Data>, fragment = '', params = {}): Promise<void> {
  cleanup();
  history.replaceState(null, '', `/#${fragment}`);
  await renderScreen(page, params, services);
}
const openQuiz = (fragment = '') => openPage(quizScreen, fragment, { concept: 'raft' });
const followLink = async (name: string | RegExp) =>
  openQuiz((await screen.findByRole('link', { name })).getAttribute('href')!.slice(1));

test('a quiz explains its rules, and starts without the lesson having been read', async () => {
  await openQuiz();
  expect(screen.getByText(/^Get 4 of 5 right to pass/)).toBeTruthy();
  await waitFor(() => expect(screen.getByRole('button', { name: 'Start' }).getAttribute('aria-disabled')).toBeNull());
  fireEvent.click(screen.getByRole('button', { name: 'Start' }));
  expect(await screen.findByRole('img', { name: 'Question 1 of 5, 0 answered' })).toBeTruthy();
});

test('a quiz’s result links each miss to its lesson, and reopens the question', async () => {
  const { attempt } = await takeAttempt(services, quizzes.get('raft')!, (_, index) => index !== 2);
  await openQuiz(attempt);
  await screen.findByRole('heading', { name: 'Passed: 4 of 5' });
  expect(screen.getByRole('link', { name: /^Read “/ }).getAttribute('href')).toMatch(/^\/learn\/5\.2\/.+#/);
  await followLink(/^Open question 3/);
  expect(await screen.findByText(/^Question 3 of 5/)).toBeTruthy();
  expect(screen.queryByRole('button', { name: 'Submit' })).toBeNull();
});

test('a quiz that was taken today only offers its result, even from a link that starts it', async () => {
  await takeAttempt(services, quizzes.get('raft')!, (_, index) => index > 1);
  await openQuiz(START_FRAGMENT);
  await screen.findByText(/^You got 3 of 5 today/);
  await followLink('See your result');
  await screen.findByRole('heading', { name: 'Not passed: 3 of 5' });
  services.advanceTime({ days: 1 });
  await openQuiz();
  expect(await screen.findByRole('button', { name: 'Retake the quiz' })).toBeTruthy();
});

test('a pass shows the concept’s row, and still counts after a failed retake', async () => {
  const { attempt } = await takeAttempt(services, quizzes.get('raft')!, () => true);
  await openQuiz(attempt);
  await screen.findByText(/counts towards mastering/);
  expect((await screen.findByRole('link', { name: /^Raft\s+In progress$/ })).getAttribute('href')).toBe(
    '/concepts/raft/',
  );
  services.advanceTime({ days: 1 });
  await openQuiz();
  await screen.findByText(/a retake can’t undo that/);
  await openQuiz((await takeAttempt(services, quizzes.get('raft')!, () => false)).attempt);
  await screen.findByText(/Your earlier pass still counts\.$/);
});

test('a result leads to Today’s next task, or else ends the day and offers the puzzle, but never leads back to the quiz', async () => {
  const expectMainPath = (path: string) =>
    waitFor(() => expect(document.querySelector('[data-primary]')?.getAttribute('href')).toBe(path));
  const [{ modules }, { masteryGoals }] = await Promise.all([content.track(), content.deck()]);
  const section = modules[0]!.sections[0]!.id;
  await appendTestEvents(
    services,
    { kind: 'settingChanged', name: 'minutesPerDay', value: 10 },
    { kind: 'sectionRead', module: '5.1', section },
  );
  const { attempt } = await takeAttempt(services, quizzes.get('raft')!, (_, index) => index > 1);
  await openQuiz(attempt);
  await expectMainPath('/');
  const puzzleId = masteryGoals.find(({ id }) => id === 'raft')?.puzzles[0]?.id;
  expect(screen.getByRole('link', { name: 'Solve the puzzle' }).getAttribute('href')).toBe(
    `/puzzles/${puzzleId}/?from=today`,
  );
  expect(document.querySelector('a[href^="/quiz/"]')).toBeNull();
  services.advanceTime({ days: 1 });
  await openQuiz(attempt);
  await expectMainPath('/review/');
});

test('the exam’s result only counts its own mistakes, and lists a section for each', async () => {
  await takeAttempt(services, checks.get('5.1')!, (_, index) => index > 1);
  services.advanceTime({ days: 1 });
  const isRight = ({ id }: { id: string }) => !['raft', 'crdts'].includes(findAssessedConcept(id, exam)?.id ?? '');
  await openPage(examScreen, (await takeAttempt(services, exam, isRight)).attempt);
  const links = within((await screen.findByRole('heading', { name: 'What to read' })).parentElement!).getAllByRole(
    'link',
  );
  expect(new Set(links.map((link) => link.getAttribute('href')!.split('/')[2]))).toEqual(new Set(['5.2', '5.3']));
  expect(links.reduce((sum, link) => sum + Number(/(\d)\smistakes?$/.exec(link.textContent)?.[1]), 0)).toBe(4);
});

test('the exam’s result only asks for the mistakes’ sections to be read if they haven’t been', async () => {
  const { attempt } = await takeAttempt(services, exam, (_, index) => index > 0);
  await openPage(examScreen, attempt);
  await screen.findByText('Your reviews bring back your mistakes, once you’ve read their sections.');
  for (const check of checks.values()) await takeAttempt(services, check, () => true);
  await openPage(examScreen, attempt);
  await screen.findByText('Your reviews bring back your mistakes.');
});

test('the exam’s result mentions missed cases, and they don’t interrupt the walk through its mistakes', async () => {
  const { attempt, items } = await takeAttempt(services, exam, (_, index) => index < 20);
  await openPage(examScreen, attempt);
  await screen.findByText(/^You missed 2\scases/);
  for (const [number, label] of [
    [21, 'Next mistake'],
    [22, 'Back to results'],
  ] as const) {
    await openPage(examScreen, `${attempt}/${number}`);
    await screen.findByRole('link', { name: label });
    if (!findCase(items[number - 1]!, exam)?.flaw) continue;
    fireEvent.click(screen.getByRole('button', { name: 'Choose a fix' }));
    await screen.findByRole('heading', { name: 'How would you fix it?' });
    screen.getByRole('link', { name: label });
  }
});

test('the exam’s result is by concept, and a second one is shown beside the first', async () => {
  /** Takes the exam, missing only this concept's questions, and opens the result. */
  const missConcept = async (conceptId: string, title: string) => {
    const { attempt } = await takeAttempt(services, exam, ({ id }) => findAssessedConcept(id, exam)?.id !== conceptId);
    await openPage(examScreen, attempt);
    await screen.findByRole('heading', { name: title });
  };
  const listColumns = () => screen.getAllByRole('columnheader').map(({ textContent }) => textContent);
  const getRow = (name: string | RegExp) => screen.getByRole('rowheader', { name }).parentElement!;

  await missConcept('raft', 'You got 18 of 20');
  expect(listColumns()).toEqual(['By concept', 'Today']);
  expect(screen.getAllByRole('rowheader')).toHaveLength(11);
  expect(within(getRow(/^Cases/)).getAllByRole('link', { name: /: correct$/ })).toHaveLength(2);
  expect(within(getRow('Raft')).getAllByRole('link', { name: /: wrong$/ })).toHaveLength(2);

  services.advanceTime({ days: 2 });
  await missConcept('latency', 'You got 18 of 20');
  expect(listColumns()).toEqual(['By concept', '22 Nov', 'Today', 'Change']);
  expect(getRow('Raft').textContent).toMatch(/0 of 2.*up 2/);
  expect(getRow('Latency').textContent).toMatch(/2 of 2.*down 2/);
});

test('a check’s result is compared with the previous attempt, and the first result with none', async () => {
  const first = await takeAttempt(services, checks.get('5.1')!, (_, index) => index < 6);
  services.advanceTime({ ms: 60_000 });
  const second = await takeAttempt(services, checks.get('5.1')!, (_, index) => index < 9);
  await openPage(checkScreen, second.attempt, { module: '5.1' });
  await screen.findByText(/That’s 3 more than earlier today\./);
  await openPage(checkScreen, first.attempt, { module: '5.1' });
  await screen.findByRole('heading', { name: 'Not passed yet: 6 of 10' });
  expect(screen.queryByText(/earlier today/)).toBeNull();
});

test.each([
  [4, false],
  [5, true],
])('a concept with %i questions has a quiz: %s', async (count, hasQuiz) => {
  const smallCourse = fixtureContent((fixture) => {
    const item = fixture.items.find(({ kind }) => kind === 'single')!;
    fixture.items = Array.from({ length: count }, (_, index) => ({ ...item, id: `question-${index}` }));
  });
  expect('crossing' in (await smallCourse.quizzes())).toBe(hasQuiz);
  expect((await quizScreen.load({ concept: 'crossing' }, smallCourse)) !== undefined).toBe(hasQuiz);
});

test.each([
  [4, false],
  [5, true],
])('a course with %i quizzes has an exam: %s', async (count, hasExam) => {
  const track = await content.track();
  const keyConcepts = track.keyConcepts.map((concept, index) =>
    index < count ? concept : { id: concept.id, name: concept.name, module: concept.module },
  );
  const data = await examScreen.load({}, { ...content, track: async () => ({ ...track, keyConcepts }) });
  expect(data?.assessment.concepts.length).toBe(hasExam ? count : undefined);
});

/** Tests the links to the concepts' quizzes and the exam. */
import { cleanup, screen, waitFor } from '@testing-library/preact';
import { expect, test } from 'vitest';
import type { KeyConceptSummary } from '#content/compiled.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { conceptScreen } from '#view/screens/concepts/concept-screen.tsx';
import { learnScreen } from '#view/screens/learn/learn-screen.tsx';
import { checksScreen } from '#view/screens/practise/checks-screen.tsx';
import { practiseScreen } from '#view/screens/practise/practise-screen.tsx';
import { courseEndScreen } from '#view/screens/progress/course-record-screen.tsx';
import { todayScreen } from '#view/screens/today/today-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { buildFinishedQuiz, buildOpenQuiz } from '#tests/support/quiz-events.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const content = createPinnedContent();
const track = await content.track();
const deck = await content.deck();
const passEvents = track.modules.map(({ id }): EventBody => ({
  kind: 'checkFinished',
  attempt: id,
  module: id,
  right: 9,
  of: 10,
  passed: true,
}));

async function createServices(events: readonly EventBody[], course = content): Promise<FakeServices> {
  const services = fakeServices(course);
  await appendTestEvents(services, ...events);
  return services;
}

const keepFirstQuizzes = <Concept extends KeyConceptSummary>(concepts: readonly Concept[], count: number) =>
  concepts.map(({ hasQuiz: _hasQuiz, ...concept }, index) =>
    index < count ? { ...concept, hasQuiz: true as const } : concept,
  );

/** The course with a quiz for only its first few key concepts. */
const limitQuizzes = (count: number): ContentService => ({
  ...content,
  track: async () => ({ ...track, keyConcepts: keepFirstQuizzes(track.keyConcepts, count) }),
  deck: async () => ({ ...deck, masteryGoals: keepFirstQuizzes(deck.masteryGoals, count) }),
});

const queryLink = (path: string): Element | null => document.querySelector(`a[href="${path}"]`);
const expectLinkText = (path: string, text: RegExp): Promise<void> =>
  waitFor(() => expect(queryLink(path)?.textContent).toMatch(text));
const listQuizPaths = (): readonly (string | null)[] =>
  [...document.querySelectorAll('a[href^="/quiz/"], a[href^="/exam/"]')].map((link) => link.getAttribute('href'));

test('Checks and quizzes lists the exam and every quiz, with its latest result or its progress', async () => {
  const services = await createServices([...buildFinishedQuiz('quiz-raft', 5), ...buildOpenQuiz('exam', 7, 20)]);
  services.advanceTime({ days: 1 });
  await appendTestEvents(
    services,
    ...buildFinishedQuiz('quiz-raft', 3),
    ...buildFinishedQuiz('quiz-latency', 3),
    ...buildOpenQuiz('quiz-crdts', 2),
  );
  await renderScreen(checksScreen, {}, services);
  expect(listQuizPaths()).toEqual([...track.keyConcepts.map(({ id }) => `/quiz/${id}/`), '/exam/']);
  await expectLinkText('/quiz/raft/', /Raft\sPassed, 5 of 5$/);
  await expectLinkText('/quiz/latency/', /Not passed, 3 of 5$/);
  await expectLinkText('/quiz/crdts/', /2 of 5 answered$/);
  await expectLinkText('/quiz/consensus/', /Not taken yet$/);
  await expectLinkText('/exam/', /7 of 20 answered$/);
  await appendTestEvents(services, ...buildFinishedQuiz('exam', 16, 20));
  await expectLinkText('/exam/', /16 of 20 on 23 November$/);
});

test('on the day of a quiz, a concept’s page only links to its result, even if another attempt is open', async () => {
  const services = await createServices([
    ...passEvents,
    ...buildFinishedQuiz('quiz-raft', 3),
    ...buildOpenQuiz('quiz-raft', 1),
  ]);
  await renderScreen(conceptScreen, { concept: 'raft' }, services);
  await expectLinkText('/quiz/raft/#quiz-raft-with-3', /3\sof\s5 today\sretake it another day$/);
  expect(listQuizPaths()).toHaveLength(1);
  cleanup();
  services.advanceTime({ days: 1 });
  await renderScreen(conceptScreen, { concept: 'raft' }, services);
  await expectLinkText('/quiz/raft/', /1\sof\s5 answered$/);
  expect(listQuizPaths()).toEqual(['/quiz/raft/', '/quiz/raft/#start']);
});

test('Learn ends with the exam and its result', async () => {
  await renderScreen(learnScreen, {}, await createServices(buildFinishedQuiz('exam', 16, 20)));
  await expectLinkText('/exam/', /16 of 20/);
});

test('the closing page prints the exam’s latest score', async () => {
  const services = await createServices(passEvents);
  await renderScreen(courseEndScreen, {}, services);
  await appendTestEvents(services, ...buildFinishedQuiz('exam', 18, 20));
  services.advanceTime({ days: 2 });
  await appendTestEvents(services, ...buildFinishedQuiz('exam', 16, 20));
  await expectLinkText('/exam/#exam-with-16', /^Final exam\s16 of 20 · 24 November 2026$/);
  expect(listQuizPaths()).toEqual(['/exam/#exam-with-16']);
  expect(queryLink('/exam/#exam-with-16')?.closest('[data-print=no]')).toBeNull();
});

test('a course with four quizzes has no exam on any screen', async () => {
  const services = await createServices([...passEvents, ...buildOpenQuiz('exam', 7, 20)], limitQuizzes(4));
  await renderScreen(checksScreen, {}, services);
  expect(listQuizPaths()).toHaveLength(4);
  await renderScreen(practiseScreen, {}, services);
  await renderScreen(learnScreen, {}, services);
  await renderScreen(courseEndScreen, {}, services);
  await renderScreen(todayScreen, {}, services);
  await screen.findByText(/^This record is self-assessed/);
  await screen.findByRole('region', { name: 'If you have time' });
  expect(document.body.textContent).not.toMatch(/final exam/i);
});

test('a course without quizzes doesn’t mention them', async () => {
  const services = fakeServices(limitQuizzes(0));
  await renderScreen(checksScreen, {}, services);
  await renderScreen(conceptScreen, { concept: 'raft' }, services);
  await screen.findByRole('list', { name: 'Mastery' });
  expect(listQuizPaths()).toEqual([]);
  expect(screen.queryByText('Concept quizzes')).toBeNull();
});

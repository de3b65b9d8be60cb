/** Progress for a course that has quizzes, puzzles and an exam. */
import { cleanup, screen, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { progressScreen } from '#view/screens/progress/progress-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { buildFinishedQuiz, buildOpenQuiz } from '#tests/support/quiz-events.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const content = createPinnedContent();
const { modules } = await content.track();

let services: FakeServices;
beforeEach(async () => {
  services = fakeServices(content);
  const passes = modules.map(({ id }): EventBody => ({
    kind: 'checkFinished',
    attempt: id,
    module: id,
    right: 9,
    of: 10,
    passed: true,
  }));
  await appendTestEvents(services, ...passes);
});

async function renderProgress(): Promise<void> {
  cleanup();
  await renderScreen(progressScreen, {}, services);
  await screen.findByRole('link', { name: /^Course record/ });
}
const getRow = (conceptId: string) => document.querySelector(`a[href="/concepts/${conceptId}/"]`)!;

test('a failed quiz has its score, and three open parts are only counted, except for screen readers', async () => {
  await appendTestEvents(services, ...buildFinishedQuiz('quiz-latency', 3));
  await renderProgress();
  const getLines = (conceptId: string) =>
    [...getRow(conceptId).querySelectorAll('small')].map((line) => line.textContent);
  expect([getLines('latency'), getLines('raft')]).toEqual([['Quiz: 3 of 5 today '], ['3 parts left ']]);
  expect(getRow('raft').textContent).toContain('Cards, quiz and puzzle left');
});

test.each([
  ['not taken', 0, [], 'Not taken yet.'],
  ['unfinished', 0, buildOpenQuiz('exam', 3, 20), '3 of 20 answered.'],
  ['finished', 0, buildFinishedQuiz('exam', 14, 20), 'You got 14 of 20 on 22 November.'],
  ['finished too early', 1, buildFinishedQuiz('exam', 14, 20), 'You got 14 of 20 in an early try on 21 November.'],
])('the exam’s tile says when it’s %s', async (_status, daysAgo, events, note) => {
  services.advanceTime({ days: -daysAgo });
  if (events.length > 0) await appendTestEvents(services, ...events);
  services.advanceTime({ days: daysAgo });
  await renderProgress();
  const tile = within(screen.getByRole('heading', { name: 'Final exam' }).closest('section')!);
  tile.getByText(note);
  expect(tile.getByRole('link').getAttribute('href')).toBe('/exam/');
});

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
  await screen.findByRole('link', { name: /^History and course record/ });
}

test('each mark in the table says how far its part has got', async () => {
  await appendTestEvents(services, ...buildFinishedQuiz('quiz-latency', 3));
  await renderProgress();
  const row = document.querySelector('a[href="/concepts/latency/"]')!.closest('tr')!;
  expect(within(row).getAllByRole('img')).toHaveLength(4);
  within(row).getByRole('img', { name: /3 of 5/ });
});

test.each([
  ['not taken', 0, [], 'Not taken'],
  ['unfinished', 0, buildOpenQuiz('exam', 3, 20), 'In progress'],
  ['finished', 0, buildFinishedQuiz('exam', 14, 20), '14 of 20 22 November'],
  ['finished too early', 1, buildFinishedQuiz('exam', 14, 20), '14 of 20 early try'],
])('the exam’s row says when it’s %s', async (_status, daysAgo, events, note) => {
  services.advanceTime({ days: -daysAgo });
  if (events.length > 0) await appendTestEvents(services, ...events);
  services.advanceTime({ days: daysAgo });
  await renderProgress();
  expect(document.querySelector('a[href="/exam/"]')?.textContent).toBe(`Final exam ${note}`);
});

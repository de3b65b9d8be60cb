import { cleanup, screen, waitFor } from '@testing-library/preact';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createRandom } from '#base/random.ts';
import { type ConceptMastery, computeMastery, findPart } from '#study/progress/mastery/mastery.ts';
import { formatMasteryStatus } from '#view/features/mastery/mastery-text.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { cardsScreen } from '#view/screens/cards/cards-screen.tsx';
import { conceptScreen } from '#view/screens/concepts/concept-screen.tsx';
import { conceptsScreen } from '#view/screens/concepts/concepts-screen.tsx';
import { courseRecordScreen } from '#view/screens/progress/course-record-screen.tsx';
import { progressScreen } from '#view/screens/progress/progress-screen.tsx';
import { todayScreen } from '#view/screens/today/today-screen.tsx';
import { createDailyLearner } from '#tests/support/daily-learner.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';

const content = createPinnedContent();

/** Studies the first module, with some misses, takes a break, and then does the first few of the day's tasks. */
async function simulateLearner(seed: number, breakDays: number, taskCount: number) {
  const random = createRandom(seed);
  const learner = await createDailyLearner(content, () => (random() < 0.9 ? 'good' : 'again'));
  const doNextTask = async () => {
    const [task] = (await learner.day()).plan.open;
    if (task?.kind === 'review') await learner.review(task.cards);
    if (task?.kind === 'course') await learner.take(task.step);
    if (task?.kind === 'practice') await learner.practise(task.practice, () => random() < 0.8);
  };
  for (let day = 0; day < 11; day++) {
    for (let task = 0; task < 3; task++) await doNextTask();
    learner.wait(1);
  }
  learner.wait(breakDays);
  for (let task = 0; task < taskCount; task++) await doNextTask();
  await learner.quiz('partial-failure', () => random() < 0.7);
  return learner;
}

const listDoneParts = (element: Element | null) =>
  [...(element?.querySelectorAll('[data-part][data-done]') ?? [])].map((icon) => icon.getAttribute('data-part'));
const getMainPath = () => document.querySelector('[data-primary]')?.getAttribute('href');

test('every screen agrees on each concept’s status, and none offers a quiz that was taken today', async () => {
  const statuses = new Set<string>();
  const anyBreak = fc.constantFrom(0, 0, 32);
  const property = fc.property(fc.nat(), fc.noBias(anyBreak), fc.nat(3), async (seed, breakDays, taskCount) => {
    const learner = await simulateLearner(seed, breakDays, taskCount);
    const services = { ...fakeServices(content), ...learner.services };
    const { collection, plan } = await learner.day();
    const concepts = computeMastery(collection!).filter(({ concept }) => concept.module === '5.1');
    for (const { status } of concepts) statuses.add(status);
    const takenQuizLinks = concepts
      .filter((mastery) => findPart(mastery, 'quiz')?.todaysResult)
      .map(({ concept }) => `a[href="/quiz/${concept.id}/#start"], a[data-primary][href^="/quiz/${concept.id}/"]`);
    const expectScreen = async <Data,>(shown: Screen<Data>, check: () => void, params = {}) => {
      cleanup();
      await renderScreen(shown, params, services);
      await waitFor(check);
      expect(document.querySelector(takenQuizLinks.join())).toBeNull();
    };
    const expectParts = (element: Element | null, { parts }: ConceptMastery) =>
      expect(listDoneParts(element)).toEqual(parts.filter(({ isDone }) => isDone).map(({ kind }) => kind));
    const expectRows = () => {
      for (const mastery of concepts) {
        const row = document.querySelector(`a[href="/concepts/${mastery.concept.id}/"]`)?.closest('tr') ?? null;
        expect(row?.getAttribute('data-status')).toBe(mastery.status);
        expect(row?.textContent.includes('Needs a refresh')).toBe(mastery.needsRefresh);
        if (mastery.status !== 'mastered') expectParts(row, mastery);
      }
    };
    const expectTiles = (getPathEnd: (conceptId: string) => string) => () => {
      for (const mastery of concepts) {
        const tile = document.querySelector(`a[href$="${getPathEnd(mastery.concept.id)}"]`);
        expect(tile?.textContent.includes(', mastered')).toBe(mastery.status === 'mastered');
      }
    };

    await expectScreen(todayScreen, () => screen.getByRole('list', { name: 'Your day' }));
    const todaysPath = getMainPath();
    expect(todaysPath !== undefined).toBe(plan.open.length > 0);
    await expectScreen(progressScreen, expectRows);
    await expectScreen(courseRecordScreen, expectRows);
    await expectScreen(
      conceptsScreen,
      expectTiles((id) => `/concepts/${id}/`),
    );
    await expectScreen(
      cardsScreen,
      expectTiles((id) => encodeURIComponent(`concept:${id}`)),
    );
    for (const mastery of concepts) {
      const expectPanel = () => {
        screen.getByRole('heading', { name: formatMasteryStatus(mastery) });
        expectParts(screen.getByRole('list', { name: 'Mastery' }), mastery);
      };
      await expectScreen(conceptScreen, expectPanel, { concept: mastery.concept.id });
    }
  });
  await fc.assert(property, { seed: 1, numRuns: chooseSweepSize(4, 60), endOnFailure: true });
  expect([...statuses].sort()).toEqual(['mastered', 'started']);
});

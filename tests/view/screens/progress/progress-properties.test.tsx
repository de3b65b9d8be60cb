import { cleanup, render, screen, within } from '@testing-library/preact';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { getMajorRevision } from '#content/revision.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { computeModuleState } from '#study/progress/course/module-state.ts';
import { learnScreen } from '#view/screens/learn/learn-screen.tsx';
import { CoursePath } from '#view/screens/today/course-path.tsx';
import { readToday } from '#device/services/study/read-day.ts';
import { readProgress } from '#view/screens/progress/read-progress.ts';
import { courseRecordScreen } from '#view/screens/progress/course-record-screen.tsx';
import { progressScreen } from '#view/screens/progress/progress-screen.tsx';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { cardsScreen } from '#view/screens/cards/cards-screen.tsx';
import { practiseScreen } from '#view/screens/practise/practise-screen.tsx';
import { todayScreen } from '#view/screens/today/today-screen.tsx';
import { createDailyLearner } from '#tests/support/daily-learner.ts';

const content = createPinnedContent();
const [track, deck] = await Promise.all([content.track(), content.deck()]);
const { modules } = track;
const sectionRefs = modules.flatMap(({ id, sections }) =>
  sections.map((section) => ({ module: id, section: section.id })),
);
const buildPassEvent = (module: string): EventBody => ({
  ...{ kind: 'checkFinished', attempt: module, module },
  ...{ right: 9, of: 10, passed: true },
});

/** Returns the measures of progress that the page shows, negated where necessary so that higher is always better. */
async function readMetrics(services: FakeServices): Promise<readonly number[]> {
  const state = await unwrapValue(readProgress(services));
  return [
    ...modules.flatMap((module) => {
      const { done, minutesLeft, isPassed } = computeModuleState(module, state);
      return [done, -minutesLeft, Number(isPassed)];
    }),
    ...state.masteries.flatMap(({ parts }) => parts.map(({ isDone }) => Number(isDone))),
  ];
}

test('learning more never lowers any measure of progress', async () => {
  // Each run uses the cards of one concept that has both core and optional cards, so that its grades affect the same
  // part.
  const mixedCardSets = deck.concepts
    .map(({ id }) => deck.cards.filter(({ concept }) => concept === id))
    .filter((cards) => new Set(cards.map((card) => Boolean(card.isDeeper ?? card.extraStep))).size > 1);
  const anySection = fc.constantFrom(...sectionRefs);
  // A number selects a card to grade and its grade. Any other action is an event to log.
  const anyAction = fc.oneof(
    { weight: 6, arbitrary: fc.nat() },
    anySection.map((sectionRef): EventBody => ({ kind: 'sectionRead', ...sectionRef })),
    anySection.map((sectionRef): EventBody => ({ kind: 'sectionMarked', ...sectionRef, isKnown: true })),
    anySection.map(({ module }) => buildPassEvent(module)),
  );
  await fc.assert(
    fc.property(
      fc.constantFrom(...mixedCardSets),
      fc.array(anyAction, { minLength: 20, maxLength: 30 }),
      async (cards, actions) => {
        const services = fakeServices(content);
        for (const action of actions) {
          services.advanceTime({ days: 1 });
          // Time alone can make cards fade, so this measures after it has passed.
          const before = await readMetrics(services);
          if (typeof action === 'number') {
            const card = cards[action % cards.length]!;
            const preview = await unwrapValue(previewGrades(services, card.id, getMajorRevision(card)));
            await appendTestEvents(
              services,
              createCardGradedEvent(preview, action % 3 === 0 ? 'easy' : 'good', 'review', 0),
            );
          } else await appendTestEvents(services, action);
          const after = await readMetrics(services);
          expect(before.filter((metric, index) => after[index]! < metric)).toEqual([]);
        }
      },
    ),
    { seed: 1, numRuns: 12 },
  );
});

test('Progress, Today and Learn agree on what’s done, what remains and what comes next', async () => {
  const [firstModule, secondModule, thirdModule] = modules;
  const [finishedSection, skippedSection, nextSection] = sectionRefs.filter(
    ({ module }) => module === secondModule!.id,
  );
  const services = fakeServices(content);
  await appendTestEvents(services, { kind: 'sectionRead', ...sectionRefs[0]! }, buildPassEvent(firstModule!.id));
  await appendTestEvents(
    services,
    { kind: 'sectionRead', ...finishedSection! },
    { kind: 'sectionMarked', ...skippedSection!, isKnown: true },
  );
  // The first two sections of this module are done: one was read and one skipped.
  const minutesLeft = secondModule!.sections.slice(2).reduce((sum, { minutes }) => sum + minutes, 0);
  const doneText = `2 of ${secondModule!.sections.length}`;

  await renderScreen(progressScreen, {}, services);
  await screen.findByRole('heading', {
    name: `${firstModule!.sections.length + 2} of ${sectionRefs.length} sections done`,
  });
  cleanup();

  await renderScreen(courseRecordScreen, {}, services);
  const [passedLink, startedLink] = within(await screen.findByRole('list', { name: 'Modules' })).getAllByRole('link');
  expect(passedLink?.textContent).toContain(`${firstModule!.sections.length - 1} covered by the check 9 of 10 passed`);
  expect(startedLink?.textContent).toContain(`${doneText} sections done · 1 skipped Not taken`);
  cleanup();

  await renderScreen(learnScreen, {}, services);
  await screen.findByText(`${minutesLeft} min left`);
  screen.getAllByText(`${thirdModule!.minutes} min`);
  cleanup();

  const day = (await unwrapValue(readToday(services, await services.content.track()))).getDayOverview(
    services.clock.now(),
  )!;
  expect(render(<CoursePath day={day} />).container.textContent).toContain(`${doneText} done`);
  expect(day.plan.step).toMatchObject({ section: { id: nextSection!.section } });
});

test.each([
  ['new', 0],
  ['due', 8],
])('Today, Practise, Progress and Flashcards show the same count on a day with %s cards', async (_, studiedDays) => {
  const learner = await createDailyLearner(content);
  await learner.read(sectionRefs[0]!.module, sectionRefs[0]!.section);
  for (let day = 0; day < studiedDays; day++) {
    await learner.finishDay();
    learner.wait(1);
  }
  learner.wait(1);
  const readCount = async <Data,>(shown: Screen<Data>, pattern: RegExp, query = '') => {
    cleanup();
    history.replaceState(null, '', `/${query}`);
    await renderScreen(shown, {}, { ...fakeServices(content), ...learner.services });
    const main = screen.getByRole('main');
    await expect.poll(() => main.textContent).toMatch(pattern);
    return Number(pattern.exec(main.textContent)![1]);
  };
  const count = await readCount(todayScreen, /Review (?:up to )?(\d+)\scards/);
  expect(count).toBeGreaterThan(0);
  expect(await readCount(practiseScreen, /(\d+) today/)).toBe(count);
  expect(await readCount(courseRecordScreen, /today, with (?:up to )?(\d+)\scards/)).toBe(count);
  expect(await readCount(cardsScreen, /Cram\s*(\d+)\scards/, '?show=due')).toBe(count);
});

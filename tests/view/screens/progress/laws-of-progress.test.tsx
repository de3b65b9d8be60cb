// @vitest-environment happy-dom
import { cleanup, render, screen, within } from '@testing-library/preact';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { getMajorRevision } from '#content/revision.ts';
import { strengths } from '#study/progress/memory/concept-level.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { computeModuleState } from '#study/progress/course/module-state.ts';
import { learnScreen } from '#view/screens/learn/learn-screen.tsx';
import { CoursePath } from '#view/screens/today/course-path.tsx';
import { readToday } from '#device/services/study/read-day.ts';
import { createProgressModel } from '#view/screens/progress/progress-model.ts';
import { progressScreen } from '#view/screens/progress/progress-screen.tsx';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';

const content = createPinnedContent();
const [track, deck] = await Promise.all([content.track(), content.deck()]);
const { modules } = track;
const places = modules.flatMap(({ id, sections }) => sections.map((section) => ({ module: id, section: section.id })));
const passOf = (module: string): EventBody => ({
  ...{ kind: 'checkFinished', attempt: module, module },
  ...{ right: 9, of: 10, passed: true },
});

/** Everything that the page shows as a figure, signed so that more is better. */
async function figuresOf(services: FakeServices): Promise<readonly number[]> {
  const model = createProgressModel(services);
  await model.load();
  const { levels } = model.state.value!;
  return [
    ...modules.flatMap((module) => {
      const { done, minutesLeft, isPassed } = computeModuleState(module, model.state.value!);
      return [done, -minutesLeft, Number(isPassed)];
    }),
    ...deck.concepts.flatMap(({ id }) => {
      const level = levels?.get(id);
      return level ? strengths.indexOf(level.strength) : -1;
    }),
  ];
}

test('learning more never lowers what is shown', async () => {
  // The cards of one concept, with optional ones among them, so that the grades of a run meet.
  const mixed = deck.concepts
    .map(({ id }) => deck.cards.filter(({ concept }) => concept === id))
    .filter((cards) => new Set(cards.map((card) => Boolean(card.isDeeper ?? card.extraStep))).size > 1);
  const place = fc.constantFrom(...places);
  const action = fc.oneof(
    { weight: 6, arbitrary: fc.nat() },
    place.map((each): EventBody => ({ kind: 'sectionRead', ...each })),
    place.map((each): EventBody => ({ kind: 'sectionMarked', ...each, isKnown: true })),
    place.map(({ module }) => passOf(module)),
  );
  await fc.assert(
    fc.asyncProperty(
      fc.constantFrom(...mixed),
      fc.array(action, { minLength: 20, maxLength: 30 }),
      async (cards, actions) => {
        const services = fakeServices(content);
        let before = await figuresOf(services);
        for (const each of actions) {
          services.advanceTime({ days: 1 });
          if (typeof each === 'number') {
            const card = cards[each % cards.length]!;
            const preview = await unwrapValue(previewGrades(services, card.id, getMajorRevision(card)));
            await appendTestEvents(
              services,
              createCardGradedEvent(preview, each % 3 === 0 ? 'easy' : 'good', 'review', 0),
            );
          } else await appendTestEvents(services, each);
          const after = await figuresOf(services);
          expect(before.filter((figure, index) => after[index]! < figure)).toEqual([]);
          before = after;
        }
      },
    ),
    { seed: 1, numRuns: 12 },
  );
});

test('You, Today and Learn agree on what is done, what remains and what comes next', async () => {
  const [first, second, third] = modules;
  const [one, two, three] = places.filter(({ module }) => module === second!.id);
  const services = fakeServices(content);
  await appendTestEvents(services, { kind: 'sectionRead', ...places[0]! }, passOf(first!.id));
  await appendTestEvents(services, { kind: 'sectionRead', ...one! }, { kind: 'sectionMarked', ...two!, isKnown: true });
  const left = second!.sections.slice(2).reduce((sum, { minutes }) => sum + minutes, 0);
  const done = `2 of ${second!.sections.length}`;

  await renderScreen(progressScreen, {}, services);
  await screen.findByText(`You’ve completed ${first!.sections.length + 2} of ${places.length} sections.`);
  screen.getByText(`About ${left + third!.minutes} minutes and 2 checks remain.`);
  const [passed, begun] = within(screen.getByRole('list', { name: 'Modules' })).getAllByRole('link', {
    name: /sections/,
  });
  expect(passed?.textContent).toContain(`Check passed: 9 of 10 ${first!.sections.length - 1} covered by the check`);
  expect(begun?.textContent).toMatch(new RegExp(`${done} sections Check not taken yet 1 skipped $`));
  expect(begun?.getAttribute('href')).toBe(`/learn/${second!.id}/${three!.section}/`);
  cleanup();

  await renderScreen(learnScreen, {}, services);
  await screen.findByText(`${left} min left`);
  screen.getAllByText(`${third!.minutes} min`);
  cleanup();

  const day = (await unwrapValue(readToday(services, modules))).dayAt(services.clock.now())!;
  expect(render(<CoursePath day={day} />).container.textContent).toContain(`${done} done`);
  expect(day.plan.step).toMatchObject({ section: { id: three!.section } });
});

test('the course isn’t called finished above its final section', async () => {
  const services = fakeServices(content);
  await appendTestEvents(services, ...modules.map(({ id }) => passOf(id)));
  await renderScreen(progressScreen, {}, services);
  await screen.findByRole('heading', { name: 'You’ve passed every check.' });
  await appendTestEvents(services, { kind: 'sectionRead', module: '5.3', section: 'six-questions-for-a-checkout' });
  await screen.findByRole('heading', { name: 'You’ve finished the course.' });
});

/**
 * Tests how a lesson's extra steps affect the rest of the app: their cards, questions and drills, and the links to
 * them.
 */
import { act, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { getReviewQueue } from '#study/planner/review.ts';
import { listUnstartedCourseCards } from '#study/planner/new-cards.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { createConceptModel } from '#view/screens/concepts/concept-model.ts';
import { moduleScreen } from '#view/screens/module/module-screen.tsx';
import { loadMixedQuiz } from '#view/screens/attempt/quiz/load-assessment.ts';
import { loadNewQuestion } from '#view/screens/review/load-questions.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { readToday } from '#device/services/study/read-day.ts';
import { filterCards, emptyCardFilter } from '#study/cards/card-filter.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { validDrillFamily, validFixture } from '#tests/authoring/fixture.ts';
import { convertToStepsWithExtras } from '#tests/authoring/steps-fixture.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { readReview } from '#tests/support/read-review.ts';
import { unwrapValue } from '#tests/support/stores.ts';

let services: FakeServices;
beforeEach(() => {
  services = fakeServices(
    fixtureContent((fixture) => {
      convertToStepsWithExtras(fixture);
      fixture.drills.push({ ...validDrillFamily(), cards: ['ferry-needs-two'] });
      fixture.items = fixture.items.filter(({ id }, index) => index === 0 || id === 'who-reads-the-letter');
    }),
  );
});

const appendEvents = (...bodies: readonly EventBody[]) =>
  act(async () => void (await unwrapValue(services.progress.append(bodies, services.clock.now()))));
const gradeGood = async (card: string) =>
  appendEvents(createCardGradedEvent(await unwrapValue(previewGrades(services, card, 1)), 'good', 'review', 3000));
const readQueuedCards = async () =>
  getReviewQueue(await unwrapValue(readCollection(services))).entries.map(({ card }) => card);
const promptAnsweredEvent = (promptId: string): EventBody => ({
  kind: 'promptAnswered',
  prompt: `two-harbours#${promptId}`,
  choice: 'a',
  isRight: false,
});

const sectionFields = { section: 'two-harbours', module: '9.1' };
const sectionReadEvents: readonly EventBody[] = [{ kind: 'sectionRead', ...sectionFields }];
const sectionSkippedEvents: readonly EventBody[] = [{ kind: 'sectionMarked', ...sectionFields, isKnown: true }];
const checkPassedEvents: readonly EventBody[] = [
  { kind: 'checkStarted', attempt: 'one', module: '9.1', items: [] },
  { kind: 'checkFinished', attempt: 'one', module: '9.1', right: 9, of: 10, passed: true },
];
/** Completes the extra step that teaches the card `reply-is-lost`. The events below complete the other two. */
const firstExtraStepEvent = promptAnsweredEvent('step:letter-and-reply');
const otherExtraStepEvents = [promptAnsweredEvent('seen:lose-the-receipt'), promptAnsweredEvent('why-wait')];

async function readDayOverview(): Promise<DayOverview> {
  const { getDayOverview } = await unwrapValue(readToday(services, await services.content.track()));
  return getDayOverview(services.clock.now())!;
}

test.each(Object.entries({ read: sectionReadEvents, skipped: sectionSkippedEvents, passed: checkPassedEvents }))(
  'once a section is %s, an extra step’s card isn’t queued or counted as new until that step is played',
  async (_how, events) => {
    await appendEvents(...events);
    expect(await readQueuedCards()).toContain('ferry-needs-two');
    expect(await readQueuedCards()).not.toContain('reply-is-lost');
    const countNewCards = async () => listUnstartedCourseCards(await unwrapValue(readCollection(services))).length;
    const newCardCount = await countNewCards();
    await appendEvents(firstExtraStepEvent);
    expect(await readQueuedCards()).toContain('reply-is-lost');
    // The extra step teaches two cards.
    expect(await countNewCards()).toBe(newCardCount + 2);
  },
);

test('a card that’s already started stays in the reviews, even if its step is now an unplayed extra', async () => {
  await gradeGood('reply-is-lost');
  services.advanceTime({ days: 30 });
  expect(await readQueuedCards()).toEqual(['reply-is-lost']);
});

test('the card list treats an extra step’s card as optional', async () => {
  const optionalCards = filterCards(await unwrapValue(readCardList(services)), {
    ...emptyCardFilter,
    from: 'optional',
  });
  expect(optionalCards.map(({ card }) => card.id)).toContain('reply-is-lost');
  expect(optionalCards.map(({ card }) => card.id)).not.toContain('ferry-needs-two');
});

test('a key concept’s page only offers the main cards that it lists, and only counts the check’s questions', async () => {
  const model = createConceptModel(services, validFixture().concepts[0]!);
  const stop = model.watch();
  expect((await services.content.concepts()).coverage['crossing']?.questionCounts).toEqual({ '9.1': 1 });
  await waitFor(() => expect(model.state.value?.untaughtCardCount).toBe(model.state.value!.cards.length));
  await appendEvents(...sectionReadEvents);
  await waitFor(() => expect(model.state.value?.untaughtCardCount).toBe(0));
  stop();
});

test('the mixed quiz only asks an extra step’s questions and drills once the step has been played', async () => {
  /** Returns the steps that the quiz's questions and drills are about. */
  const listTaughtSteps = async (): Promise<ReadonlySet<string>> => {
    const { items, drills } = await loadMixedQuiz(services, (await services.content.track()).modules);
    return new Set([...items, ...drills].map(({ teaches }) => teaches));
  };
  await appendEvents(...sectionReadEvents);
  expect(await listTaughtSteps()).toEqual(new Set(['two-harbours#two-are-enough']));
  await appendEvents(firstExtraStepEvent);
  expect(await listTaughtSteps()).toContain('two-harbours#letter-and-reply');
});

test('a review doesn’t include an extra step’s drill before the step has been played', async () => {
  await appendEvents(...sectionReadEvents);
  await gradeGood('ferry-needs-two');
  const countDrills = async (): Promise<number> => {
    const queue = await readReview(services);
    const entries = ['water-is-between', 'ferry-needs-two'].map((card) => ({ ...queue.entries[0]!, card }));
    const newQuestions = await loadNewQuestion(services, { ...queue, entries });
    return newQuestions.length;
  };
  expect(await countDrills()).toBe(0);
  await appendEvents(firstExtraStepEvent);
  expect(await countDrills()).toBe(1);
});

/** Finds the link whose name ends in `note`, after normalising whitespace and the spaces around each "·". */
const findLinkEndingIn = (note: string) =>
  screen.findByRole('link', { name: (name) => name.replaceAll(/\s+/g, ' ').replaceAll(/ ?· /g, ' · ').endsWith(note) });

test.each([
  ['read', '#summary', sectionReadEvents],
  ['skipped', '#summary', sectionSkippedEvents],
  ['covered by a check', '', checkPassedEvents],
])(
  'a section that’s %s is ticked, and links to “%s” while it has unplayed steps',
  async (_status, fragment, events) => {
    const readLinkPath = async () => (await findLinkEndingIn('done')).getAttribute('href');
    await renderScreen(moduleScreen, { module: '9.1' }, services);
    await appendEvents(...events);
    await expect.poll(readLinkPath).toBe(`/learn/9.1/two-harbours/${fragment}`);
    await appendEvents(...otherExtraStepEvents, firstExtraStepEvent);
    await expect.poll(readLinkPath).toBe('/learn/9.1/two-harbours/');
  },
);

test('a section is in progress once its first step is answered, but not if an older version has only opened it', async () => {
  await appendEvents({ kind: 'sectionReached', ...sectionFields, screen: 0, step: 'how-many', stepIndex: 0 });
  await renderScreen(moduleScreen, { module: '9.1' }, services);
  // Wait for a read of the log, so that the screen has had time to load the progress too.
  await act(async () => void (await readDayOverview()));
  expect(screen.queryByText(/in progress/)).toBeNull();
  await appendEvents(promptAnsweredEvent('step:how-many'));
  expect(await screen.findByText('Next · in progress')).toBeTruthy();
});

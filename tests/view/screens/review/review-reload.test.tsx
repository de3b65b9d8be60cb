import { cleanup } from '@testing-library/preact';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Grade } from '#study/scheduling/memory.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { dismiss } from '#device/services/browser/dismissals.ts';
import { ReviewEnd } from '#view/screens/review/review-end.tsx';
import { createReviewModel, type ReviewModel } from '#view/screens/review/review-model.ts';
import { reviewScreen } from '#view/screens/review/review-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { generateCardIds, withManyCards } from '#tests/support/many-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendGrade, appendTestEvents } from '#tests/support/studying.ts';

type Answer = readonly [grade: Grade, seconds: number];

interface Scenario {
  readonly fragment: '' | '#5' | '#more';
  readonly minutes: number;
  readonly dueCount: number;
  /** On how many earlier days the learner remembered the due cards. After two, they're learned. */
  readonly daysKnown: number;
  /** Any further cards are answered quickly and correctly. */
  readonly answers: readonly Answer[];
}

const CARD_COUNT = 20;
const content = fixtureContent(withManyCards(CARD_COUNT));
const deck = await content.deck();
/** Without a quiz or a puzzle, the cards alone decide whether the concept is mastered. */
const masteryGoals = deck.masteryGoals.map(({ hasQuiz: _hasQuiz, ...goal }) => ({ ...goal, puzzles: [] }));

async function setUpLearner({ minutes, dueCount, daysKnown }: Scenario): Promise<FakeServices> {
  history.replaceState(null, '', '/');
  localStorage.clear();
  // The offer of a reminder is only ever shown once.
  dismiss('reminderDismissed');
  const services = fakeServices({ ...content, deck: async () => ({ ...deck, masteryGoals }) });
  await appendTestEvents(
    services,
    { kind: 'sectionRead', section: 'two-harbours', module: '9.1' },
    { kind: 'checkStarted', attempt: 'first', module: '9.1', items: [] },
    { kind: 'checkFinished', attempt: 'first', module: '9.1', right: 10, of: 10, passed: true },
    { kind: 'settingChanged', name: 'minutesPerDay', value: minutes },
  );
  for (let day = 1; day <= daysKnown; day++) {
    for (const card of generateCardIds(dueCount)) await appendGrade(services, card);
    const dueDays = (await unwrapValue(services.progress.rows('card'))).map(({ dueDay }) => dueDay!);
    services.advanceTime({ days: Math.max(...dueDays) - toStudyDay(services.clock.now()) });
  }
  return services;
}

async function answer(services: FakeServices, model: ReviewModel, [grade, seconds]: Answer): Promise<void> {
  // `retry` flushes the queue, so this waits for the grade buttons’ due days.
  await model.retry();
  model.revealAnswer();
  services.advanceTime({ ms: seconds * 1000 });
  await model.grade(grade);
}

async function readEnding(services: FakeServices, model: ReviewModel): Promise<string> {
  const View: typeof reviewScreen.View = ({ data }) => (
    <ReviewEnd model={model} review={model.state.value.review!} modules={data.modules} />
  );
  const { textContent } = (await renderScreen({ ...reviewScreen, View }, {}, services)).container;
  cleanup();
  return textContent;
}

/** Returns each open card with its counter and its buttons’ due days, and then the ending’s text. */
async function transcribeReview(scenario: Scenario, isReloaded: boolean): Promise<readonly string[]> {
  const { fragment, answers } = scenario;
  const services = await setUpLearner(scenario);
  const load = (model: ReviewModel) =>
    fragment === '#more' ? model.loadMore() : model.load(fragment === '#5' ? 5 : undefined);
  let model = createReviewModel(services);
  if (fragment === '#more') {
    await model.load();
    while (model.openCard.value) await answer(services, model, ['good', 60]);
  }
  await load(model);
  const lines: string[] = [];
  while (model.openCard.value) {
    const nextAnswer = answers[lines.length] ?? ['good', 2];
    await model.retry();
    const { counts, preview } = model.state.value;
    lines.push(JSON.stringify([model.openCard.value.id, counts, preview?.dueDays]));
    await answer(services, model, nextAnswer);
    if (isReloaded) await load((model = createReviewModel(services.reloaded())));
  }
  return [...lines, await readEnding(services, model)];
}

const anyScenario: fc.Arbitrary<Scenario> = fc.record({
  fragment: fc.constantFrom('', '#5', '#more'),
  minutes: fc.constantFrom(5, 8, 20),
  dueCount: fc.constantFrom(3, 12, CARD_COUNT),
  daysKnown: fc.constantFrom(1, 2),
  answers: fc.array(fc.tuple(fc.constantFrom('again', 'good'), fc.constantFrom(2, 8, 45, 90)), {
    minLength: 6,
    maxLength: 20,
  }),
});

test('reloading after every answer changes neither a review’s cards and counter, nor its score and ending', async () => {
  const endings: string[] = [];
  await fc.assert(
    fc.property(anyScenario, async (scenario) => {
      const lines = await transcribeReview(scenario, false);
      expect(await transcribeReview(scenario, true)).toEqual(lines);
      endings.push(lines.at(-1)!);
    }),
    { numRuns: 40 },
  );
  for (const news of ['now mastered', 'time was up']) expect(endings.join()).toContain(news);
});

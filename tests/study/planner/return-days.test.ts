/** Tests that the cards the screens announce for a future day are the ones that day's plan actually asks for. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { assert } from '#base/assert.ts';
import { emptyCardText, listCardVariants } from '#content/own-cards/own-card.ts';
import type { Collection } from '#study/planner/collection.ts';
import { buildReview } from '#study/planner/review.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { weekdays } from '#study/progress/log/settings.ts';
import { grades, type Grade } from '#study/scheduling/memory.ts';
import { describeDue, toStudyDay } from '#study/scheduling/study-day.ts';
import { readFilteredReview } from '#device/services/cards/read-filtered-review.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { getPlannedReviewCards } from '#study/planner/day-plan.ts';
import {
  findNextReview,
  findCardReturnDay,
  describeCardReturn,
  describeMissedQuestionReturn,
} from '#study/planner/return-days.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { importCards, incomingCard } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const content = fixtureContent(withManyCards(20));
const listPlannedCards = (collection: Collection): string[] =>
  getPlannedReviewCards(collection).map(({ card }) => card);

function createLearner() {
  const services = fakeServices(content);
  const append = (...bodies: EventBody[]) => unwrapValue(services.progress.append(bodies, services.clock.now()));
  const collection = () => unwrapValue(readCollection(services));
  const grade = async (card: string, cardGrade: Grade, forgetting?: number) =>
    append(
      createCardGradedEvent(await unwrapValue(previewGrades(services, card, 1, forgetting)), cardGrade, 'review', 3000),
    );
  /** Grades every card that's planned for the collection's day as Good. */
  const review = async (currentCollection: Collection) => {
    for (const card of listPlannedCards(currentCollection)) {
      await grade(card, 'good', buildReview(currentCollection).forgetting);
    }
  };
  /** Grades the card Again, and logs a wrong answer to a question about it. */
  const miss = async (card: string) => {
    await grade(card, 'again');
    await append({ kind: 'questionAnswered', item: `about-${card}`, module: '9.1', card, isRight: false });
  };
  /** Imports one card for each entry, which another app has scheduled for that many days from now. */
  const importDue = (dueInDays: readonly number[]) => {
    const today = toStudyDay(services.clock.now());
    const buildMemory = (days: number) => ({ stability: 30, difficulty: 5, lastDay: today - 30, dueDay: today + days });
    const [part] = listCardVariants({ ...emptyCardText, prompt: 'Old?', answer: 'Yes' });
    assert(part !== undefined, 'a text has a card');
    const cards = dueInDays.map((days, index) => ({
      ...incomingCard({ prompt: `Old ${index}?`, answer: 'Yes' }),
      schedules: [{ part, memory: buildMemory(days), isSuspended: false }],
    }));
    return importCards(services, cards);
  };
  return { services, append, collection, grade, review, miss, importDue };
}

const anyCardId = fc.integer({ min: 1, max: 20 }).map((number) => `watch-${number}`);
const anyHistory = fc.record({
  reviewOn: fc.oneof(fc.constant('everyDay'), fc.constantFrom(...weekdays)),
  deadlineIn: fc.option(fc.nat(14), { freq: 2 }),
  newCardsPerDay: fc.constantFrom(0, 2, 10),
  reviewMinutesPerDay: fc.constantFrom(1, 2, 15),
  hasRead: fc.boolean(),
  twoWayCards: fc.nat(3),
  /** The due date of each imported card, in days from now. */
  imported: fc.array(fc.integer({ min: -9, max: 12 }), { maxLength: 12 }),
  steps: fc.array(
    fc.oneof(
      // A `pass` step lets this many days go by.
      fc.record({ kind: fc.constant('pass'), days: fc.integer({ min: 1, max: 4 }) }),
      fc.record({ kind: fc.constant('review') }),
      fc.record({ kind: fc.constant('grade'), card: anyCardId, grade: fc.constantFrom(...grades) }),
      fc.record({ kind: fc.constantFrom('miss', 'bury', 'suspend'), card: anyCardId }),
    ),
    { maxLength: 10 },
  ),
});
type History = typeof anyHistory extends fc.Arbitrary<infer Value> ? Value : never;

/** Creates a learner and replays the history for them. */
async function replayHistory({ deadlineIn, hasRead, twoWayCards, imported, steps, ...settings }: History) {
  const learner = createLearner();
  const { services, append } = learner;
  const today = () => toStudyDay(services.clock.now());
  for (const [name, value] of Object.entries({
    ...settings,
    readyBy: deadlineIn === null ? 0 : today() + deadlineIn,
  })) {
    await append({ kind: 'settingChanged', name, value } as EventBody);
  }
  if (hasRead) await append({ kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
  const buildTwoWayCard = (index: number) =>
    incomingCard({ prompt: `Front ${index}`, answer: 'Back', isReversed: true });
  if (twoWayCards > 0) {
    await importCards(
      services,
      Array.from({ length: twoWayCards }, (_, index) => buildTwoWayCard(index)),
    );
  }
  if (imported.length > 0) await learner.importDue(imported);
  for (const step of steps) {
    if (step.kind === 'pass') services.advanceTime({ days: step.days });
    else if (step.kind === 'review') await learner.review(await learner.collection());
    else if (step.kind === 'grade') await learner.grade(step.card, step.grade);
    else if (step.kind === 'miss') await learner.miss(step.card);
    else if (step.kind === 'bury') await append({ kind: 'cardBuried', card: step.card, until: today() + 1 });
    else await append({ kind: 'cardSuspended', card: step.card });
  }
  return learner;
}

test('each day has the cards that were announced for it, if the learner does nothing in between', () => {
  const property = fc.property(anyHistory, anyCardId, async (history, missedCard) => {
    const { services, collection, miss } = await replayHistory(history);
    const messageAtMiss = describeMissedQuestionReturn(await collection(), missedCard);
    await miss(missedCard);
    const startCollection = await collection();
    const futureDays: Collection[] = [];
    for (let daysAhead = 1; daysAhead <= 16; daysAhead++) {
      services.advanceTime({ days: 1 });
      futureDays.push(await collection());
    }
    const findFirstDayWith = (id: string) => futureDays.find((day) => listPlannedCards(day).includes(id));

    // First, the predicted next review has to be the first one that actually has cards.
    const predictedReview = findNextReview(startCollection);
    const actualReview = futureDays.find((day) => buildReview(day).entries.length > 0);
    if (actualReview) {
      expect([predictedReview?.today, predictedReview && buildReview(predictedReview).entries]).toEqual([
        actualReview.today,
        buildReview(actualReview).entries,
      ]);
    } else expect(predictedReview?.today ?? Infinity).toBeGreaterThan(startCollection.today + futureDays.length);

    // Second, both messages about the missed card have to name the day on which it returns, unless no day is promised.
    const messageAfterMiss = describeCardReturn(startCollection, missedCard);
    const actualReturn = findFirstDayWith(missedCard);
    if (messageAfterMiss !== 'in a later review') {
      expect([messageAtMiss, messageAfterMiss]).toEqual(
        Array(2).fill(actualReturn ? describeDue(actualReturn.today, startCollection.today) : null),
      );
    }

    // Third, no card returns before its predicted day. A course card returns exactly then if the time limit is long
    // enough.
    for (const row of startCollection.rows.values()) {
      const predictedDay = findCardReturnDay(startCollection, row, startCollection.today + 1);
      const firstAppearance = findFirstDayWith(row.card);
      if (predictedDay === null) continue;
      expect(firstAppearance?.today ?? Infinity).toBeGreaterThanOrEqual(predictedDay);
      const hasEnoughTime = history.reviewMinutesPerDay === 15 && startCollection.cards.has(row.card);
      if (hasEnoughTime && predictedDay <= startCollection.today + futureDays.length) {
        expect(firstAppearance?.today).toBe(predictedDay);
      }
    }
  });
  return fc.assert(property, { seed: 60, numRuns: 100 });
});

test.each(['?tag=net', '?tag=net&show=new', '?show=new', '?q=late', '?tag=net&q=late', '?tag=late', '?from=mine'])(
  'once a deck has had the day’s new cards, the filter %s offers no more',
  async (query) => {
    const { services, append, grade } = createLearner();
    await append({ kind: 'settingChanged', name: 'newCardsPerDay', value: 3 });
    const buildCard = (word: string, index: number) =>
      incomingCard({ prompt: `${word} ${index}?`, answer: 'Yes', tags: [word, 'net'] });
    await importCards(services, ['early', 'early', 'early', 'late', 'late', 'late'].map(buildCard));
    const firstReview = await unwrapValue(readFilteredReview(services, '?tag=net'));
    expect(firstReview.entries).toHaveLength(3);
    for (const { card: id } of firstReview.entries) await grade(id, 'good');
    expect((await unwrapValue(readFilteredReview(services, query))).entries).toEqual([]);
    services.advanceTime({ days: 1 });
    expect((await unwrapValue(readFilteredReview(services, query))).entries.filter(({ isNew }) => isNew)).toHaveLength(
      3,
    );
  },
);

/** What the screens announce for a day is what the plan of that day asks for. */
import fc from 'fast-check';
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
const cardsIn = (collection: Collection): string[] => getPlannedReviewCards(collection).map(({ card }) => card);

function createStudy() {
  const services = fakeServices(content);
  const append = (...bodies: EventBody[]) => unwrapValue(services.progress.append(bodies, services.clock.now()));
  const collection = () => unwrapValue(readCollection(services));
  const grade = async (card: string, given: Grade, forgetting?: number) =>
    append(
      createCardGradedEvent(await unwrapValue(previewGrades(services, card, 1, forgetting)), given, 'review', 3000),
    );
  const review = async (asked: Collection) => {
    for (const card of cardsIn(asked)) await grade(card, 'good', buildReview(asked).forgetting);
  };
  const miss = async (card: string) => {
    await grade(card, 'again');
    await append({ kind: 'questionAnswered', item: `about-${card}`, module: '9.1', card, isRight: false });
  };
  /** Cards that another app has scheduled for so many days from now. */
  const importDue = (inDays: readonly number[]) => {
    const today = toStudyDay(services.clock.now());
    const memory = (days: number) => ({ stability: 30, difficulty: 5, lastDay: today - 30, dueDay: today + days });
    const [part] = listCardVariants({ ...emptyCardText, prompt: 'Old?', answer: 'Yes' });
    assert(part !== undefined, 'a text has a card');
    const cards = inDays.map((days, index) => ({
      ...incomingCard({ prompt: `Old ${index}?`, answer: 'Yes' }),
      schedules: [{ part, memory: memory(days), isSuspended: false }],
    }));
    return importCards(services, cards);
  };
  return { services, append, collection, grade, review, miss, importDue };
}

const card = fc.integer({ min: 1, max: 20 }).map((number) => `watch-${number}`);
const histories = fc.record({
  reviewOn: fc.oneof(fc.constant('everyDay'), fc.constantFrom(...weekdays)),
  deadlineIn: fc.option(fc.nat(14), { freq: 2 }),
  newCardsPerDay: fc.constantFrom(0, 2, 10),
  reviewMinutesPerDay: fc.constantFrom(1, 2, 15),
  hasRead: fc.boolean(),
  twoWayCards: fc.nat(3),
  imported: fc.array(fc.integer({ min: -9, max: 12 }), { maxLength: 12 }),
  steps: fc.array(
    fc.oneof(
      fc.record({ kind: fc.constant('pass'), days: fc.integer({ min: 1, max: 4 }) }),
      fc.record({ kind: fc.constant('review') }),
      fc.record({ kind: fc.constant('grade'), card, grade: fc.constantFrom(...grades) }),
      fc.record({ kind: fc.constantFrom('miss', 'bury', 'suspend'), card }),
    ),
    { maxLength: 10 },
  ),
});
type History = typeof histories extends fc.Arbitrary<infer Value> ? Value : never;

async function studyAfter({ deadlineIn, hasRead, twoWayCards, imported, steps, ...pace }: History) {
  const study = createStudy();
  const { services, append } = study;
  const today = () => toStudyDay(services.clock.now());
  for (const [name, value] of Object.entries({ ...pace, readyBy: deadlineIn === null ? 0 : today() + deadlineIn })) {
    await append({ kind: 'settingChanged', name, value } as EventBody);
  }
  if (hasRead) await append({ kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
  const twoWay = (index: number) => incomingCard({ prompt: `Front ${index}`, answer: 'Back', isReversed: true });
  if (twoWayCards > 0) {
    await importCards(
      services,
      Array.from({ length: twoWayCards }, (_, index) => twoWay(index)),
    );
  }
  if (imported.length > 0) await study.importDue(imported);
  for (const step of steps) {
    if (step.kind === 'pass') services.advanceTime({ days: step.days });
    else if (step.kind === 'review') await study.review(await study.collection());
    else if (step.kind === 'grade') await study.grade(step.card, step.grade);
    else if (step.kind === 'miss') await study.miss(step.card);
    else if (step.kind === 'bury') await append({ kind: 'cardBuried', card: step.card, until: today() + 1 });
    else await append({ kind: 'cardSuspended', card: step.card });
  }
  return study;
}

test('a day brings what was announced for it, if the learner does nothing in between', () => {
  const law = fc.asyncProperty(histories, card, async (history, missed) => {
    const { services, collection, miss } = await studyAfter(history);
    const saidAtOnce = describeMissedQuestionReturn(await collection(), missed);
    await miss(missed);
    const before = await collection();
    const days: Collection[] = [];
    for (let ahead = 1; ahead <= 16; ahead++) {
      services.advanceTime({ days: 1 });
      days.push(await collection());
    }
    const firstWith = (id: string) => days.find((day) => cardsIn(day).includes(id));

    const next = findNextReview(before);
    const first = days.find((day) => buildReview(day).entries.length > 0);
    if (first)
      expect([next?.today, next && buildReview(next).entries]).toEqual([first.today, buildReview(first).entries]);
    else expect(next?.today ?? Infinity).toBeGreaterThan(before.today + days.length);

    const said = describeCardReturn(before, missed);
    const real = firstWith(missed);
    if (said !== 'in a later review') {
      expect([saidAtOnce, said]).toEqual(Array(2).fill(real ? describeDue(real.today, before.today) : null));
    }

    for (const row of before.rows.values()) {
      const due = findCardReturnDay(before, row, before.today + 1);
      const asked = firstWith(row.card);
      if (due === null) continue;
      expect(asked?.today ?? Infinity).toBeGreaterThanOrEqual(due);
      const hasRoom = history.reviewMinutesPerDay === 15 && before.cards.has(row.card);
      if (hasRoom && due <= before.today + days.length) expect(asked?.today).toBe(due);
    }
  });
  return fc.assert(law, { seed: 60, numRuns: 100 });
});

test.each(['?tag=net', '?tag=net&show=new', '?show=new', '?q=late', '?tag=net&q=late', '?tag=late', '?from=mine'])(
  'once a deck has had its new cards, the filter %s offers no more',
  async (query) => {
    const { services, append, grade } = createStudy();
    await append({ kind: 'settingChanged', name: 'newCardsPerDay', value: 3 });
    const cardOf = (word: string, index: number) =>
      incomingCard({ prompt: `${word} ${index}?`, answer: 'Yes', tags: [word, 'net'] });
    await importCards(services, ['early', 'early', 'early', 'late', 'late', 'late'].map(cardOf));
    const first = await unwrapValue(readFilteredReview(services, '?tag=net'));
    expect(first.entries).toHaveLength(3);
    for (const { card: id } of first.entries) await grade(id, 'good');
    expect((await unwrapValue(readFilteredReview(services, query))).entries).toEqual([]);
    services.advanceTime({ days: 1 });
    expect((await unwrapValue(readFilteredReview(services, query))).entries.filter(({ isNew }) => isNew)).toHaveLength(
      3,
    );
  },
);

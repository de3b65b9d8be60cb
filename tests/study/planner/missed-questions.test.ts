import { beforeEach, expect, test } from 'vitest';
import { countDueCards } from '#study/planner/due-cards.ts';
import { narrowCollection } from '#study/planner/filtered-review.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { readReview } from '#tests/support/read-review.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';

const content = fixtureContent();
const { id: item, card } = (await content.check('9.1'))!.items[0]!;
let services: FakeServices;

const miss = (change = {}) =>
  appendTestEvents(services, { kind: 'questionAnswered', item, module: '9.1', card, isRight: false, ...change });
const readMissed = async () => (await readReview(services)).missed.map((each) => each.item);

/** Grades the card on another device that runs 1.7.0, and returns a function that syncs the grade. */
async function gradeOnOldDevice(given: Grade, gradedCard = card) {
  const { isCardOnly: _, ...body } = createCardGradedEvent(
    await unwrapValue(previewGrades(services, gradedCard, 1)),
    given,
    'review',
    0,
  );
  const now = services.clock.now();
  const event = { id: `old-${now.at}-x`, device: 'old', seq: now.at, ...now, tick: now.at, ...body };
  return () => unwrapValue(services.progress.merge([event]));
}

beforeEach(async () => {
  services = fakeServices(content);
  await appendGrade(services, card, 'again');
});

test('recalling the card only puts its missed question off until the next day', async () => {
  await miss();
  services.advanceTime({ days: 1 });
  await appendGrade(services, card, 'easy');
  expect(await readMissed()).toEqual([]);
  services.advanceTime({ days: 1 });
  expect(await readMissed()).toEqual([item]);
});

test.each<[string, Grade[], string[]]>([
  ['Good settles a miss', ['good'], []],
  ['Good on the retry after Again doesn’t settle a miss', ['again', 'good'], [item]],
])('an earlier release’s %s, however late it arrives', async (_name, grades, left) => {
  await miss();
  services.advanceTime({ days: 1 });
  // This device comes first, and shows the card instead of the question.
  await appendGrade(services, card, 'hard');
  const syncs = [];
  for (const given of grades) {
    services.advanceTime({ ms: 60_000 });
    syncs.push(await gradeOnOldDevice(given));
  }
  services.advanceTime({ days: 1 });
  await appendGrade(services, card, 'again');
  services.advanceTime({ days: 1 });
  expect(await readMissed()).toEqual([item]);
  for (const sync of syncs) await sync();
  await appendTestEvents(services, { kind: 'cardReset', card });
  expect(await readMissed()).toEqual(left);
});

test('a miss that an earlier release settled through a card that’s now retired stays settled, until the next miss', async () => {
  await miss({ card: 'retired' });
  services.advanceTime({ days: 1 });
  expect(await readMissed()).toEqual([item]);
  const sync = await gradeOnOldDevice('good', 'retired');
  await sync();
  services.advanceTime({ days: 1 });
  expect(await readMissed()).toEqual([]);
  await miss();
  services.advanceTime({ days: 1 });
  expect(await readMissed()).toEqual([item]);
});

test('a retired question stops once its card is recalled', async () => {
  await miss({ item: 'retired' });
  services.advanceTime({ days: 1 });
  await appendGrade(services, card, 'easy');
  services.advanceTime({ days: 1 });
  expect((await readReview(services)).entries).toEqual([]);
});

test('a miss under a clock that was a year ahead doesn’t wait for a year', async () => {
  services.advanceTime({ days: 365 });
  await miss();
  services.advanceTime({ days: -364 });
  expect(await readMissed()).toEqual([item]);
});

test('a question’s card is asked once although it’s also new, and only counts in its own deck', async () => {
  services = fakeServices(content);
  await appendTestEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
  await miss({ card: 'retired' });
  services.advanceTime({ days: 1 });
  const { entries, collection } = await readReview(services);
  expect(entries.filter((entry) => entry.card === card)).toHaveLength(1);
  const countIn = (id: string) => countDueCards(narrowCollection(collection, new Set([id])));
  expect([countIn(card), countIn('another-card')]).toEqual([1, 0]);
});

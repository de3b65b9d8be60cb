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

const missQuestion = (overrides = {}) =>
  appendTestEvents(services, { kind: 'questionAnswered', item, module: '9.1', card, isRight: false, ...overrides });
const readMissedItemIds = async () => (await readReview(services)).missed.map((miss) => miss.item);

/**
 * Grades the card on another device running 1.7.0, and returns a function that syncs the grade to this device. That
 * version doesn't write `isCardOnly`, so recalling a card there also resolves its missed questions.
 */
async function gradeOnOldDevice(grade: Grade, gradedCard = card) {
  const { isCardOnly: _, ...body } = createCardGradedEvent(
    await unwrapValue(previewGrades(services, gradedCard, 1)),
    grade,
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

test('recalling the card only postpones its missed question until the next day', async () => {
  await missQuestion();
  services.advanceTime({ days: 1 });
  await appendGrade(services, card, 'easy');
  expect(await readMissedItemIds()).toEqual([]);
  services.advanceTime({ days: 1 });
  expect(await readMissedItemIds()).toEqual([item]);
});

test.each<[string, Grade[], string[]]>([
  ['Good settles a miss', ['good'], []],
  ['Good on the retry after Again doesn’t settle a miss', ['again', 'good'], [item]],
])('an earlier release’s %s, however late it arrives', async (_name, grades, remainingItemIds) => {
  await missQuestion();
  services.advanceTime({ days: 1 });
  // This device grades the card first, having shown the card instead of the question.
  await appendGrade(services, card, 'hard');
  const syncs = [];
  for (const grade of grades) {
    services.advanceTime({ ms: 60_000 });
    syncs.push(await gradeOnOldDevice(grade));
  }
  services.advanceTime({ days: 1 });
  await appendGrade(services, card, 'again');
  services.advanceTime({ days: 1 });
  expect(await readMissedItemIds()).toEqual([item]);
  for (const sync of syncs) await sync();
  await appendTestEvents(services, { kind: 'cardReset', card });
  expect(await readMissedItemIds()).toEqual(remainingItemIds);
});

test('a miss that an earlier release resolved through a now-retired card stays resolved until the next miss', async () => {
  await missQuestion({ card: 'retired' });
  services.advanceTime({ days: 1 });
  expect(await readMissedItemIds()).toEqual([item]);
  const sync = await gradeOnOldDevice('good', 'retired');
  await sync();
  services.advanceTime({ days: 1 });
  expect(await readMissedItemIds()).toEqual([]);
  await missQuestion();
  services.advanceTime({ days: 1 });
  expect(await readMissedItemIds()).toEqual([item]);
});

test('a retired question stops returning once its card is recalled', async () => {
  await missQuestion({ item: 'retired' });
  services.advanceTime({ days: 1 });
  await appendGrade(services, card, 'easy');
  services.advanceTime({ days: 1 });
  expect((await readReview(services)).entries).toEqual([]);
});

test('a miss logged while the clock was a year ahead doesn’t wait a year to return', async () => {
  services.advanceTime({ days: 365 });
  await missQuestion();
  services.advanceTime({ days: -364 });
  expect(await readMissedItemIds()).toEqual([item]);
});

test('a question’s card is only asked once, even if it’s also new, and only counts in its own deck', async () => {
  services = fakeServices(content);
  await appendTestEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
  await missQuestion({ card: 'retired' });
  services.advanceTime({ days: 1 });
  const { entries, collection } = await readReview(services);
  expect(entries.filter((entry) => entry.card === card)).toHaveLength(1);
  const countDueInDeckWith = (cardId: string) => countDueCards(narrowCollection(collection, new Set([cardId])));
  expect([countDueInDeckWith(card), countDueInDeckWith('another-card')]).toEqual([1, 0]);
});

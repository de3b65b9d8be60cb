import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadContentFromDisk } from '#build/content/content-from-disk.ts';
import { listAvailableCards } from '#study/planner/new-cards.ts';
import { getReviewQueue } from '#study/planner/review.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { selectMeasuredCards } from '#study/scheduling/concept-memory.ts';
import { computeForgettingRatio } from '#study/scheduling/forgetting-ratio.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { readReview } from '#tests/support/read-review.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';

const sectionRead: EventBody = { kind: 'sectionRead', section: 'two-harbours', module: '9.1' };
const readQueuedCards = async (services: FakeServices) =>
  getReviewQueue(await unwrapValue(readCollection(services))).entries.map(({ card }) => card);
const createServicesWithCards = (count: number) => fakeServices(fixtureContent(withManyCards(count)));

test('new cards come only from sections that were read and concepts that were kept', async () => {
  const services = fakeServices();
  expect(await readQueuedCards(services)).toEqual([]);
  await appendTestEvents(services, { kind: 'sectionReached', section: 'two-harbours', module: '9.1', screen: 1 });
  expect(await readQueuedCards(services)).toEqual([]);
  await appendTestEvents(services, { kind: 'conceptKept', concept: 'crossing' });
  expect(await readQueuedCards(services)).toContain('water-is-between');
  await appendTestEvents(services, { kind: 'conceptDropped', concept: 'crossing' });
  expect(await readQueuedCards(services)).toEqual([]);
  await appendTestEvents(services, sectionRead);
  expect(new Set(await readQueuedCards(services))).toEqual(
    new Set(['ferry-needs-two', 'reply-is-lost', 'water-is-between']),
  );
});

test('a learner who has read all of a module’s sections gets all of its cards, except those from outages and extra steps', async () => {
  const content = createPinnedContent();
  const [{ modules }, deck] = await Promise.all([content.track(), content.deck()]);
  for (const { id, sections: coreSections, deeper } of modules) {
    const sections = [...coreSections, ...deeper];
    const services = fakeServices(content);
    await appendTestEvents(
      services,
      ...sections.map(({ id: section }) => ({ kind: 'sectionRead', section, module: id }) as const),
    );
    const cards = deck.cards
      .filter(({ module, paragraph, extraStep }) => module === id && !extraStep && !paragraph.startsWith('outage/'))
      .map((card) => card.id);
    const available = listAvailableCards(await unwrapValue(readCollection(services)));
    expect(available.map((card) => card.id).toSorted()).toEqual(cards.toSorted());
    expect(sections.reduce((sum, section) => sum + section.cards, 0)).toBe(cards.length);
  }
});

test('every extra step’s card is marked as optional, which the queue and the concept memory measurements rely on', async () => {
  const { cards } = await loadContentFromDisk(join(import.meta.dirname, '../../..'))
    .visit()
    .content.deck();
  expect(new Set(cards.filter(({ extraStep }) => extraStep).map(({ isDeeper }) => isDeeper))).toEqual(new Set([true]));
});

test('a kept concept starts with the cards that are used to measure its memory', async () => {
  const content = createPinnedContent();
  const services = fakeServices(content);
  await appendTestEvents(services, { kind: 'conceptKept', concept: 'quorum' });
  const cards = (await content.deck()).cards.filter(({ concept }) => concept === 'quorum');
  const measuredIds = selectMeasuredCards(cards).map(({ id }) => id);
  expect(cards.slice(0, measuredIds.length).map(({ id }) => id)).not.toEqual(measuredIds);
  expect((await readQueuedCards(services)).slice(0, measuredIds.length).toSorted()).toEqual(measuredIds.toSorted());
});

test('a solved puzzle adds only its own cards', async () => {
  const services = fakeServices();
  const solveDetails = { moves: 3, by: 'moves', isClean: true, hints: 0, wrongClaims: 0, rung: 'alone' } as const;
  const puzzle = { kind: 'puzzleSolved', puzzle: 'silent-shop', round: 'silence' } as const;
  await appendTestEvents(services, { ...puzzle, ...solveDetails, cards: ['water-is-between'] });
  expect(await readQueuedCards(services)).toEqual(['water-is-between']);
});

test('only a limit that the learner has set applies to the course’s cards, including those asked while reading', async () => {
  const services = createServicesWithCards(25);
  await appendTestEvents(services, sectionRead);
  expect(await readQueuedCards(services)).toHaveLength(25);
  await appendTestEvents(services, { kind: 'settingChanged', name: 'newCardsPerDay', value: 10 });
  expect(await readQueuedCards(services)).toHaveLength(10);
  for (const card of ['watch-1', 'watch-2', 'watch-3']) await appendGrade(services, card, 'easy');
  expect(await readQueuedCards(services)).toHaveLength(7);
  for (const card of await readQueuedCards(services)) await appendGrade(services, card, 'easy');
  expect(await readQueuedCards(services)).toEqual([]);
  services.advanceTime({ days: 1 });
  expect(await readQueuedCards(services)).toHaveLength(10);
});

test.each([
  ['on its due day', 1, true],
  ['before its due day', 0, false],
  ['after a break', 20, false],
])(
  'a miss only shortens later intervals if the card was reviewed on time: a card is missed %s',
  async (_when, days, isCounted) => {
    const services = fakeServices();
    await appendGrade(services, 'reply-is-lost', 'again');
    services.advanceTime({ days });
    await appendGrade(services, 'reply-is-lost', 'again');
    const { cardRows } = (await unwrapValue(readCollection(services))).studyRows;
    expect(computeForgettingRatio(cardRows) > 1).toBe(isCounted);
  },
);

test('a card is asked again on the day it is due, and not before', async () => {
  const services = fakeServices();
  await appendTestEvents(services, sectionRead, { kind: 'settingChanged', name: 'newCardsPerDay', value: 0 });
  await appendGrade(services, 'reply-is-lost');
  await appendGrade(services, 'ferry-needs-two', 'again');
  expect(await readQueuedCards(services)).toEqual([]);
  services.advanceTime({ days: 1 });
  expect(await readQueuedCards(services)).toEqual(['ferry-needs-two']);
  const row = await unwrapValue(services.progress.row('card', 'reply-is-lost'));
  services.advanceTime({ days: (row?.dueDay ?? 0) - toStudyDay(services.clock.now()) });
  expect(await readQueuedCards(services)).toContain('reply-is-lost');
});

test.each(['new', 'due'])(
  'a %s card that is buried returns the next day, and a suspended one only when the learner resumes it',
  async (cardState) => {
    const services = fakeServices();
    await appendTestEvents(services, sectionRead);
    if (cardState === 'due') {
      await appendGrade(services, 'reply-is-lost', 'again');
      services.advanceTime({ days: 1 });
    }
    expect(await readQueuedCards(services)).toContain('reply-is-lost');
    await appendTestEvents(services, {
      kind: 'cardBuried',
      card: 'reply-is-lost',
      until: toStudyDay(services.clock.now()) + 1,
    });
    expect(await readQueuedCards(services)).not.toContain('reply-is-lost');
    services.advanceTime({ days: 1 });
    expect(await readQueuedCards(services)).toContain('reply-is-lost');
    await appendTestEvents(services, { kind: 'cardSuspended', card: 'reply-is-lost' });
    services.advanceTime({ days: 9 });
    expect(await readQueuedCards(services)).not.toContain('reply-is-lost');
    await appendTestEvents(services, { kind: 'cardResumed', card: 'reply-is-lost' });
    expect(await readQueuedCards(services)).toContain('reply-is-lost');
  },
);

test('a card with a new major revision is new again, even if it wasn’t due yet', async () => {
  const services = fakeServices(
    fixtureContent((fixture) => {
      fixture.cards = fixture.cards.map((card) =>
        card.id === 'reply-is-lost' ? { ...card, rev: '2.0', revReason: 'It was wrong.' } : card,
      );
    }),
  );
  await appendGrade(services, 'reply-is-lost', 'easy');
  const { entries } = await readReview(services);
  expect(entries).toEqual([{ card: 'reply-is-lost', isNew: true }]);
});

test('a passed check makes its module’s cards available, and a failed one doesn’t', async () => {
  const services = fakeServices();
  const checkFinished = { kind: 'checkFinished', module: '9.1', right: 8, of: 10 } as const;
  await appendTestEvents(services, { ...checkFinished, attempt: 'one', passed: false });
  expect(await readQueuedCards(services)).toEqual([]);
  await appendTestEvents(services, { ...checkFinished, attempt: 'two', passed: true });
  expect(await readQueuedCards(services)).toHaveLength(3);
});

test('a full review that was answered quickly doesn’t refill', async () => {
  const services = createServicesWithCards(100);
  await appendTestEvents(services, sectionRead, { kind: 'settingChanged', name: 'newCardsPerDay', value: 100 });
  const cards = await readQueuedCards(services);
  expect(cards.length).toBeLessThan(100);
  for (const card of cards) await appendGrade(services, card);
  expect(await readQueuedCards(services)).toEqual([]);
});

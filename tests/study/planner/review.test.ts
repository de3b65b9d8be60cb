import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { loadContentFromDisk } from '#build/content-from-disk.ts';
import { getReviewQueue } from '#study/planner/review.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { selectMeasuredCards } from '#study/scheduling/concept-memory.ts';
import { estimateReviewMinutes } from '#study/scheduling/review-time.ts';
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
const asked = async (services: FakeServices) =>
  getReviewQueue(await unwrapValue(readCollection(services))).entries.map(({ card }) => card);
const many = (count: number) => fakeServices(fixtureContent(withManyCards(count)));

test('new cards come only from sections that were read and concepts that were kept', async () => {
  const services = fakeServices();
  expect(await asked(services)).toEqual([]);
  await appendTestEvents(services, { kind: 'sectionReached', section: 'two-harbours', module: '9.1', screen: 1 });
  expect(await asked(services)).toEqual([]);
  await appendTestEvents(services, { kind: 'conceptKept', concept: 'crossing' });
  expect(await asked(services)).toContain('water-is-between');
  await appendTestEvents(services, { kind: 'conceptDropped', concept: 'crossing' });
  expect(await asked(services)).toEqual([]);
  await appendTestEvents(services, sectionRead);
  expect(new Set(await asked(services))).toEqual(new Set(['ferry-needs-two', 'reply-is-lost', 'water-is-between']));
});

test('a learner who has read all sections of a module gets all of its cards but those of outages and extra steps', async () => {
  const content = createPinnedContent();
  const [{ modules }, deck] = await Promise.all([content.track(), content.deck()]);
  for (const { id, sections: core, deeper } of modules) {
    const sections = [...core, ...deeper];
    const services = fakeServices(content);
    await appendTestEvents(
      services,
      { kind: 'settingChanged', name: 'newCardsPerDay', value: 1000 },
      { kind: 'settingChanged', name: 'reviewMinutesPerDay', value: 1440 },
      ...sections.map(({ id: section }) => ({ kind: 'sectionRead', section, module: id }) as const),
    );
    const cards = deck.cards
      .filter(({ module, paragraph, extraStep }) => module === id && !extraStep && !paragraph.startsWith('outage/'))
      .map((card) => card.id);
    expect((await asked(services)).toSorted()).toEqual(cards.toSorted());
    expect(sections.reduce((sum, section) => sum + section.cards, 0)).toBe(cards.length);
  }
});

test('every card of an extra step is marked as optional, which the queue and the memories rely on', async () => {
  const { cards } = await loadContentFromDisk(join(import.meta.dirname, '../../..'))
    .visit()
    .content.deck();
  expect(new Set(cards.filter(({ extraStep }) => extraStep).map(({ isDeeper }) => isDeeper))).toEqual(new Set([true]));
});

test('a kept concept begins with the cards that its memory is measured by', async () => {
  const content = createPinnedContent();
  const services = fakeServices(content);
  await appendTestEvents(services, { kind: 'conceptKept', concept: 'quorum' });
  const cards = (await content.deck()).cards.filter(({ concept }) => concept === 'quorum');
  const main = selectMeasuredCards(cards).map(({ id }) => id);
  expect(cards.slice(0, main.length).map(({ id }) => id)).not.toEqual(main);
  expect((await asked(services)).slice(0, main.length).toSorted()).toEqual(main.toSorted());
});

test('a solved puzzle adds only its own cards', async () => {
  const services = fakeServices();
  const solved = { moves: 3, by: 'moves', isClean: true, hints: 0, wrongClaims: 0, rung: 'alone' } as const;
  const puzzle = { kind: 'puzzleSolved', puzzle: 'silent-shop', round: 'silence' } as const;
  await appendTestEvents(services, { ...puzzle, ...solved, cards: ['water-is-between'] });
  expect(await asked(services)).toEqual(['water-is-between']);
});

test('there are ten new cards a day, including those that were asked while reading', async () => {
  const services = many(25);
  await appendTestEvents(services, sectionRead);
  expect(await asked(services)).toHaveLength(10);
  for (const card of ['watch-1', 'watch-2', 'watch-3']) await appendGrade(services, card, 'easy');
  expect(await asked(services)).toHaveLength(7);
  for (const card of await asked(services)) await appendGrade(services, card, 'easy');
  expect(await asked(services)).toEqual([]);
  services.advanceTime({ days: 1 });
  expect(await asked(services)).toHaveLength(10);
});

test('a date spreads the new cards evenly over the days that are left, and has no effect once it has passed', async () => {
  const services = many(30);
  const value = toStudyDay(services.clock.now()) + 9;
  await appendTestEvents(services, sectionRead, { kind: 'settingChanged', name: 'readyBy', value });
  expect(await asked(services)).toHaveLength(3);
  services.advanceTime({ days: 4 });
  expect(await asked(services)).toHaveLength(5);
  for (const card of ['watch-1', 'watch-2']) await appendGrade(services, card, 'easy');
  expect(await asked(services)).toHaveLength(3);
  services.advanceTime({ days: 6 });
  expect(getReviewQueue(await unwrapValue(readCollection(services))).entries.filter(({ isNew }) => isNew)).toHaveLength(
    10,
  );
});

test.each([
  ['on its due day', 1, true],
  ['before its due day', 0, false],
  ['after a break', 20, false],
])('only a miss on time shortens later intervals: a card is missed %s', async (_when, days, isCounted) => {
  const services = fakeServices();
  await appendGrade(services, 'reply-is-lost', 'again');
  services.advanceTime({ days });
  await appendGrade(services, 'reply-is-lost', 'again');
  expect((await readReview(services)).forgetting > 1).toBe(isCounted);
});

test('a card is asked again on the day it is due, and not before', async () => {
  const services = fakeServices();
  await appendTestEvents(services, sectionRead, { kind: 'settingChanged', name: 'newCardsPerDay', value: 0 });
  await appendGrade(services, 'reply-is-lost');
  await appendGrade(services, 'ferry-needs-two', 'again');
  expect(await asked(services)).toEqual([]);
  services.advanceTime({ days: 1 });
  expect(await asked(services)).toEqual(['ferry-needs-two']);
  const row = await unwrapValue(services.progress.row('card', 'reply-is-lost'));
  services.advanceTime({ days: (row?.dueDay ?? 0) - toStudyDay(services.clock.now()) });
  expect(await asked(services)).toContain('reply-is-lost');
});

test.each(['new', 'due'])(
  'a %s card that is buried returns the next day, and a suspended one only when the learner resumes it',
  async (which) => {
    const services = fakeServices();
    await appendTestEvents(services, sectionRead);
    if (which === 'due') {
      await appendGrade(services, 'reply-is-lost', 'again');
      services.advanceTime({ days: 1 });
    }
    expect(await asked(services)).toContain('reply-is-lost');
    await appendTestEvents(services, {
      kind: 'cardBuried',
      card: 'reply-is-lost',
      until: toStudyDay(services.clock.now()) + 1,
    });
    expect(await asked(services)).not.toContain('reply-is-lost');
    services.advanceTime({ days: 1 });
    expect(await asked(services)).toContain('reply-is-lost');
    await appendTestEvents(services, { kind: 'cardSuspended', card: 'reply-is-lost' });
    services.advanceTime({ days: 9 });
    expect(await asked(services)).not.toContain('reply-is-lost');
    await appendTestEvents(services, { kind: 'cardResumed', card: 'reply-is-lost' });
    expect(await asked(services)).toContain('reply-is-lost');
  },
);

test('a card with a new major revision is new again, even if it was not due yet', async () => {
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

test('the queue never takes longer than the minutes that the learner has set for a day', async () => {
  await fc.assert(
    fc.asyncProperty(
      fc.integer({ min: 1, max: 4 }),
      fc.integer({ min: 0, max: 30 }),
      async (reviewMinutes, newCards) => {
        const services = many(30);
        await appendTestEvents(
          services,
          sectionRead,
          { kind: 'settingChanged', name: 'reviewMinutesPerDay', value: reviewMinutes },
          { kind: 'settingChanged', name: 'newCardsPerDay', value: newCards },
        );
        const { entries } = await readReview(services);
        const minutes = estimateReviewMinutes(entries.length);
        expect(minutes).toBeLessThanOrEqual(reviewMinutes);
        expect(minutes > 0).toBe(entries.length > 0);
        expect(entries).toHaveLength(Math.min(newCards, reviewMinutes * 3));
      },
    ),
    { numRuns: 20 },
  );
});

test('a passed check offers the cards of its module, and a failed one does not', async () => {
  const services = fakeServices();
  const finished = { kind: 'checkFinished', module: '9.1', right: 8, of: 10 } as const;
  await appendTestEvents(services, { ...finished, attempt: 'one', passed: false });
  expect(await asked(services)).toEqual([]);
  await appendTestEvents(services, { ...finished, attempt: 'two', passed: true });
  expect(await asked(services)).toHaveLength(3);
});

test('after a pause, a missed question comes last, so that the first five cards are gentle', async () => {
  const services = many(10);
  const card = 'watch-7';
  await appendTestEvents(services, sectionRead, {
    kind: 'questionAnswered',
    item: 'why',
    module: '9.1',
    card,
    isRight: false,
  });
  await appendGrade(services, card, 'again');
  services.advanceTime({ days: 20 });
  const cards = await asked(services);
  expect(cards.length).toBeGreaterThan(5);
  expect(cards.at(-1)).toBe(card);
});

test('a full review that was answered quickly does not fill up again', async () => {
  const services = many(12);
  await appendTestEvents(services, sectionRead, { kind: 'settingChanged', name: 'reviewMinutesPerDay', value: 2 });
  const cards = await asked(services);
  expect(cards).toHaveLength(6);
  for (const card of cards) await appendGrade(services, card);
  expect(await asked(services)).toEqual([]);
});

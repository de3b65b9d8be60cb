import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { buildCollection } from '#study/planner/collection.ts';
import { listDueCourseCards } from '#study/planner/due-cards.ts';
import { fillSlots } from '#study/planner/time-budget.ts';
import { interleaveGroups } from '#study/planner/queue-order.ts';
import type { ReviewCard } from '#study/scheduling/next-day.ts';

const TODAY = 20_500;
const CONCEPTS = ['lease', 'lock', 'quorum', 'clock'];

/** The IDs are `lease-0`, `lock-1` and so on, in teaching order. A card's concept is its ID without the number. */
const deck = {
  cards: Array.from({ length: 60 }, (_, index) => {
    const concept = CONCEPTS[index % CONCEPTS.length] ?? '';
    return { id: `${concept}-${index}`, concept };
  }),
  lookAlikes: [['lease', 'lock']],
};
const conceptOf = (card: string): string => card.split('-')[0] ?? '';

function dueCard(card: string, overrides: Partial<ReviewCard> = {}): ReviewCard {
  return {
    card,
    dueDay: TODAY,
    lastDay: TODAY - 5,
    memory: { stability: 5, difficulty: 5 },
    isSureAndWrong: false,
    isMissedOnLastDay: false,
    isSuspended: false,
    buriedUntil: null,
    ...overrides,
  };
}

const defaultRequest = {
  cards: [] as ReviewCard[],
  newCards: [] as string[],
  /** The number of cards that there's time for. */
  slots: 90,
};
type QueueRequest = typeof defaultRequest;

/** Collects the due cards, fills the available slots and puts the result in order. */
function buildQueue({ cards, newCards, slots }: QueueRequest) {
  const cardRows = cards.map((row) => ({ ...row, major: 1 }));
  const collection = buildCollection(deck as never, { cardRows } as never, TODAY);
  return interleaveGroups(fillSlots({ due: listDueCourseCards(collection, []), newCards }, slots, TODAY), collection);
}

function expectQueue(overrides: Partial<QueueRequest>, expected: readonly string[]): void {
  expect(buildQueue({ ...defaultRequest, ...overrides }).map(({ card }) => card)).toEqual(expected);
}

/** True if the due day has arrived, or if the last grade is dated after tomorrow and so came from a wrong clock. */
const isDue = ({ dueDay, lastDay }: ReviewCard) => dueDay !== null && (dueDay <= TODAY || (lastDay ?? 0) > TODAY + 1);

const cardIds = deck.cards.map(({ id }) => id);
const anyRequest = fc
  .record({
    chosen: fc.subarray(cardIds, { minLength: 0 }),
    rows: fc.array(
      fc.record({
        dueDay: fc.option(fc.integer({ min: TODAY - 40, max: TODAY + 3 })),
        lastDay: fc.integer({ min: TODAY - 90, max: TODAY + 2 }),
        memory: fc.record({
          stability: fc.double({ min: 0.1, max: 200, noNaN: true }),
          difficulty: fc.integer({ min: 1, max: 10 }),
        }),
        isSureAndWrong: fc.boolean(),
        isMissedOnLastDay: fc.boolean(),
        isSuspended: fc.boolean(),
        buriedUntil: fc.option(fc.integer({ min: TODAY - 2, max: TODAY + 2 })),
      }),
      { minLength: cardIds.length, maxLength: cardIds.length },
    ),
    slots: fc.nat(70),
  })
  .map(({ chosen, rows, ...otherFields }): QueueRequest => ({
    ...defaultRequest,
    ...otherFields,
    cards: chosen.map((card, index) => ({ card, ...(rows[index] ?? dueCard(card)) })),
    newCards: cardIds.filter((id) => !chosen.includes(id)),
  }));

test('the queue has the cards that are due by today, but no suspended or buried ones', () => {
  expectQueue(
    {
      cards: [
        dueCard('lease-0'),
        dueCard('lock-1', { dueDay: TODAY - 30 }),
        dueCard('quorum-2', { dueDay: TODAY + 1 }),
        dueCard('clock-3', { isSuspended: true }),
        dueCard('lease-4', { buriedUntil: TODAY + 1 }),
        dueCard('quorum-6', { buriedUntil: TODAY }),
      ],
    },
    ['lock-1', 'lease-0', 'quorum-6'],
  );
});

test('a card that was removed from the deck is left out', () => {
  expectQueue({ cards: [dueCard('gone-1'), dueCard('lease-0')], newCards: ['lock-1'] }, ['lease-0', 'lock-1']);
});

test('cards of look-alike concepts are placed next to each other', () => {
  expectQueue({ cards: ['lease-0', 'quorum-2', 'clock-3', 'lock-5'].map((card) => dueCard(card)) }, [
    'lease-0',
    'lock-5',
    'quorum-2',
    'clock-3',
  ]);
});

test('if there isn’t time for all the cards, the most overdue ones are asked', () => {
  expectQueue(
    {
      cards: [dueCard('lease-0'), dueCard('lock-1', { dueDay: TODAY - 3 }), dueCard('quorum-2', { dueDay: TODAY - 7 })],
      newCards: ['clock-3'],
      slots: 2,
    },
    ['quorum-2', 'lock-1'],
  );
});

test('new cards come in teaching order', () => {
  expectQueue({ newCards: cardIds, slots: 2 }, cardIds.slice(0, 2));
});

test('new cards are marked as new, and follow the due ones', () => {
  expect(
    buildQueue({ ...defaultRequest, cards: [dueCard('lease-0'), dueCard('lease-4')], newCards: ['quorum-2'] }),
  ).toEqual([
    { card: 'lease-0', isNew: false },
    { card: 'lease-4', isNew: false },
    { card: 'quorum-2', isNew: true },
  ]);
});

test('a card returns today if a wrong clock dated its grade in the future or buried it for too long', () => {
  expectQueue(
    {
      cards: [
        dueCard('lease-0', { lastDay: TODAY + 2, dueDay: TODAY + 9 }),
        dueCard('lock-1', { lastDay: TODAY + 1, dueDay: TODAY + 9 }),
        dueCard('quorum-2', { buriedUntil: TODAY + 365 }),
        dueCard('clock-3', { buriedUntil: TODAY + 2 }),
      ],
    },
    ['lease-0', 'quorum-2'],
  );
});

test('no card is asked twice, and every card is either due or new', async () => {
  await fc.assert(
    fc.property(anyRequest, (request) => {
      const queue = buildQueue(request);
      expect(new Set(queue.map(({ card }) => card)).size).toBe(queue.length);
      for (const { card, isNew } of queue) {
        const row = request.cards.find((candidate) => candidate.card === card);
        if (isNew) expect(request.newCards).toContain(card);
        else expect(row && isDue(row)).toBe(true);
        expect(row?.isSuspended ?? false).toBe(false);
      }
    }),
  );
});

test('the queue respects the time limit, and uses it fully', async () => {
  await fc.assert(
    fc.property(anyRequest, (request) => {
      const queue = buildQueue(request);
      const { slots } = request;
      const newCount = queue.filter(({ isNew }) => isNew).length;
      const dueCount = request.cards.filter(
        (row) => isDue(row) && !row.isSuspended && (row.buriedUntil ?? TODAY) <= TODAY,
      ).length;
      expect(queue.length - newCount).toBe(Math.min(dueCount, slots));
      expect(newCount).toBe(Math.min(request.newCards.length, slots - (queue.length - newCount)));
    }),
  );
});

test('confident mistakes come first, then the last misses, then the rest, and each group interleaves its concepts', async () => {
  await fc.assert(
    fc.property(anyRequest, (request) => {
      const queue = buildQueue(request).map(({ card }) => card);
      const rowsByCard = new Map(request.cards.map((row) => [row.card, row]));
      const isSureAndWrong = (card: string): boolean => rowsByCard.get(card)?.isSureAndWrong ?? false;
      const sureAndWrongCount = queue.filter(isSureAndWrong).length;
      expect(queue.slice(0, sureAndWrongCount).every(isSureAndWrong)).toBe(true);

      const isMissed = (card: string): boolean => rowsByCard.get(card)?.isMissedOnLastDay ?? false;
      const missedEnd = sureAndWrongCount + queue.slice(sureAndWrongCount).filter(isMissed).length;
      expect(queue.slice(sureAndWrongCount, missedEnd).every(isMissed)).toBe(true);
      const dueEnd = queue.filter((card) => !request.newCards.includes(card)).length;
      const groupBoundaries = [0, sureAndWrongCount, missedEnd, dueEnd, queue.length];
      for (const [index, card] of queue.entries()) {
        const groupEnd = groupBoundaries.find((boundary) => boundary > index) ?? queue.length;
        const previousConcept = conceptOf(queue[index - 1] ?? '');
        if (queue.slice(index, groupEnd).some((laterCard) => conceptOf(laterCard) !== previousConcept)) {
          expect(conceptOf(card)).not.toBe(previousConcept);
        }
      }
    }),
    { numRuns: 500 },
  );
});

test('the same request gives the same queue, in whatever order the rows are read', async () => {
  await fc.assert(
    fc.property(anyRequest, (request) => {
      expect(buildQueue({ ...request, cards: [...request.cards].reverse() })).toEqual(buildQueue(request));
    }),
  );
});

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { buildCollection } from '#study/planner/collection.ts';
import { listDueCourseCards } from '#study/planner/due-cards.ts';
import { fillSlots } from '#study/planner/time-budget.ts';
import { interleaveGroups } from '#study/planner/queue-order.ts';
import { isAfterBreak } from '#study/planner/recent-days.ts';
import { dayProjection } from '#study/progress/projections/day-projection.ts';
import { recallProbability } from '#study/scheduling/forgetting-curve.ts';
import type { ReviewCard } from '#study/scheduling/next-day.ts';

const TODAY = 20_500;
const CONCEPTS = ['lease', 'lock', 'quorum', 'clock'];

/** The ids are `lease-0`, `lock-1` and so on, in teaching order. The concept of a card is its id without the number. */
const deck = {
  cards: Array.from({ length: 60 }, (_, index) => {
    const concept = CONCEPTS[index % CONCEPTS.length] ?? '';
    return { id: `${concept}-${index}`, concept };
  }),
  lookAlikes: [['lease', 'lock']],
};
const conceptOf = (card: string): string => card.split('-')[0] ?? '';

function due(card: string, change: Partial<ReviewCard> = {}): ReviewCard {
  return {
    card,
    dueDay: TODAY,
    lastDay: TODAY - 5,
    memory: { stability: 5, difficulty: 5 },
    isSureAndWrong: false,
    isSuspended: false,
    buriedUntil: null,
    ...change,
  };
}

const request = {
  cards: [] as ReviewCard[],
  newCards: [] as string[],
  slots: 90,
  lastStudyDay: (TODAY - 1) as number | null,
};
type QueueRequest = typeof request;

/** Gathers the due cards, fills the slots and orders them. */
function reviewQueue({ cards, newCards, slots, lastStudyDay }: QueueRequest) {
  const cardRows = cards.map((row) => ({ ...row, major: 1 }));
  const collection = buildCollection(deck as never, { cardRows } as never, TODAY);
  const isGentle = isAfterBreak(lastStudyDay === null ? [] : [dayProjection.initial(String(lastStudyDay))], TODAY);
  return interleaveGroups(
    fillSlots({ due: listDueCourseCards(collection, []), fresh: newCards, isGentle }, slots, TODAY),
    collection,
  );
}

function check(change: Partial<QueueRequest>, expected: readonly string[]): void {
  expect(reviewQueue({ ...request, ...change }).map(({ card }) => card)).toEqual(expected);
}

/** Whether the due day has come, or the last grade cannot be right because it was given after tomorrow. */
const isDue = ({ dueDay, lastDay }: ReviewCard) => dueDay !== null && (dueDay <= TODAY || (lastDay ?? 0) > TODAY + 1);

const ids = deck.cards.map(({ id }) => id);
const anyRequest = fc
  .record({
    chosen: fc.subarray(ids, { minLength: 0 }),
    rows: fc.array(
      fc.record({
        dueDay: fc.option(fc.integer({ min: TODAY - 40, max: TODAY + 3 })),
        lastDay: fc.integer({ min: TODAY - 90, max: TODAY + 2 }),
        memory: fc.record({
          stability: fc.double({ min: 0.1, max: 200, noNaN: true }),
          difficulty: fc.integer({ min: 1, max: 10 }),
        }),
        isSureAndWrong: fc.boolean(),
        isSuspended: fc.boolean(),
        buriedUntil: fc.option(fc.integer({ min: TODAY - 2, max: TODAY + 2 })),
      }),
      { minLength: ids.length, maxLength: ids.length },
    ),
    slots: fc.nat(70),
    lastStudyDay: fc.option(fc.integer({ min: TODAY - 10, max: TODAY })),
  })
  .map(({ chosen, rows, ...rest }): QueueRequest => ({
    ...request,
    ...rest,
    cards: chosen.map((card, index) => ({ card, ...(rows[index] ?? due(card)) })),
    newCards: ids.filter((id) => !chosen.includes(id)),
  }));

test('the queue has the cards that are due by today, but no suspended or buried ones', () => {
  check(
    {
      cards: [
        due('lease-0'),
        due('lock-1', { dueDay: TODAY - 30 }),
        due('quorum-2', { dueDay: TODAY + 1 }),
        due('clock-3', { isSuspended: true }),
        due('lease-4', { buriedUntil: TODAY + 1 }),
        due('quorum-6', { buriedUntil: TODAY }),
      ],
    },
    ['lock-1', 'lease-0', 'quorum-6'],
  );
});

test('a card that was removed from the deck is left out', () => {
  check({ cards: [due('gone-1'), due('lease-0')], newCards: ['lock-1'] }, ['lease-0', 'lock-1']);
});

test('after a pause of several days, the three easiest cards come first', () => {
  const cards = [
    due('lease-0', { lastDay: TODAY - 80 }),
    due('lock-1', { lastDay: TODAY - 9 }),
    due('quorum-2', { lastDay: TODAY - 70 }),
    due('clock-3', { lastDay: TODAY - 8 }),
    due('quorum-6', { lastDay: TODAY - 7 }),
  ];
  check({ cards, lastStudyDay: TODAY - 5 }, ['quorum-6', 'clock-3', 'lock-1', 'lease-0', 'quorum-2']);
  check({ cards, lastStudyDay: TODAY - 4 }, ['quorum-2', 'lease-0', 'lock-1', 'clock-3', 'quorum-6']);
});

test('if several cards are equally likely to be recalled, the less difficult ones count as easier', () => {
  const cards = ids.slice(0, 8).map((card, index) => due(card, { memory: { stability: 5, difficulty: 9 - index } }));
  const firstThree = reviewQueue({ ...request, cards, lastStudyDay: TODAY - 6 }).slice(0, 3);
  expect(firstThree.map(({ card }) => card).sort()).toEqual(['clock-7', 'lock-5', 'quorum-6']);
});

test('a learner who has never studied before does not count as returning from a pause', () => {
  const cards = [due('lease-0', { lastDay: TODAY - 80 }), due('quorum-2', { lastDay: TODAY - 1 })];
  check({ cards, lastStudyDay: null }, ['lease-0', 'quorum-2']);
});

test('cards of look-alike concepts follow each other', () => {
  check({ cards: ['lease-0', 'quorum-2', 'clock-3', 'lock-5'].map((card) => due(card)) }, [
    'lease-0',
    'lock-5',
    'quorum-2',
    'clock-3',
  ]);
});

test('if there is not enough time for all cards, those that have been due for longest are asked', () => {
  check(
    {
      cards: [due('lease-0'), due('lock-1', { dueDay: TODAY - 3 }), due('quorum-2', { dueDay: TODAY - 7 })],
      newCards: ['clock-3'],
      slots: 2,
    },
    ['quorum-2', 'lock-1'],
  );
});

test('new cards come in teaching order', () => {
  check({ newCards: ids, slots: 2 }, ids.slice(0, 2));
});

test('new cards are marked as new, and mixed with the due ones', () => {
  expect(reviewQueue({ ...request, cards: [due('lease-0'), due('lease-4')], newCards: ['quorum-2'] })).toEqual([
    { card: 'lease-0', isNew: false },
    { card: 'quorum-2', isNew: true },
    { card: 'lease-4', isNew: false },
  ]);
});

test('a card returns today if a wrong clock had graded it in the future or buried it for too long', () => {
  check(
    {
      cards: [
        due('lease-0', { lastDay: TODAY + 2, dueDay: TODAY + 9 }),
        due('lock-1', { lastDay: TODAY + 1, dueDay: TODAY + 9 }),
        due('quorum-2', { buriedUntil: TODAY + 365 }),
        due('clock-3', { buriedUntil: TODAY + 2 }),
      ],
    },
    ['lease-0', 'quorum-2'],
  );
});

test('no card is asked twice, and every card is either due or new', () => {
  fc.assert(
    fc.property(anyRequest, (given) => {
      const queue = reviewQueue(given);
      expect(new Set(queue.map(({ card }) => card)).size).toBe(queue.length);
      for (const { card, isNew } of queue) {
        const row = given.cards.find((other) => other.card === card);
        if (isNew) expect(given.newCards).toContain(card);
        else expect(row && isDue(row)).toBe(true);
        expect(row?.isSuspended ?? false).toBe(false);
      }
    }),
  );
});

test('the queue respects the time limit, and uses it fully', () => {
  fc.assert(
    fc.property(anyRequest, (given) => {
      const queue = reviewQueue(given);
      const { slots } = given;
      const fresh = queue.filter(({ isNew }) => isNew).length;
      const dueCount = given.cards.filter(
        (row) => isDue(row) && !row.isSuspended && (row.buriedUntil ?? TODAY) <= TODAY,
      ).length;
      expect(queue.length - fresh).toBe(Math.min(dueCount, slots));
      expect(fresh).toBe(Math.min(given.newCards.length, slots - (queue.length - fresh)));
    }),
  );
});

test('first come sure mistakes, then easy cards after a pause, then the rest, and each part mixes its concepts', () => {
  fc.assert(
    fc.property(anyRequest, (given) => {
      const queue = reviewQueue(given).map(({ card }) => card);
      const rowOf = new Map(given.cards.map((row) => [row.card, row]));
      const isSureAndWrong = (card: string): boolean => rowOf.get(card)?.isSureAndWrong ?? false;
      const sureAndWrongCount = queue.filter(isSureAndWrong).length;
      expect(queue.slice(0, sureAndWrongCount).every(isSureAndWrong)).toBe(true);

      const isAfterPause = given.lastStudyDay !== null && TODAY - given.lastStudyDay > 4;
      const others = queue.slice(sureAndWrongCount).filter((card) => rowOf.has(card)).length;
      const easy = isAfterPause ? Math.min(3, others) : 0;
      const bounds = [0, sureAndWrongCount, sureAndWrongCount + easy, queue.length];
      for (const [index, card] of queue.entries()) {
        const end = bounds.find((bound) => bound > index) ?? queue.length;
        const before = conceptOf(queue[index - 1] ?? '');
        if (queue.slice(index, end).some((other) => conceptOf(other) !== before)) {
          expect(conceptOf(card)).not.toBe(before);
        }
      }
      const recall = (card: string): number => {
        const row = rowOf.get(card);
        return row?.memory ? recallProbability(row.memory, Math.max(0, TODAY - (row.lastDay ?? TODAY))) : 0;
      };
      const rest = queue.slice(sureAndWrongCount + easy).filter((card) => rowOf.has(card));
      const hardestEasy = Math.min(1, ...queue.slice(sureAndWrongCount, sureAndWrongCount + easy).map(recall));
      if (easy > 0) for (const card of rest) expect(recall(card)).toBeLessThanOrEqual(hardestEasy + 1e-12);
    }),
    { numRuns: 500 },
  );
});

test('the same request gives the same queue, in whatever order the rows are read', () => {
  fc.assert(
    fc.property(anyRequest, (given) => {
      fc.pre(given.lastStudyDay === null || TODAY - given.lastStudyDay <= 4);
      expect(reviewQueue({ ...given, cards: [...given.cards].reverse() })).toEqual(reviewQueue(given));
    }),
  );
});

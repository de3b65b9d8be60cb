/**
 * A device's clock can be wrong by hours or years, and be corrected later. The learner's latest action must still win,
 * and no card may be postponed until a day that's years ahead.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import type { RowsByKind, SubjectKind } from '#study/progress/projections/rows.ts';
import { getNextShowDay } from '#study/scheduling/next-day.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import { createTokenCounter, resetIndexedDb, openTestStore, unwrapValue } from '#tests/support/stores.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const NOW_MS = Date.UTC(2026, 2, 1, 12);

/** How far the clock is from the true time, in ms. */
const clockErrors = [
  ['2 days ahead', 2 * DAY_MS],
  ['a year ahead', 365 * DAY_MS],
  ['10 years ahead', 3650 * DAY_MS],
  ['20 hours ahead', 20 * HOUR_MS],
  ['20 hours behind', -20 * HOUR_MS],
  ['2 days behind', -2 * DAY_MS],
  ['a year behind', -365 * DAY_MS],
] as const;

interface ChangeCase {
  readonly name: string;
  readonly first: EventBody;
  readonly last: EventBody;
  /** The kind and key of the row that both events change. */
  readonly row: readonly [SubjectKind, string];
  /** The fields that the row must have after `last`. */
  readonly expectedFields: Partial<RowsByKind[SubjectKind]>;
}

const sectionFields = { section: 'leases', module: '5.2' };
const attemptFields = { puzzle: 'shop', round: 'silence', hints: 0, wrongClaims: 0, rung: 'alone' } as const;
const changeCases: readonly ChangeCase[] = [
  {
    name: 'a setting',
    first: { kind: 'settingChanged', name: 'theme', value: 'dark' },
    last: { kind: 'settingChanged', name: 'theme', value: 'light' },
    row: ['settings', 'all'],
    expectedFields: { theme: 'light' },
  },
  {
    name: 'the text of a design review',
    first: { kind: 'designReviewSaved', review: 'shop', system: 'Shop', answers: { failure: 'Text A' } },
    last: { kind: 'designReviewSaved', review: 'shop', system: 'Shop', answers: { failure: 'Text B' } },
    row: ['designReview', 'shop'],
    expectedFields: { versions: expect.arrayContaining([expect.objectContaining({ text: 'Text B' })]) },
  },
  {
    name: 'the place in a section',
    first: { kind: 'sectionReached', ...sectionFields, screen: 7 },
    last: { kind: 'sectionReached', ...sectionFields, screen: 2 },
    row: ['section', 'leases'],
    expectedFields: { screen: 2 },
  },
  {
    name: 'a card that is put away',
    first: { kind: 'cardResumed', card: 'lease' },
    last: { kind: 'cardSuspended', card: 'lease' },
    row: ['card', 'lease'],
    expectedFields: { isSuspended: true },
  },
  {
    name: 'a card in own words',
    first: { kind: 'cardReworded', card: 'lease', prompt: 'A?', answer: 'A.' },
    last: { kind: 'cardReworded', card: 'lease', prompt: 'B?', answer: 'B.' },
    row: ['card', 'lease'],
    expectedFields: { reworded: { prompt: 'B?', answer: 'B.', major: 0 } },
  },
  {
    name: 'a puzzle that was left open',
    first: { kind: 'puzzleAttempted', ...attemptFields, path: [1, 2, 3] },
    last: { kind: 'puzzleAttempted', ...attemptFields, path: [0] },
    row: ['puzzle', 'shop'],
    expectedFields: { rounds: { silence: { open: { path: [0] } } } } as unknown as Partial<RowsByKind['puzzle']>,
  },
  {
    name: 'a concept that is kept',
    first: { kind: 'conceptKept', concept: 'lease' },
    last: { kind: 'conceptDropped', concept: 'lease' },
    row: ['concept', 'lease'],
    expectedFields: { isKept: false },
  },
];

describe.each(clockErrors)('with a clock %s', (_name, clockErrorMs) => {
  test.each(changeCases)(
    '$name: the last change wins, whether it is made while the clock is wrong or after it was corrected',
    async (change) => {
      resetIndexedDb();
      const store = openTestStore();
      const write = (body: EventBody, at: number) => unwrapValue(store.append([body], { at, offset: 0 }));
      await write(change.first, NOW_MS + clockErrorMs);
      await write(change.last, NOW_MS + 1000);
      expect(await unwrapValue(store.row(...change.row))).toMatchObject(change.expectedFields);
      await write(change.first, NOW_MS + 2000);
      await write(change.last, NOW_MS + clockErrorMs + 3000);
      expect(await unwrapValue(store.row(...change.row))).toMatchObject(change.expectedFields);
      store.close();
    },
  );

  test('a card graded with the wrong clock can be graded again once the clock is right, and returns tomorrow if forgotten', async () => {
    const store = createMemoryStore(createTokenCounter());
    const today = toStudyDay({ at: NOW_MS, offset: 0 });
    await gradeCard(store, 'good', NOW_MS - 30 * DAY_MS);
    await gradeCard(store, 'good', NOW_MS + clockErrorMs);
    const rowAfterWrongClock = await unwrapValue(store.row('card', 'lease'));
    if (clockErrorMs > DAY_MS) {
      expect(rowAfterWrongClock && getNextShowDay(rowAfterWrongClock, today)).toBeLessThanOrEqual(today);
    }
    await gradeCard(store, 'again', NOW_MS + 1000);
    expect(await unwrapValue(store.row('card', 'lease'))).toMatchObject({ dueDay: today + 1 });
  });
});

async function gradeCard(store: ProgressStore, grade: 'again' | 'good', at: number): Promise<void> {
  const now = { at, offset: 0 };
  const preview = await unwrapValue(previewGrades({ progress: store, clock: { now: () => now } }, 'lease', 1));
  await unwrapValue(store.append([createCardGradedEvent(preview, grade, 'review', 4000)], now));
}

const stepsArbitrary = fc.array(
  fc.record({
    device: fc.nat(1),
    action: fc.constantFrom('choose', 'choose', 'grade', 'merge'),
    hoursLater: fc.constantFrom(0.01, 5, 30, 400),
    /** How many days ahead the device's clock is during this step. A negative value means that it's behind. */
    wrongDays: fc.constantFrom(0, 0, 0.5, 2, 365, 3650, -2, -365),
  }),
  { maxLength: 25 },
);

test('even if clocks jump by years, a change wins over all changes that its device had seen, and no card is postponed for years', async () => {
  await fc.assert(
    fc.property(stepsArbitrary, async (steps) => {
      const newToken = createTokenCounter();
      const stores = [createMemoryStore(newToken), createMemoryStore(newToken)] as const;
      const mergeBothWays = async () => {
        for (const [from, to] of [stores, stores.toReversed()]) {
          await unwrapValue(to?.merge(await unwrapValue(from?.events())));
        }
      };
      let trueTimeMs = NOW_MS;
      let latestChoice = 0;
      /** Each device's latest choice of the setting, by true time. A merge gives both devices the choice that won. */
      const choiceByDevice = [0, 0];
      for (const { device, action, hoursLater, wrongDays } of steps) {
        trueTimeMs += hoursLater * HOUR_MS;
        const store = stores[device] ?? stores[0];
        const at = Math.round(trueTimeMs + wrongDays * DAY_MS);
        if (action === 'grade') {
          await gradeCard(store, 'good', at);
        } else if (action === 'choose') {
          choiceByDevice[device] = ++latestChoice;
          await unwrapValue(
            store.append([{ kind: 'settingChanged', name: 'newCardsPerDay', value: latestChoice }], { at, offset: 0 }),
          );
          expect((await unwrapValue(store.row('settings', 'all')))?.newCardsPerDay).toBe(latestChoice);
        } else {
          await mergeBothWays();
          const rows = await Promise.all(stores.map((deviceStore) => unwrapValue(deviceStore.row('settings', 'all'))));
          expect(rows[0]).toEqual(rows[1]);
          const winner = rows[0]?.newCardsPerDay ?? 0;
          // If both devices have changed the setting since the last merge, either choice may win, because neither
          // device knew about the other's. If only one device changed it, that choice must win.
          expect(choiceByDevice).toContain(winner);
          choiceByDevice.fill(winner);
        }
      }
      await mergeBothWays();
      const [row, otherRow] = await Promise.all(
        stores.map((deviceStore) => unwrapValue(deviceStore.row('card', 'lease'))),
      );
      expect(row).toEqual(otherRow);
      if (row === undefined) return;
      const today = toStudyDay({ at: trueTimeMs, offset: 0 });
      await gradeCard(stores[0], 'again', trueTimeMs);
      const rowAfterMiss = await unwrapValue(stores[0].row('card', 'lease'));
      expect(rowAfterMiss && getNextShowDay(rowAfterMiss, today)).toBe(today + 1);
    }),
    { numRuns: 60 },
  );
});

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { cardProjection } from '#study/progress/projections/card-projection.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { grades } from '#study/scheduling/memory.ts';
import { createCardGradedEvent, getMemoryBeforeGrade, previewGrades } from '#device/services/study/grading.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { unwrapValue } from '#tests/support/stores.ts';

const stepsArbitrary = fc.array(
  fc.record({
    days: fc.constantFrom(0, 0, 1, 2, 9, 60, 400),
    /** Setting the clock back by less than a day changes neither the log's order nor the previewed due day. */
    hours: fc.constantFrom(0, 5, 14, -20),
    card: fc.constantFrom('fog', 'tide', 'wind'),
    grade: fc.constantFrom(...grades),
    major: fc.constantFrom(1, 1, 1, 2),
    /** An extra event to append before the grade, if any. */
    also: fc.constantFrom<EventBody | null>(
      null,
      null,
      null,
      { kind: 'cardReset', card: 'fog' },
      { kind: 'settingChanged', name: 'retention', value: 0.85 },
    ),
  }),
  { minLength: 1, maxLength: 12 },
);

test('a card is due on the day that the grade button showed, whatever happened before', async () => {
  await fc.assert(
    fc.property(stepsArbitrary, async (steps) => {
      const services = fakeServices();
      for (const { days, hours, card, grade, major, also } of steps) {
        services.advanceTime({ days, ms: hours * 3_600_000 });
        if (also) await services.progress.append([also], services.clock.now());
        const preview = await unwrapValue(previewGrades(services, card, major));
        // Skip a grade for an older major revision than the one that the card's row already has.
        if (preview.row && preview.row.major > major) continue;
        await unwrapValue(
          services.progress.append([createCardGradedEvent(preview, grade, 'review', 3000)], services.clock.now()),
        );
        const row = await unwrapValue(services.progress.row('card', card));
        expect(row?.dueDay).toBe(preview.dueDays[grade]);
      }
    }),
    { numRuns: 60 },
  );
});

test('a card with a new major revision counts as new', async () => {
  const services = fakeServices();
  const preview = await unwrapValue(previewGrades(services, 'fog', 1));
  await services.progress.append([createCardGradedEvent(preview, 'easy', 'review', 3000)], services.clock.now());
  services.advanceTime({ days: 30 });
  const row = await unwrapValue(services.progress.row('card', 'fog'));
  expect(getMemoryBeforeGrade('fog', 1, row).memory).not.toBeNull();
  expect(getMemoryBeforeGrade('fog', 2, row)).toEqual({
    card: 'fog',
    memory: null,
    lastDay: null,
    latestDay: null,
    reps: 0,
  });
});

test('if the card cannot be read, previewing its grades returns an error', async () => {
  const services = fakeServices();
  services.breakStorage({ kind: 'lost' });
  expect(await previewGrades(services, 'fog', 1)).toEqual({ ok: false, error: { kind: 'lost' } });
});

test('Good gives a frequently missed card two days, except on a retry, and old grades replay unchanged', async () => {
  const services = fakeServices();
  const readPreview = () => unwrapValue(previewGrades(services, 'ferry-needs-two', 1));
  for (let day = 0; day < 5; day++) {
    services.advanceTime({ days: 1 });
    await services.progress.append(
      [createCardGradedEvent(await readPreview(), 'again', 'review', 0)],
      services.clock.now(),
    );
  }
  const retryPreview = await readPreview();
  expect(retryPreview.dueDays.good - retryPreview.today).toBe(1);
  services.advanceTime({ days: 1 });
  const nextDayPreview = await readPreview();
  // The days until the card is due after Again, Hard, Good and Easy.
  expect(Object.values(nextDayPreview.dueDays).map((day) => day - nextDayPreview.today)).toEqual([1, 1, 2, 3]);
  const goodEvent = {
    ...createCardGradedEvent(nextDayPreview, 'good', 'review', 0),
    ...services.clock.now(),
    id: '',
    device: '',
    seq: 0,
    tick: 0,
  };
  // An older version stored a due day of tomorrow for this grade, and a replay must keep that day.
  const legacyEvent = { ...goodEvent, dueDay: nextDayPreview.today + 1 };
  // This grade was based on a different memory state, so its stored due day isn't used.
  const conflictingEvent = { ...goodEvent, memoryBefore: 'other' };
  const replayedRows = [goodEvent, legacyEvent, conflictingEvent].map((event) =>
    cardProjection.on.cardGraded!(nextDayPreview.row!, event, fsrs),
  );
  expect(replayedRows.map(({ dueDay }) => dueDay! - nextDayPreview.today)).toEqual([2, 1, 1]);
});

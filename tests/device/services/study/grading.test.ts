import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { cardProjection } from '#study/progress/projections/card-projection.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { grades } from '#study/scheduling/memory.ts';
import { createCardGradedEvent, getMemoryBeforeGrade, previewGrades } from '#device/services/study/grading.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { unwrapValue } from '#tests/support/stores.ts';

const steps = fc.array(
  fc.record({
    days: fc.constantFrom(0, 0, 1, 2, 9, 60, 400),
    /** Setting the clock back by less than a day does not change the order of the log, nor the promised day. */
    hours: fc.constantFrom(0, 5, 14, -20),
    card: fc.constantFrom('fog', 'tide', 'wind'),
    grade: fc.constantFrom(...grades),
    major: fc.constantFrom(1, 1, 1, 2),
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

test('a card is due on the day that the button promised, whatever happened before', async () => {
  await fc.assert(
    fc.asyncProperty(steps, async (history) => {
      const services = fakeServices();
      for (const { days, hours, card, grade, major, also } of history) {
        services.advanceTime({ days, ms: hours * 3_600_000 });
        if (also) await services.progress.append([also], services.clock.now());
        const preview = await unwrapValue(previewGrades(services, card, major));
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
  const first = await unwrapValue(previewGrades(services, 'fog', 1));
  await services.progress.append([createCardGradedEvent(first, 'easy', 'review', 3000)], services.clock.now());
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

test('if the card cannot be read, there is an error and no promised day', async () => {
  const services = fakeServices();
  services.breakStorage({ kind: 'lost' });
  expect(await previewGrades(services, 'fog', 1)).toEqual({ ok: false, error: { kind: 'lost' } });
});

test('Good gives an often missed card two days, except as a retry, and old grades replay as they did', async () => {
  const services = fakeServices();
  const preview = () => unwrapValue(previewGrades(services, 'ferry-needs-two', 1));
  for (let day = 0; day < 5; day++) {
    services.advanceTime({ days: 1 });
    await services.progress.append(
      [createCardGradedEvent(await preview(), 'again', 'review', 0)],
      services.clock.now(),
    );
  }
  const retry = await preview();
  expect(retry.dueDays.good - retry.today).toBe(1);
  services.advanceTime({ days: 1 });
  const due = await preview();
  expect(Object.values(due.dueDays).map((day) => day - due.today)).toEqual([1, 1, 2, 3]);
  const good = {
    ...createCardGradedEvent(due, 'good', 'review', 0),
    ...services.clock.now(),
    id: '',
    device: '',
    seq: 0,
    tick: 0,
  };
  const old = { ...good, dueDay: due.today + 1 };
  const conflicting = { ...good, memoryBefore: 'other' };
  const replayed = [good, old, conflicting].map((event) => cardProjection.on.cardGraded!(due.row!, event, fsrs));
  expect(replayed.map(({ dueDay }) => dueDay! - due.today)).toEqual([2, 1, 1]);
});

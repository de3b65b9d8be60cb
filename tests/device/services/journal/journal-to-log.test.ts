import fc from 'fast-check';
import { expect, test } from 'vitest';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { moveEntryToLog, moveJournalToLog } from '#device/services/journal/journal-to-log.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { unwrapValue } from '#tests/support/stores.ts';

const kept = (concept: string): PendingEvent => ({ kind: 'conceptKept', concept });
const recalled: PendingEvent = {
  kind: 'recallAnswered',
  card: 'ferry-needs-two',
  major: 1,
  grade: 'good',
  elapsedMs: 9,
};
const log = (services: FakeServices) => unwrapValue(services.progress.events());

test('whichever tabs write the journal, and however often, each entry is in the log once and in order', async () => {
  const names = fc.uniqueArray(fc.stringMatching(/^[a-z]{1,8}$/), { minLength: 1, maxLength: 8 });
  await fc.assert(
    fc.asyncProperty(names, fc.array(fc.nat({ max: 7 })), async (concepts, alreadyWritten) => {
      const services = fakeServices();
      const entries = concepts.map((concept) => services.journal.add([kept(concept)], services.clock.now()));
      const reloaded = services.reloaded();
      const first = entries.slice(0, alreadyWritten.length);
      for (const entry of first) await moveEntryToLog(services, entry);
      // These were written, but the tab was closed before it could remove them from the journal.
      for (const entry of first) await moveEntryToLog(reloaded, entry);
      await Promise.all([moveJournalToLog(services), moveJournalToLog(reloaded)]);
      expect((await log(services)).map((event) => 'concept' in event && event.concept)).toEqual(concepts);
      expect(reloaded.journal.entries()).toEqual([]);
    }),
    { numRuns: 30 },
  );
});

test('an answer is graded by the time at which it was given, even if it is written days later', async () => {
  const services = fakeServices();
  const day = toStudyDay(services.clock.now());
  services.journal.add([recalled], services.clock.now());
  services.advanceTime({ days: 3 });
  expect(await moveJournalToLog(services.reloaded())).toBeNull();
  const row = await unwrapValue(services.progress.row('card', 'ferry-needs-two'));
  expect(row).toMatchObject({ introducedDay: day, lastDay: day, reps: 1 });
});

test('if an entry cannot be written, it stays in the journal and the error is returned', async () => {
  const services = fakeServices();
  services.journal.add([recalled], services.clock.now());
  services.breakStorage({ kind: 'quota' });
  expect(await moveJournalToLog(services)).toEqual({ kind: 'quota' });
  expect(services.reloaded().journal.entries()).toHaveLength(1);
});

test('an entry that can never be written stays in the journal and does not hold up the others', async () => {
  const services = fakeServices();
  const endless = { kind: 'cardReworded', card: 'ferry-needs-two', prompt: 'a'.repeat(200_000), answer: '' } as const;
  services.journal.add([endless], services.clock.now());
  services.journal.add([kept('lease')], services.clock.now());
  expect(await moveJournalToLog(services)).toBeNull();
  expect((await log(services)).map(({ kind }) => kind)).toEqual(['conceptKept']);
  expect(services.journal.entries()).toMatchObject([{ events: [{ kind: 'cardReworded' }] }]);
});

test('a draft that another tab replaced while the log was being opened does not come back', async () => {
  const services = fakeServices();
  const draft = (text: string): PendingEvent => ({
    kind: 'designReviewSaved',
    review: 'r1',
    system: text,
    answers: {},
  });
  const first = services.journal.add([draft('Text 1')], services.clock.now());
  const { summary } = services.progress;
  const slow = {
    ...services,
    progress: {
      ...services.progress,
      summary: async () => {
        services.journal.remove(first);
        await moveEntryToLog(services, services.journal.add([draft('Text 2')], services.clock.now()));
        return summary();
      },
    },
  };
  expect(await moveJournalToLog(slow)).toBeNull();
  expect(await unwrapValue(services.progress.row('designReview', 'r1'))).toMatchObject({
    versions: [{ text: 'Text 2' }],
  });
});

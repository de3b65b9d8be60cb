import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { moveEntryToLog, moveJournalToLog } from '#device/services/journal/journal-to-log.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { unwrapValue } from '#tests/support/stores.ts';

const buildKeptEvent = (concept: string): PendingEvent => ({ kind: 'conceptKept', concept });
const recallEvent: PendingEvent = {
  kind: 'recallAnswered',
  card: 'ferry-needs-two',
  major: 1,
  grade: 'good',
  elapsedMs: 9,
};
const readLog = (services: FakeServices) => unwrapValue(services.progress.events());

test('however many times and from whichever tabs the journal is moved to the log, each entry is written once and in order', async () => {
  const conceptsArbitrary = fc.uniqueArray(fc.stringMatching(/^[a-z]{1,8}$/), { minLength: 1, maxLength: 8 });
  await fc.assert(
    fc.property(conceptsArbitrary, fc.array(fc.nat({ max: 7 })), async (concepts, alreadyWritten) => {
      const services = fakeServices();
      const entries = concepts.map((concept) => services.journal.add([buildKeptEvent(concept)], services.clock.now()));
      const reloadedTab = services.reloaded();
      // Only the length of `alreadyWritten` matters. It's the number of entries that are moved to the log beforehand.
      const writtenEntries = entries.slice(0, alreadyWritten.length);
      for (const entry of writtenEntries) await moveEntryToLog(services, entry);
      // Another tab moves the same entries again, which mustn't write them twice.
      for (const entry of writtenEntries) await moveEntryToLog(reloadedTab, entry);
      await Promise.all([moveJournalToLog(services), moveJournalToLog(reloadedTab)]);
      expect((await readLog(services)).map((event) => 'concept' in event && event.concept)).toEqual(concepts);
      expect(reloadedTab.journal.entries()).toEqual([]);
    }),
    { numRuns: 30 },
  );
});

test('a card is scheduled from the time it was answered, even if the answer is written to the log days later', async () => {
  const services = fakeServices();
  const day = toStudyDay(services.clock.now());
  services.journal.add([recallEvent], services.clock.now());
  services.advanceTime({ days: 3 });
  expect(await moveJournalToLog(services.reloaded())).toBeNull();
  const row = await unwrapValue(services.progress.row('card', 'ferry-needs-two'));
  expect(row).toMatchObject({ introducedDay: day, lastDay: day, reps: 1 });
});

test('if an entry cannot be written, it stays in the journal and the error is returned', async () => {
  const services = fakeServices();
  services.journal.add([recallEvent], services.clock.now());
  services.breakStorage({ kind: 'quota' });
  expect(await moveJournalToLog(services)).toEqual({ kind: 'quota' });
  expect(services.reloaded().journal.entries()).toHaveLength(1);
});

test('an entry that can never be written stays in the journal and does not block the others', async () => {
  const services = fakeServices();
  const oversizedEvent = {
    kind: 'cardReworded',
    card: 'ferry-needs-two',
    prompt: 'a'.repeat(200_000),
    answer: '',
  } as const;
  services.journal.add([oversizedEvent], services.clock.now());
  services.journal.add([buildKeptEvent('lease')], services.clock.now());
  expect(await moveJournalToLog(services)).toBeNull();
  expect((await readLog(services)).map(({ kind }) => kind)).toEqual(['conceptKept']);
  expect(services.journal.entries()).toMatchObject([{ events: [{ kind: 'cardReworded' }] }]);
});

test('a draft that another tab replaced while the log was being opened does not come back', async () => {
  const services = fakeServices();
  const buildDraftEvent = (text: string): PendingEvent => ({
    kind: 'designReviewSaved',
    review: 'r1',
    system: text,
    answers: {},
  });
  const firstDraft = services.journal.add([buildDraftEvent('Text 1')], services.clock.now());
  const { summary } = services.progress;
  const racingServices = {
    ...services,
    progress: {
      ...services.progress,
      // `summary` opens the log. Meanwhile, another tab replaces the draft and writes the new one.
      summary: async () => {
        services.journal.remove(firstDraft);
        await moveEntryToLog(services, services.journal.add([buildDraftEvent('Text 2')], services.clock.now()));
        return summary();
      },
    },
  };
  expect(await moveJournalToLog(racingServices)).toBeNull();
  expect(await unwrapValue(services.progress.row('designReview', 'r1'))).toMatchObject({
    versions: [{ text: 'Text 2' }],
  });
});

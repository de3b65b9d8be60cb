/**
 * Follows the learner's own cards from import to the review queue: identity, undo, merging, and their share of the
 * day's new cards.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import { getReviewQueue } from '#study/planner/review.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { buildDeleteEdit, buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { hasWritingConflict, listConflictingVersions } from '#study/progress/writing/writing.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { filterCards, emptyCardFilter } from '#study/cards/card-filter.ts';
import { undoImport } from '#optional/card-files/services/card-import.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { exportToTable } from '#tests/optional/card-files/support/card-files.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { deleteCard, importCards, incomingCard, numberedCards } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';

const content = fixtureContent(withManyCards(30));
const sectionReadEvent: EventBody = { kind: 'sectionRead', section: 'two-harbours', module: '9.1' };
const readQueuedIds = async (services: FakeServices) =>
  getReviewQueue(await unwrapValue(readCollection(services))).entries.map(({ card }) => card);
const readOwnCards = async (services: FakeServices) =>
  filterCards(await unwrapValue(readCardList(services)), { ...emptyCardFilter, from: 'mine' }).flatMap(({ card }) =>
    'text' in card ? [card] : [],
  );
const countBySource = (ids: readonly string[]) => ({
  own: ids.filter(isOwnCardId).length,
  course: ids.filter((id) => !isOwnCardId(id)).length,
});

test('a card text produces one card per cloze number, or two cards if it is reversed', async () => {
  const services = fakeServices(content);
  const plan = await importCards(services, [
    incomingCard({ prompt: '{{c1::a}} {{c3::b}} {{c1::c}}' }),
    incomingCard({ prompt: 'Hund', answer: 'dog', isReversed: true }),
  ]);
  expect(plan.added).toBe(4);
  expect((await readOwnCards(services)).map(({ id }) => id.split('.').at(-1))).toEqual(['1', '3', 'front', 'back']);
  // Only one card from each card text is queued per day.
  expect((await readQueuedIds(services)).map((id) => id.split('.').at(-1))).toEqual(['1', 'front']);
});

test('importing again keeps schedules, adds no event for unchanged rows, and can be undone', async () => {
  const services = fakeServices(content);
  const firstImport = await importCards(services, numberedCards(2));
  const id = (await readOwnCards(services))[0]?.id ?? '';
  await appendGrade(services, id);
  const rowBefore = await unwrapValue(services.progress.row('card', id));
  const { length: eventCount } = await unwrapValue(services.progress.events());
  expect(await importCards(services, numberedCards(2))).toMatchObject({ added: 0, updated: 0, unchanged: 2 });
  expect(await unwrapValue(services.progress.events())).toHaveLength(eventCount);

  const newerCards = [incomingCard({ prompt: 'Mine 1?', answer: 'Better.' }), ...numberedCards(3).slice(1)];
  const plan = await importCards(services, newerCards, 'mine', 'team.csv', firstImport.import.id);
  expect(plan).toMatchObject({ added: 1, updated: 1, unchanged: 1 });
  expect((await readOwnCards(services)).find((card) => card.id === id)?.text.answer).toBe('Better.');
  await unwrapValue(undoImport(services, plan));
  expect((await readOwnCards(services)).map(({ text }) => text.answer)).toEqual(['Own 1.', 'Own 2.']);
  expect(await unwrapValue(services.progress.row('card', id))).toEqual(rowBefore);
});

test('rows with the same question but different answers are all kept, and exact duplicates and huge rows are reported', async () => {
  const services = fakeServices(content);
  const rows = ['insert', 'at the start', 'insert', 'x'.repeat(100_000)].map((answer) =>
    incomingCard({ prompt: 'i', answer }),
  );
  // `repeated` and `tooLong` list the indexes of the skipped rows.
  expect(await importCards(services, rows)).toMatchObject({ added: 2, repeated: [2], tooLong: [3] });
  expect(await importCards(services, rows)).toMatchObject({ added: 0, unchanged: 2 });
});

test('the list of card IDs matches the card texts after any imports, undos and deletions', async () => {
  const textArbitrary = fc.record({
    prompt: fc.constantFrom('plain', '{{c1::a}} {{c2::b}}', '{{c2::b}}'),
    answer: fc.constantFrom('x', 'y'),
    isReversed: fc.boolean(),
  });
  const stepArbitrary = fc.record({
    cards: fc.array(fc.tuple(textArbitrary, fc.constantFrom('a', 'b', 'c')), { maxLength: 3 }),
    after: fc.constantFrom('keep', 'undo', 'delete'),
  });
  await fc.assert(
    fc.property(fc.array(stepArbitrary, { maxLength: 6 }), async (steps) => {
      const services = fakeServices(content);
      for (const { cards, after } of steps) {
        const plan = await importCards(
          services,
          cards.map(([text, identity]) => incomingCard(text, identity)),
        );
        const [firstCard] = await readOwnCards(services);
        if (after === 'undo') await unwrapValue(undoImport(services, plan));
        if (after === 'delete' && firstCard) {
          await appendTestEvents(
            services,
            ...buildTextsWrittenEvents('ownCard', [buildDeleteEdit(firstCard.writing)], createVersionId(services)),
          );
        }
      }
      const { ownCardIds } = await unwrapValue(readCollection(services));
      expect(ownCardIds.toSorted()).toEqual((await readOwnCards(services)).map(({ id }) => id).toSorted());
    }),
    { seed: 1, numRuns: 60 },
  );
});

test('if two devices edit a card, both versions are kept and the card stays in the review queue', async () => {
  const phone = fakeServices(content);
  let tokenCount = 0;
  const laptop = { ...fakeServices(content), progress: createMemoryStore(() => `laptop${++tokenCount}`) };
  await importCards(phone, numberedCards(1));
  await unwrapValue(laptop.progress.merge(await unwrapValue(phone.progress.events())));
  for (const [device, answer] of [
    [phone, 'phone'],
    [laptop, 'laptop'],
  ] as const) {
    const edits = (await readOwnCards(device)).map(({ writing }) => buildWritingEdit(writing.key, writing, { answer }));
    await appendTestEvents(device, ...buildTextsWrittenEvents('ownCard', edits, answer));
  }
  await unwrapValue(phone.progress.merge(await unwrapValue(laptop.progress.events())));
  const [card] = await readOwnCards(phone);
  expect(card && hasWritingConflict(card.writing)).toBe(true);
  expect(
    card &&
      listConflictingVersions(card.writing, 'answer')
        .map(({ text }) => text)
        .toSorted(),
  ).toEqual(['laptop', 'phone']);
  expect(await readQueuedIds(phone)).toEqual([card?.id]);
});

test('course cards and own cards share a limit on new cards that the learner has set, even across two reviews', async () => {
  const services = fakeServices(content);
  await importCards(services, numberedCards(50));
  // A day has ten new cards by default. Course cards only join in once their section has been read.
  expect(countBySource(await readQueuedIds(services))).toEqual({ own: 10, course: 0 });
  await appendTestEvents(services, sectionReadEvent);
  expect(countBySource(await readQueuedIds(services))).toEqual({ own: 10, course: 30 });
  await appendTestEvents(services, { kind: 'settingChanged', name: 'newCardsPerDay', value: 10 });
  expect(countBySource(await readQueuedIds(services))).toEqual({ own: 5, course: 5 });
  for (const id of (await readQueuedIds(services)).filter(isOwnCardId).slice(0, 4)) await appendGrade(services, id);
  expect(countBySource(await readQueuedIds(services))).toEqual({ own: 1, course: 5 });
});

test('a handwritten card is not queued behind an import, and building the queue reads no card texts', async () => {
  const services = fakeServices(content);
  await importCards(services, numberedCards(50));
  await appendTestEvents(
    services,
    ...buildTextsWrittenEvents('ownCard', [buildWritingEdit('hand', undefined, { prompt: 'Q', answer: 'A' })], 'one'),
  );
  const rowKindsRead: string[] = [];
  const { row, rows } = services.progress;
  const progress: FakeServices['progress'] = {
    ...services.progress,
    row: (kind, key) => (rowKindsRead.push(kind), row(kind, key)),
    rows: (kind) => (rowKindsRead.push(kind), rows(kind)),
  };
  expect(await readQueuedIds({ ...services, progress })).toContain('own.hand.front');
  expect(rowKindsRead).not.toContain('ownCard');
});

// The section that's read is in module 9.1, and '' means all modules. A deadline's cards don't use the limit of
// ten, but a deadline for 9.2 leaves the course and the own cards sharing it.
test.each([
  ['', { own: 10, course: 30 }],
  ['9.1', { own: 10, course: 30 }],
  ['9.2', { own: 5, course: 5 }],
])(
  'setting "Ready by" to tomorrow for module %j only speeds up the cards that it applies to',
  async (module, expected) => {
    const services = fakeServices(content);
    await importCards(services, numberedCards(50));
    await appendTestEvents(
      services,
      sectionReadEvent,
      { kind: 'settingChanged', name: 'readyBy', value: toStudyDay(services.clock.now()) + 1 },
      { kind: 'settingChanged', name: 'readyByModule', value: module },
      { kind: 'settingChanged', name: 'newCardsPerDay', value: 10 },
      { kind: 'settingChanged', name: 'minutesPerDay', value: 30 },
    );
    expect(countBySource(await readQueuedIds(services))).toEqual(expected);
  },
);

test('the Anki export has one line per card text, under the ID format that earlier releases used, and escapes its HTML', async () => {
  const services = fakeServices(content);
  await importCards(services, [
    incomingCard({ prompt: '<img src=x> & `List<T>`?', answer: 'a\n"b"', tags: ['java'] }, 'quorum-own.one'),
    incomingCard({ prompt: '{{c1::a}} {{c2::b}}' }, 'quorum-own.two'),
  ]);
  expect(
    exportToTable(await readOwnCards(services), new Map())
      .split('\n')
      .filter((line) => !line.startsWith('#')),
  ).toEqual([
    'Basic\tquorum-own.one\tQuorum\t&lt;img src=x&gt; &amp; <code>List&lt;T&gt;</code>?\ta<br>&#34;b&#34;\tjava',
    'Cloze\tquorum-own.two\tQuorum\t{{c1::a}} {{c2::b}}\t\t',
  ]);
});

test('an undone import leaves nothing under Deleted, where the cards that the learner deleted stay', async () => {
  const services = fakeServices(content);
  await importCards(services, numberedCards(2));
  await deleteCard(services, 'Mine 1?');
  const mistake = await importCards(services, numberedCards(5), 'mine', 'mistake.csv', '');
  await unwrapValue(undoImport(services, mistake));
  const list = await unwrapValue(readCardList(services));
  const deletedCards = filterCards(list, { ...emptyCardFilter, show: 'deleted' });
  expect(deletedCards.map(({ card }) => card)).toMatchObject([{ text: { prompt: 'Mine 1?' } }]);
  expect(list.imports).toHaveLength(1);
});

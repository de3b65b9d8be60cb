/**
 * Follows Anki packages from the file to the review queue: imported schedules, backlogs, and cards that were previously
 * imported from a text export.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isOwnCardId, getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import { isNewToday } from '#study/planner/filtered-review.ts';
import { listUnstartedOwnCards } from '#study/planner/new-cards.ts';
import { getReviewQueue, buildReview } from '#study/planner/review.ts';
import { hasWritingContent, getFieldTexts } from '#study/progress/writing/writing.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { filterCards, emptyCardFilter } from '#study/cards/card-filter.ts';
import { undoImport } from '#optional/card-files/services/card-import.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import { isLeech, getCardStatus } from '#study/cards/card-status.ts';
import { readFilteredReview } from '#device/services/cards/read-filtered-review.ts';
import { iterateImportedDueDays } from '#study/planner/own-cards.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { validateEvent } from '#device/storage/validation/event-schema.ts';
import {
  buildAnkiPackage,
  clozeNoteType,
  ANKI_CREATION_DAY,
  reversedNoteType,
  type TestAnkiCard,
  type TestAnkiNote,
} from '#tests/optional/card-files/support/anki-packages.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { deleteCard, editCard, importCards, incomingCard } from '#tests/support/own-cards.ts';
import { packageImportTime, readPackageBytes } from '#tests/optional/card-files/support/read-package.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';

const content = fixtureContent(withManyCards(30));
const today = toStudyDay(packageImportTime);
/**
 * Builds an Anki review card (`type: 2`) that's due in `days` days, with an interval of `ivl` days. `factor` is Anki's
 * ease, in thousandths. The tests add `queue: -1` to suspend the card.
 */
const buildCardDueIn = (days: number, ivl = 50): TestAnkiCard => ({
  type: 2,
  due: today + days - ANKI_CREATION_DAY,
  ivl,
  factor: 2500,
});
const importNotes = async (services: FakeServices, notes: readonly TestAnkiNote[], winner?: 'file') =>
  importCards(services, (await unwrapValue(readPackageBytes(buildAnkiPackage(notes)))).cards, winner);
const readQueuedIds = async (services: FakeServices) =>
  getReviewQueue(await unwrapValue(readCollection(services))).entries.map(({ card }) => card);
const readCardTexts = async (services: FakeServices) =>
  (await unwrapValue(services.progress.rows('ownCard'))).filter(hasWritingContent).map(getFieldTexts);

/** For each of the learner's own cards, returns the days until it's due, or its status if it's new or suspended. */
async function readDueStatuses(services: FakeServices) {
  const { ownCardIds, rows } = await unwrapValue(readCollection(services, 'all'));
  return ownCardIds.map((id) => {
    const status = getCardStatus({}, rows.get(id), today);
    return status.kind === 'learning' ? status.dueDay - today : status.kind;
  });
}

test('a card due in 40 days in Anki is due in 40 days here, does not count as study, and is new again after an undo', async () => {
  const services = fakeServices(content);
  const plan = await importNotes(services, [
    { type: reversedNoteType, fields: ['a', 'b'], cards: [buildCardDueIn(40), { ...buildCardDueIn(0), queue: -1 }] },
    { fields: ['c', 'd'] },
  ]);
  expect(await readDueStatuses(services)).toEqual([40, 'suspended', 'new']);
  expect(await unwrapValue(services.progress.rows('day'))).toEqual([]);
  expect((await unwrapValue(services.progress.events())).map((event) => validateEvent(event).ok)).toEqual([
    true,
    true,
    true,
  ]);
  await unwrapValue(undoImport(services, plan));
  await importNotes(services, [{ type: reversedNoteType, fields: ['a', 'b'] }]);
  expect(await readDueStatuses(services)).toEqual(['new', 'new']);
});

test('the next grade builds on the imported memory state, and the card does not count towards the day’s new cards', async () => {
  const services = fakeServices(content);
  await importNotes(services, [{ fields: ['a', 'b'], cards: [buildCardDueIn(0)] }]);
  const [id = ''] = await readQueuedIds(services);
  await appendGrade(services, id);
  expect((await readDueStatuses(services))[0]).toBeGreaterThan(100);
  expect(isNewToday(await unwrapValue(readCollection(services)), id)).toBe(false);
});

test('a later package only applies newer schedules, and never overrides a grade or a choice that the learner made here', async () => {
  const services = fakeServices(content);
  const buildNotes = (...cards: TestAnkiCard[]) =>
    cards.map((card, index) => ({ fields: [`q${index}`, 'a'], cards: [card] }));
  const firstNotes = buildNotes(
    buildCardDueIn(0),
    buildCardDueIn(5),
    { ...buildCardDueIn(7), queue: -1 },
    buildCardDueIn(9),
  );
  await importNotes(services, firstNotes);
  const [gradedId = '', , suspendedId = '', resetId = ''] = (await unwrapValue(readCollection(services))).ownCardIds;
  await appendGrade(services, gradedId, 'again');
  await appendTestEvents(services, { kind: 'cardResumed', card: suspendedId }, { kind: 'cardReset', card: resetId });
  const laterImport = await importNotes(
    services,
    buildNotes(buildCardDueIn(30), buildCardDueIn(20), { ...buildCardDueIn(7), queue: -1 }, buildCardDueIn(9)),
  );
  // Only the second card takes the newer schedule. The others were graded, resumed and reset here.
  expect(await readDueStatuses(services)).toEqual([1, 20, 7, 'new']);
  expect((await importNotes(services, firstNotes)).texts.flatMap(({ schedules }) => schedules)).toEqual([]);
  await unwrapValue(undoImport(services, laterImport));
  expect(await readDueStatuses(services)).toEqual([1, 5, 7, 'new']);
  // Another device might import the package before it has received the grade.
  await appendTestEvents(services, {
    kind: 'schedulesImported',
    cards: [{ card: gradedId, memory: null, isSuspended: true }],
  });
  expect((await readDueStatuses(services))[0]).toBe(1);
});

test('an imported backlog gets a quarter of a day on the course, and a missed card returns before the backlog', async () => {
  const services = fakeServices(content);
  await appendTestEvents(
    services,
    { kind: 'sectionRead', section: 'two-harbours', module: '9.1' },
    { kind: 'settingChanged', name: 'newCardsPerDay', value: 30 },
  );
  await importNotes(
    services,
    Array.from({ length: 200 }, (_, index) => ({ fields: [`q${index}`, 'a'], cards: [buildCardDueIn(-100)] })),
  );
  const countOwnAndCourseCards = (ids: readonly string[]) => [
    ids.filter(isOwnCardId).length,
    ids.filter((id) => !isOwnCardId(id)).length,
  ];
  const firstQueue = await readQueuedIds(services);
  // Five minutes are enough for 15 cards.
  expect(countOwnAndCourseCards(firstQueue)).toEqual([15, 30]);
  const missedIds = firstQueue.filter(isOwnCardId).slice(0, 10);
  for (const card of missedIds) await appendGrade(services, card, 'again');
  expect(countOwnAndCourseCards(await readQueuedIds(services))).toEqual([5, 30]);
  services.advanceTime({ days: 1 });
  expect(await readQueuedIds(services)).toEqual(expect.arrayContaining(missedIds));
});

test('a filtered review reaches its due cards despite another deck’s backlog, even after the daily time limit', async () => {
  const services = fakeServices(content);
  await importNotes(services, [
    ...Array.from({ length: 130 }, (_, index) => ({ fields: [`q${index}`, 'k8s'], cards: [buildCardDueIn(-100)] })),
    { type: reversedNoteType, fields: ['inu', 'japanese'], cards: [buildCardDueIn(-1), buildCardDueIn(0)] },
    { fields: ['neko', 'japanese'], cards: [buildCardDueIn(3)] },
    { fields: ['tori', 'japanese'], cards: [{ ...buildCardDueIn(-1), queue: -1 }] },
  ]);
  const readFilteredIds = async (query: string) =>
    (await unwrapValue(readFilteredReview(services, query))).entries.map(({ card }) => card);
  // A query without any filter gives the normal review.
  expect(await readFilteredIds('?utm_source=mail')).toEqual(await readQueuedIds(services));
  for (const card of await readQueuedIds(services)) await appendGrade(services, card);
  expect(await readQueuedIds(services)).toEqual([]);
  expect(await readFilteredIds('?q=k8s')).toHaveLength(60);
  // Only the "inu" note is due and not suspended, and only one of a note's cards is asked per day.
  const [onlyId = '', ...otherIds] = await readFilteredIds('?q=japanese');
  expect([onlyId, otherIds]).toEqual([expect.stringMatching(/\.front$/), []]);
  await appendGrade(services, onlyId);
  expect(await readFilteredIds('?q=japanese')).toEqual([]);
});

test('the daily review skips rows that only an import has changed, but gives the same result as reading every row', () => {
  // Each step is an action, the three cards to use if it's an import, and the index of the card to act on.
  const stepArbitrary = fc.tuple(
    fc.constantFrom('import', 'undo', 'delete', 'day', 'grade', 'cardSuspended', 'cardResumed', 'cardReset', 'bury'),
    fc.array(fc.record({ days: fc.integer({ min: -3, max: 3 }), kind: fc.nat(3) }), { minLength: 3, maxLength: 3 }),
    fc.nat(2),
  );
  // `kind` is 0 for a scheduled card, 1 for a new one, 2 for scheduled and suspended, and 3 for new and suspended.
  const buildAnkiCard = ({ days, kind }: { days: number; kind: number }): TestAnkiCard => ({
    ...(kind % 2 === 0 && buildCardDueIn(days)),
    ...(kind > 1 && { queue: -1 }),
  });
  const property = fc.property(
    stepArbitrary,
    fc.array(stepArbitrary, { maxLength: 8 }),
    async ([, initialCards], steps) => {
      const services = fakeServices(content);
      const buildNotes = (cards: typeof initialCards) =>
        cards.map((card, index) => ({ fields: [`q${index}`, 'a'], cards: [buildAnkiCard(card)] }));
      let plan = await importNotes(services, buildNotes(initialCards));
      const { ownCardIds } = await unwrapValue(readCollection(services));
      expect(await unwrapValue(services.progress.touchedCards())).toEqual([]);
      for (const [kind, cards, index] of steps) {
        const card = ownCardIds[index] ?? '';
        if (kind === 'import') plan = await importNotes(services, buildNotes(cards));
        else if (kind === 'undo') await unwrapValue(undoImport(services, plan));
        else if (kind === 'day') services.advanceTime({ days: 1 });
        else if (kind === 'grade') await appendGrade(services, card);
        else if (kind === 'bury') await appendTestEvents(services, { kind: 'cardBuried', card, until: today + 1 });
        else if (kind !== 'delete') await appendTestEvents(services, { kind, card });
        else if ((await readCardTexts(services)).some(({ prompt }) => prompt === `q${index}`)) {
          await deleteCard(services, `q${index}`);
        }
      }
      const dailyCollection = await unwrapValue(readCollection(services));
      const fullCollection = await unwrapValue(readCollection(services, 'all'));
      expect([buildReview(dailyCollection).entries, listUnstartedOwnCards(dailyCollection)]).toEqual([
        buildReview(fullCollection).entries,
        listUnstartedOwnCards(fullCollection),
      ]);
      const importedOnlyRows = [...fullCollection.rows.values()].filter(
        (row) => row.isOnlyImported && row.memory && !row.isSuspended,
      );
      expect(new Map(iterateImportedDueDays(dailyCollection))).toEqual(
        new Map(importedOnlyRows.map(({ card, dueDay }) => [card, dueDay])),
      );
    },
  );
  return fc.assert(property, { seed: 40, numRuns: 60 });
});

test('several imports share the day’s new cards', async () => {
  const services = fakeServices(content);
  for (const deck of ['a', 'b']) {
    await importNotes(
      services,
      Array.from({ length: 20 }, (_, index) => ({ guid: deck + index, fields: [deck + index, 'x'] })),
    );
  }
  const { cards, collection } = await unwrapValue(readCardList(services));
  const queuedCards = cards.filter(({ card }) =>
    buildReview(collection).entries.some((entry) => entry.card === card.id),
  );
  const prompts = queuedCards.map(({ card }) => ('text' in card ? card.text.prompt : '')).sort();
  // Each deck gets half of the ten new cards that a day has by default.
  expect(prompts.join(' ')).toBe('a0 a1 a2 a3 a4 b0 b1 b2 b3 b4');
});

test('a card text is only asked once a day, whether its cards are new or due', async () => {
  const services = fakeServices(content);
  const clozeNote = { type: clozeNoteType, fields: ['{{c1::2379}} and {{c2::2380}}', ''] };
  await importNotes(services, [
    { ...clozeNote, cards: [buildCardDueIn(-1), buildCardDueIn(-2)] },
    { ...clozeNote, cards: [buildCardDueIn(-1), {}] },
    { ...clozeNote, cards: [{}, {}] },
  ]);
  const askedIds: string[] = [];
  for (let day = 0; day < 2; day++) {
    const ids = await readQueuedIds(services);
    expect(new Set(ids.map(getOwnCardKey)).size).toBe(3);
    for (const id of ids) await appendGrade(services, id, 'easy');
    expect(await readQueuedIds(services)).toEqual([]);
    askedIds.push(...ids);
    services.advanceTime({ days: 1 });
  }
  // Each of the three notes has had both of its cards asked.
  expect(new Set(askedIds).size).toBe(6);
});

test('a card becomes a leech after five days of misses, and stays one until it is no longer weak', async () => {
  const services = fakeServices(content);
  await importNotes(services, [{ fields: ['a', 'b'] }]);
  const [id = ''] = await readQueuedIds(services);
  const leechFlags = [];
  for (const grade of ['again', 'again', 'again', 'again', 'again', 'good', 'good', 'good'] as const) {
    await appendGrade(services, id, grade);
    services.advanceTime({ days: 1 });
    leechFlags.push(isLeech(await unwrapValue(services.progress.row('card', id))));
  }
  expect(leechFlags).toEqual([false, false, false, false, true, true, true, false]);
});

test.each([
  ['its guid', 'g'],
  ['its note type', 'Basic\nLease?'],
  ['nothing but its fields', '\nLease?'],
])(
  'a card from a text export with %s matches the same note in a package, and keeps its schedule',
  async (_, identity) => {
    const services = fakeServices(content);
    await importCards(services, [incomingCard({ prompt: 'Lease?', answer: 'A lock' }, identity)]);
    const [id = ''] = await readQueuedIds(services);
    await appendGrade(services, id, 'again');
    const notes = [{ guid: 'g', fields: ['<b>Lease</b>?', 'A lock'], cards: [buildCardDueIn(40)] }];
    expect(await importNotes(services, notes)).toMatchObject({ added: 0, updated: 1 });
    expect(await importNotes(services, notes)).toMatchObject({ unchanged: 1 });
    expect(await readDueStatuses(services)).toEqual([1]);
  },
);

test('a reversed card from a text export keeps both schedules if its templates do not mirror each other', async () => {
  const services = fakeServices(content);
  await importCards(services, [incomingCard({ prompt: 'Hund', answer: 'dog', isReversed: true }, 'g')]);
  const [id = ''] = await readQueuedIds(services);
  await appendGrade(services, id.replace(/front$/, 'back'), 'again');
  const type = {
    ...reversedNoteType,
    templates: [
      ['{{Front}}', '{{Back}}'],
      ['In German: {{Back}}', '{{Front}}'],
    ],
  } as const;
  const notes = [{ guid: 'g', type, fields: ['Hund', 'dog'], cards: [buildCardDueIn(40), buildCardDueIn(30)] }];
  expect(await importNotes(services, notes)).toMatchObject({ added: 0, unchanged: 2 });
  expect(await importNotes(services, notes)).toMatchObject({ added: 0, unchanged: 2 });
  // The front takes its schedule from Anki. The back was graded here, so it's still due tomorrow.
  expect(await readDueStatuses(services)).toEqual([40, 1]);
  expect(await importNotes(fakeServices(content), notes)).toMatchObject({ added: 2 });
});

test('a note whose back belongs to only one cloze becomes two card texts, which a second import matches', async () => {
  const type = { ...clozeNoteType, templates: [['{{cloze:Text}}', '{{cloze:Text}}<br>{{cloze:Extra}}']] } as const;
  const notes = [
    {
      guid: 'g',
      type,
      fields: ['{{c1::x}} {{c2::y}}', '{{c1::one}}'],
      cards: [buildCardDueIn(40), buildCardDueIn(30)],
    },
  ];
  const newDevice = fakeServices(content);
  expect(await importNotes(newDevice, notes)).toMatchObject({ added: 2 });
  expect(await importNotes(newDevice, notes)).toMatchObject({ added: 0, unchanged: 2 });
  expect(await readCardTexts(newDevice)).toHaveLength(2);
});

test('a plain-text side that the learner edited looks the same after the card becomes Markdown, and after an undo', async () => {
  const services = fakeServices(content);
  await importCards(services, [incomingCard({ prompt: 'Lease?', answer: 'A lock' }, 'g')]);
  await editCard(services, 'Lease?', { answer: 'a*b*c' });
  const plan = await importNotes(services, [{ guid: 'g', fields: ['<b>Lease</b>?', 'A lock'] }]);
  expect(await readCardTexts(services)).toMatchObject([
    { markup: 'markdown', prompt: '**Lease**?', answer: 'a\\*b\\*c' },
  ]);
  await unwrapValue(undoImport(services, plan));
  expect(await readCardTexts(services)).toMatchObject([{ markup: '', prompt: 'Lease?', answer: 'a*b*c' }]);
});

test('in a conflict, the markup follows the chosen version, and an undo keeps later edits', async () => {
  const services = fakeServices(content);
  await importCards(services, [incomingCard({ prompt: '2*3?', answer: 'Six' }, 'g')]);
  await editCard(services, '2*3?', { prompt: '2*3*1?', answer: '*6' });
  const buildNotes = (answer: string) => [{ guid: 'g', fields: ['2*3?', answer] }];
  await importNotes(services, buildNotes('<b>Six</b>'));
  expect(await readCardTexts(services)).toMatchObject([{ prompt: '2*3*1?', answer: '*6' }]);
  expect((await readCardTexts(services))[0]?.['markup'] ?? '').toBe('');
  await editCard(services, '2*3*1?', { tags: 'mine' });
  const plan = await importNotes(services, buildNotes('<i>Six</i>'), 'file');
  expect(await readCardTexts(services)).toMatchObject([{ markup: 'markdown', prompt: '2\\*3\\*1?', answer: '*Six*' }]);
  await editCard(services, '2\\*3\\*1?', { answer: '**6**' });
  await unwrapValue(undoImport(services, plan));
  expect(await readCardTexts(services)).toMatchObject([{ markup: 'markdown', prompt: '2\\*3\\*1?', answer: '**6**' }]);
});

// Each case is a search and the cards that it finds. The prompts are single letters, so 'ab' means the first two cards.
test.each([
  ['fencing token', 'ab'],
  ['"fencing token"', 'a'],
  ['“Fencing token', 'a'],
  ['tag:k8s::net', 'a'],
  ['TAG:K8S', 'ab'],
  ['tag:k8', ''],
  ['tag:*::dns*', 'b'],
  ['"deck:On call" token', 'b'],
  ['tag:none', 'c'],
  ['token -tag:k8s::net', 'b'],
  ['-rf', 'c'],
])('the search %s finds the same cards as it does in Anki', async (q, expectedPrompts) => {
  const services = fakeServices(content);
  await importCards(services, [
    incomingCard({ prompt: 'a', answer: 'A **fencing**\ntoken', markup: 'markdown', tags: ['k8s::net'] }),
    incomingCard({ prompt: 'b', answer: 'A token for fencing', tags: ['k8s::dns', 'On-call'] }),
    incomingCard({ prompt: 'c', answer: 'rm -rf' }),
  ]);
  const matchingCards = filterCards(await unwrapValue(readCardList(services)), { ...emptyCardFilter, from: 'mine', q });
  expect(matchingCards.map(({ card }) => ('text' in card ? card.text.prompt : '')).join('')).toBe(expectedPrompts);
});

/** Packages from the file to the queue: their schedules, the backlog, and cards that a text export has brought before. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isOwnCardId, getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import { listUnstartedOwnCards } from '#study/planner/new-cards.ts';
import { getReviewQueue, buildReview } from '#study/planner/review.ts';
import { hasWritingContent, getFieldTexts } from '#study/progress/writing/writing.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { filterCards, emptyCardFilter } from '#device/services/cards/card-filter.ts';
import { undoImport } from '#device/services/cards/card-import.ts';
import { readCardList } from '#device/services/cards/card-list.ts';
import { isLeech, getCardStatus } from '#device/services/cards/card-status.ts';
import { readFilteredReview } from '#device/services/cards/read-filtered-review.ts';
import { iterateImportedDueDays } from '#study/planner/own-cards.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { validateEvent } from '#device/storage/event-schema.ts';
import {
  buildAnkiPackage,
  clozeNoteType,
  ANKI_CREATION_DAY,
  reversedNoteType,
  type TestAnkiCard,
  type TestAnkiNote,
} from '#tests/support/anki-packages.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { deleteCard, editCard, importCards, incomingCard } from '#tests/support/own-cards.ts';
import { packageImportTime, readPackageBytes } from '#tests/support/read-package.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';

const content = fixtureContent(withManyCards(30));
const today = toStudyDay(packageImportTime);
const dueIn = (days: number, ivl = 50): TestAnkiCard => ({
  type: 2,
  due: today + days - ANKI_CREATION_DAY,
  ivl,
  factor: 2500,
});
const importNotes = async (services: FakeServices, notes: readonly TestAnkiNote[], wins?: 'file') =>
  importCards(services, (await unwrapValue(readPackageBytes(buildAnkiPackage(notes)))).cards, wins);
const queued = async (services: FakeServices) =>
  getReviewQueue(await unwrapValue(readCollection(services))).entries.map(({ card }) => card);
const texts = async (services: FakeServices) =>
  (await unwrapValue(services.progress.rows('ownCard'))).filter(hasWritingContent).map(getFieldTexts);

async function standing(services: FakeServices) {
  const { ownCards, rows } = await unwrapValue(readCollection(services, 'all'));
  return ownCards.map((id) => {
    const status = getCardStatus({}, rows.get(id), today);
    return status.kind === 'learning' ? status.dueDay - today : status.kind;
  });
}

test('a card that is due in 40 days is due in 40 days, counts as no study, and is new again after an undo', async () => {
  const services = fakeServices(content);
  const plan = await importNotes(services, [
    { type: reversedNoteType, fields: ['a', 'b'], cards: [dueIn(40), { ...dueIn(0), queue: -1 }] },
    { fields: ['c', 'd'] },
  ]);
  expect(await standing(services)).toEqual([40, 'suspended', 'new']);
  expect(await unwrapValue(services.progress.rows('day'))).toEqual([]);
  expect((await unwrapValue(services.progress.events())).map((event) => validateEvent(event).ok)).toEqual([
    true,
    true,
    true,
  ]);
  await unwrapValue(undoImport(services, plan));
  await importNotes(services, [{ type: reversedNoteType, fields: ['a', 'b'] }]);
  expect(await standing(services)).toEqual(['new', 'new']);
});

test('the next grade builds on the imported memory, and the card does not use up a new card of the day', async () => {
  const services = fakeServices(content);
  await importNotes(services, [{ fields: ['a', 'b'], cards: [dueIn(0)] }]);
  const [id = ''] = await queued(services);
  await appendGrade(services, id);
  expect((await standing(services))[0]).toBeGreaterThan(100);
  expect(await unwrapValue(services.progress.rows('day'))).toMatchObject([{ graded: 1, introduced: 0 }]);
});

test('a later package brings only newer schedules, and replaces neither a memory earned here nor the learner’s choices', async () => {
  const services = fakeServices(content);
  const notes = (...cards: TestAnkiCard[]) =>
    cards.map((card, index) => ({ fields: [`q${index}`, 'a'], cards: [card] }));
  const first = notes(dueIn(0), dueIn(5), { ...dueIn(7), queue: -1 }, dueIn(9));
  await importNotes(services, first);
  const [graded = '', , away = '', reset = ''] = (await unwrapValue(readCollection(services))).ownCards;
  await appendGrade(services, graded, 'again');
  await appendTestEvents(services, { kind: 'cardResumed', card: away }, { kind: 'cardReset', card: reset });
  const later = await importNotes(services, notes(dueIn(30), dueIn(20), { ...dueIn(7), queue: -1 }, dueIn(9)));
  expect(await standing(services)).toEqual([1, 20, 7, 'new']);
  expect((await importNotes(services, first)).texts.flatMap(({ schedules }) => schedules)).toEqual([]);
  await unwrapValue(undoImport(services, later));
  expect(await standing(services)).toEqual([1, 5, 7, 'new']);
  // Another device may import the package without knowing of the grade.
  await appendTestEvents(services, {
    kind: 'schedulesImported',
    cards: [{ card: graded, memory: null, isSuspended: true }],
  });
  expect((await standing(services))[0]).toBe(1);
});

test('under a backlog the course keeps half of the day, and a card that was missed comes back before the backlog', async () => {
  const services = fakeServices(content);
  await appendTestEvents(
    services,
    { kind: 'sectionRead', section: 'two-harbours', module: '9.1' },
    { kind: 'settingChanged', name: 'newCardsPerDay', value: 30 },
  );
  await importNotes(
    services,
    Array.from({ length: 200 }, (_, index) => ({ fields: [`q${index}`, 'a'], cards: [dueIn(-100)] })),
  );
  const shares = (ids: readonly string[]) => [
    ids.filter(isOwnCardId).length,
    ids.filter((id) => !isOwnCardId(id)).length,
  ];
  const first = await queued(services);
  expect(shares(first)).toEqual([23, 22]);
  const missed = first.filter(isOwnCardId).slice(0, 10);
  for (const card of missed) await appendGrade(services, card, 'again');
  expect(shares(await queued(services))).toEqual([13, 22]);
  services.advanceTime({ days: 1 });
  expect(await queued(services)).toEqual(expect.arrayContaining(missed));
});

test('a filter reaches its due cards behind another deck’s backlog, even when the day’s minutes are used up', async () => {
  const services = fakeServices(content);
  await importNotes(services, [
    ...Array.from({ length: 100 }, (_, index) => ({ fields: [`q${index}`, 'k8s'], cards: [dueIn(-100)] })),
    { type: reversedNoteType, fields: ['inu', 'japanese'], cards: [dueIn(-1), dueIn(0)] },
    { fields: ['neko', 'japanese'], cards: [dueIn(3)] },
    { fields: ['tori', 'japanese'], cards: [{ ...dueIn(-1), queue: -1 }] },
  ]);
  const filtered = async (query: string) =>
    (await unwrapValue(readFilteredReview(services, query))).entries.map(({ card }) => card);
  expect(await filtered('?utm_source=mail')).toEqual(await queued(services));
  for (const card of await queued(services)) await appendGrade(services, card);
  expect(await queued(services)).toEqual([]);
  expect(await filtered('?q=k8s')).toHaveLength(45);
  const [only = '', ...others] = await filtered('?q=japanese');
  expect([only, others]).toEqual([expect.stringMatching(/\.front$/), []]);
  await appendGrade(services, only);
  expect(await filtered('?q=japanese')).toEqual([]);
});

test('the daily path reads no row that only an import has changed, and knows its card as well as that row does', () => {
  const step = fc.tuple(
    fc.constantFrom('import', 'undo', 'delete', 'day', 'grade', 'cardSuspended', 'cardResumed', 'cardReset', 'bury'),
    fc.array(fc.record({ days: fc.integer({ min: -3, max: 3 }), kind: fc.nat(3) }), { minLength: 3, maxLength: 3 }),
    fc.nat(2),
  );
  const cardOf = ({ days, kind }: { days: number; kind: number }): TestAnkiCard => ({
    ...(kind % 2 === 0 && dueIn(days)),
    ...(kind > 1 && { queue: -1 }),
  });
  const law = fc.asyncProperty(step, fc.array(step, { maxLength: 8 }), async ([, first], steps) => {
    const services = fakeServices(content);
    const notes = (cards: typeof first) =>
      cards.map((card, index) => ({ fields: [`q${index}`, 'a'], cards: [cardOf(card)] }));
    let plan = await importNotes(services, notes(first));
    const { ownCards } = await unwrapValue(readCollection(services));
    expect(await unwrapValue(services.progress.touchedCards())).toEqual([]);
    for (const [kind, cards, index] of steps) {
      const card = ownCards[index] ?? '';
      if (kind === 'import') plan = await importNotes(services, notes(cards));
      else if (kind === 'undo') await unwrapValue(undoImport(services, plan));
      else if (kind === 'day') services.advanceTime({ days: 1 });
      else if (kind === 'grade') await appendGrade(services, card);
      else if (kind === 'bury') await appendTestEvents(services, { kind: 'cardBuried', card, until: today + 1 });
      else if (kind !== 'delete') await appendTestEvents(services, { kind, card });
      else if ((await texts(services)).some(({ prompt }) => prompt === `q${index}`)) {
        await deleteCard(services, `q${index}`);
      }
    }
    const light = await unwrapValue(readCollection(services));
    const whole = await unwrapValue(readCollection(services, 'all'));
    expect([buildReview(light).entries, listUnstartedOwnCards(light)]).toEqual([
      buildReview(whole).entries,
      listUnstartedOwnCards(whole),
    ]);
    const waiting = [...whole.rows.values()].filter((row) => row.isOnlyImported && row.memory && !row.isSuspended);
    expect(new Map(iterateImportedDueDays(light))).toEqual(new Map(waiting.map(({ card, dueDay }) => [card, dueDay])));
  });
  return fc.assert(law, { seed: 40, numRuns: 60 });
});

test('several imports share the new cards of a day', async () => {
  const services = fakeServices(content);
  for (const deck of ['a', 'b']) {
    await importNotes(
      services,
      Array.from({ length: 20 }, (_, index) => ({ guid: deck + index, fields: [deck + index, 'x'] })),
    );
  }
  const { cards, collection } = await unwrapValue(readCardList(services));
  const asked = cards.filter(({ card }) => buildReview(collection).entries.some((entry) => entry.card === card.id));
  const prompts = asked.map(({ card }) => ('text' in card ? card.text.prompt : '')).sort();
  expect(prompts.join(' ')).toBe('a0 a1 a2 a3 a4 b0 b1 b2 b3 b4');
});

test('a text is asked once a day, whether its cards are new or due', async () => {
  const services = fakeServices(content);
  const gaps = { type: clozeNoteType, fields: ['{{c1::2379}} and {{c2::2380}}', ''] };
  await importNotes(services, [
    { ...gaps, cards: [dueIn(-1), dueIn(-2)] },
    { ...gaps, cards: [dueIn(-1), {}] },
    { ...gaps, cards: [{}, {}] },
  ]);
  const asked: string[] = [];
  for (let day = 0; day < 2; day++) {
    const ids = await queued(services);
    expect(new Set(ids.map(getOwnCardKey)).size).toBe(3);
    for (const id of ids) await appendGrade(services, id, 'easy');
    expect(await queued(services)).toEqual([]);
    asked.push(...ids);
    services.advanceTime({ days: 1 });
  }
  expect(new Set(asked).size).toBe(6);
});

test('a card keeps being missed after five days of misses, until it is no longer weak', async () => {
  const services = fakeServices(content);
  await importNotes(services, [{ fields: ['a', 'b'] }]);
  const [id = ''] = await queued(services);
  const seen = [];
  for (const given of ['again', 'again', 'again', 'again', 'again', 'good', 'good', 'good'] as const) {
    await appendGrade(services, id, given);
    services.advanceTime({ days: 1 });
    seen.push(isLeech(await unwrapValue(services.progress.row('card', id))));
  }
  expect(seen).toEqual([false, false, false, false, true, true, true, false]);
});

test.each([
  ['its guid', 'g'],
  ['its note type', 'Basic\nLease?'],
  ['nothing but its fields', '\nLease?'],
])('a card from a text export with %s is the same card in the package, and keeps its schedule', async (_, identity) => {
  const services = fakeServices(content);
  await importCards(services, [incomingCard({ prompt: 'Lease?', answer: 'A lock' }, identity)]);
  const [id = ''] = await queued(services);
  await appendGrade(services, id, 'again');
  const notes = [{ guid: 'g', fields: ['<b>Lease</b>?', 'A lock'], cards: [dueIn(40)] }];
  expect(await importNotes(services, notes)).toMatchObject({ added: 0, updated: 1 });
  expect(await importNotes(services, notes)).toMatchObject({ unchanged: 1 });
  expect(await standing(services)).toEqual([1]);
});

test('a reversed card from a text export keeps both schedules if its templates do not mirror each other', async () => {
  const services = fakeServices(content);
  await importCards(services, [incomingCard({ prompt: 'Hund', answer: 'dog', isReversed: true }, 'g')]);
  const [id = ''] = await queued(services);
  await appendGrade(services, id.replace(/front$/, 'back'), 'again');
  const type = {
    ...reversedNoteType,
    templates: [
      ['{{Front}}', '{{Back}}'],
      ['In German: {{Back}}', '{{Front}}'],
    ],
  } as const;
  const notes = [{ guid: 'g', type, fields: ['Hund', 'dog'], cards: [dueIn(40), dueIn(30)] }];
  expect(await importNotes(services, notes)).toMatchObject({ added: 0, unchanged: 2 });
  expect(await importNotes(services, notes)).toMatchObject({ added: 0, unchanged: 2 });
  expect(await standing(services)).toEqual([40, 1]);
  expect(await importNotes(fakeServices(content), notes)).toMatchObject({ added: 2 });
});

test('a note whose back is only for one gap stays one text if the learner has it so, with both schedules', async () => {
  const type = { ...clozeNoteType, templates: [['{{cloze:Text}}', '{{cloze:Text}}<br>{{cloze:Extra}}']] } as const;
  const notes = [{ guid: 'g', type, fields: ['{{c1::x}} {{c2::y}}', '{{c1::one}}'], cards: [dueIn(40), dueIn(30)] }];
  const services = fakeServices(content);
  await importCards(services, [incomingCard({ prompt: '{{c1::x}} {{c2::y}}', answer: 'one' }, 'g')]);
  const [id = ''] = await queued(services);
  await appendGrade(services, id.replace(/1$/, '2'), 'again');
  expect(await importNotes(services, notes)).toMatchObject({ added: 0, unchanged: 2 });
  expect(await standing(services)).toEqual([40, 1]);

  const newcomer = fakeServices(content);
  expect(await importNotes(newcomer, notes)).toMatchObject({ added: 2 });
  expect(await importNotes(newcomer, notes)).toMatchObject({ added: 0, unchanged: 2 });
  expect(await texts(newcomer)).toHaveLength(2);
});

test('a plain side of the learner’s looks the same after the card has become Markdown, and after the undo', async () => {
  const services = fakeServices(content);
  await importCards(services, [incomingCard({ prompt: 'Lease?', answer: 'A lock' }, 'g')]);
  await editCard(services, 'Lease?', { answer: 'a*b*c' });
  const plan = await importNotes(services, [{ guid: 'g', fields: ['<b>Lease</b>?', 'A lock'] }]);
  expect(await texts(services)).toMatchObject([{ markup: 'markdown', prompt: '**Lease**?', answer: 'a\\*b\\*c' }]);
  await unwrapValue(undoImport(services, plan));
  expect(await texts(services)).toMatchObject([{ markup: '', prompt: 'Lease?', answer: 'a*b*c' }]);
});

test('in a conflict, the markup goes with the version that is chosen, and an undo keeps what was typed since', async () => {
  const services = fakeServices(content);
  await importCards(services, [incomingCard({ prompt: '2*3?', answer: 'Six' }, 'g')]);
  await editCard(services, '2*3?', { prompt: '2*3*1?', answer: '*6' });
  const note = (answer: string) => [{ guid: 'g', fields: ['2*3?', answer] }];
  await importNotes(services, note('<b>Six</b>'));
  expect(await texts(services)).toMatchObject([{ prompt: '2*3*1?', answer: '*6' }]);
  expect((await texts(services))[0]?.['markup'] ?? '').toBe('');
  await editCard(services, '2*3*1?', { tags: 'mine' });
  const plan = await importNotes(services, note('<i>Six</i>'), 'file');
  expect(await texts(services)).toMatchObject([{ markup: 'markdown', prompt: '2\\*3\\*1?', answer: '*Six*' }]);
  await editCard(services, '2\\*3\\*1?', { answer: '**6**' });
  await unwrapValue(undoImport(services, plan));
  expect(await texts(services)).toMatchObject([{ markup: 'markdown', prompt: '2\\*3\\*1?', answer: '**6**' }]);
});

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
])('the search %s finds what it finds in Anki', async (q, found) => {
  const services = fakeServices(content);
  await importCards(services, [
    incomingCard({ prompt: 'a', answer: 'A **fencing**\ntoken', markup: 'markdown', tags: ['k8s::net'] }),
    incomingCard({ prompt: 'b', answer: 'A token for fencing', tags: ['k8s::dns', 'On-call'] }),
    incomingCard({ prompt: 'c', answer: 'rm -rf' }),
  ]);
  const listed = filterCards(await unwrapValue(readCardList(services)), { ...emptyCardFilter, from: 'mine', q });
  expect(listed.map(({ card }) => ('text' in card ? card.text.prompt : '')).join('')).toBe(found);
});

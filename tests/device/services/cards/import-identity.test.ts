/** A question identifies a card only within its own import, and two texts are compared as they were written. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { computeChecksum } from '#base/checksum.ts';
import type { IncomingCard } from '#study/card-files/file-card.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { buildImportChangedEvents } from '#study/progress/decks/imports.ts';
import {
  buildConflictResolutionEdit,
  buildWritingEdit,
  buildTextsWrittenEvents,
} from '#study/progress/writing/writing-edits.ts';
import { hasWritingContent, hasWritingConflict, getFieldText } from '#study/progress/writing/writing.ts';
import { buildRemovalChange } from '#view/screens/cards/import-changes.ts';
import { applyImport, undoImport } from '#device/services/cards/card-import.ts';
import { readCardList } from '#device/services/cards/card-list.ts';
import {
  countCardsByOutcome,
  findUnpairedKeys,
  listRewordedTexts,
  unpairTexts,
} from '#device/services/cards/import-plan.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import { buildAnkiPackage, reversedNoteType, type TestAnkiNote } from '#tests/support/anki-packages.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { readCardLines, editCard, incomingCard } from '#tests/support/own-cards.ts';
import { readPackageBytes } from '#tests/support/read-package.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { type ImportContext, planImport } from '#device/workers/import/plan-import.ts';

type Said = Pick<ImportContext, 'continues' | 'updates'>;
const NO: Said = { continues: '' };

const cards = (...lines: string[]) =>
  lines.map((line) => line.split(' → ')).map(([prompt, answer = '']) => incomingCard({ prompt: prompt!, answer }));
const notes = async (...given: TestAnkiNote[]) => (await unwrapValue(readPackageBytes(buildAnkiPackage(given)))).cards;

function plan(services: FakeServices, name: string, file: readonly IncomingCard[], said: Said = {}) {
  const stamp = { name, ...said, now: services.clock.now(), version: createVersionId(services) };
  return unwrapValue(planImport(services.progress, file, stamp, async () => {}));
}

/** Leaves every tick as the preview has set it. */
async function take(...given: Parameters<typeof plan>) {
  const offered = await plan(...given);
  const planned = unpairTexts(offered, findUnpairedKeys(offered, new Map()));
  await unwrapValue(applyImport(given[0], planned));
  const keys = planned.texts.map(({ key }) => key);
  return { ...planned, ...countCardsByOutcome(planned.texts), keys, yes: { continues: planned.import.id } };
}

const append = (services: FakeServices, bodies: readonly EventBody[]) =>
  unwrapValue(services.progress.append(bodies, services.clock.now()));
const writings = async ({ progress }: FakeServices) =>
  (await unwrapValue(progress.rows('ownCard'))).filter(hasWritingContent);
const review = async (services: FakeServices, key = '') =>
  append(services, [
    createCardGradedEvent(await unwrapValue(previewGrades(services, `own.${key}.front`, 1)), 'good', 'review', 3000),
  ]);

async function remove(services: FakeServices, id: string): Promise<void> {
  const list = await unwrapValue(readCardList(services));
  const removed = list.imports.find((each) => each.id === id)!;
  await append(services, buildRemovalChange(removed, list).events(createVersionId(services)));
}

function twoDevices() {
  const phone = fakeServices();
  let token = 0;
  const later = { at: phone.clock.now().at + 3_600_000, offset: 0 };
  const laptop = { ...phone, progress: createMemoryStore(() => `laptop${++token}`), clock: { now: () => later } };
  const sync = async () => unwrapValue(phone.progress.merge(await unwrapValue(laptop.progress.events())));
  return { phone, laptop, sync };
}

const FRENCH = ['cat → le chat', 'dog → le chien'];
const GERMAN = ['cat → die Katze', 'dog → der Hund'];
const BOTH = [...FRENCH, ...GERMAN].toSorted();

async function withFrench() {
  const services = fakeServices();
  return { services, french: await take(services, 'french.csv', cards(...FRENCH)) };
}

test.each([
  ['german.csv', {}],
  ['french.csv', {}],
  ['german.csv', NO],
])('%s with the same questions changes no answer unless the learner says yes (%j)', async (name, said) => {
  const { services, french } = await withFrench();
  const german = await take(services, name, cards(...GERMAN), said);
  expect([await readCardLines(services), german.doubt?.needsAnswer]).toEqual([BOTH, said === NO ? undefined : true]);
  expect(await take(services, name, cards(...GERMAN))).toMatchObject({ unchanged: 2, keys: german.keys });
  expect(await take(services, 'french.csv', cards(...FRENCH))).toMatchObject({ unchanged: 2, keys: french.keys });
  await remove(services, german.import.id);
  expect(await readCardLines(services)).toEqual(FRENCH);
});

test('a card that collided is updated, reworded and updated again, and the other deck never notices', async () => {
  const { services } = await withFrench();
  const german = await take(services, 'german.csv', cards(...GERMAN), NO);
  for (const dog of ['dog → ein Hund', 'a dog → ein Hund', 'a dog → Hund', 'a dog → der Köter']) {
    const file = cards(GERMAN[0]!, dog);
    expect(await take(services, 'german.csv', file, german.yes)).toMatchObject({ updated: 1, keys: german.keys });
    expect((await plan(services, 'german.csv', file)).doubt).toBeUndefined();
    expect(await readCardLines(services)).toEqual([...FRENCH, GERMAN[0]!, dog].toSorted());
  }
  // Its first words are another card by now, although its key was made from them.
  expect(await take(services, 'old.csv', cards(...GERMAN), NO)).toMatchObject({ added: 1, unchanged: 1 });
});

test('a card of a removed import gives its schedule to no other deck, and comes back with its own file', async () => {
  const { services, french } = await withFrench();
  await remove(services, french.import.id);
  expect(await take(services, 'german.csv', cards(...GERMAN))).toMatchObject({ added: 2 });
  expect(await take(services, 'french.csv', cards(...FRENCH), NO)).toMatchObject({ restored: 2, keys: french.keys });
});

test('after a mistaken "No", an update still changes the cards that have the schedules', async () => {
  const services = fakeServices();
  const first = await take(services, 'a.csv', cards('Lease? → A lock', 'What is a qourum? → Most'));
  const newer = cards('Lease? → A timed lock', 'What is a quorum? → Most');
  await remove(services, (await take(services, 'b.csv', newer, NO)).import.id);
  expect(await take(services, 'b.csv', newer, first.yes)).toMatchObject({ updated: 2, keys: first.keys });
  expect(await take(services, 'b.csv', newer)).toMatchObject({ unchanged: 2, keys: first.keys });
});

test('an undo takes the colliding cards away, and an edited card is still known by its row', async () => {
  const { services, french } = await withFrench();
  await editCard(services, 'dog', { answer: 'mon chien' });
  await unwrapValue(undoImport(services, await take(services, 'german.csv', cards(...GERMAN), NO)));
  expect(await take(services, 'copy.csv', cards(...FRENCH))).toMatchObject({ added: 0, kept: 1, keys: french.keys });
  expect(await readCardLines(services)).toEqual(['cat → le chat', 'dog → mon chien']);
});

test.each([
  ['another question', ['Port? → 6379']],
  ['other answers', GERMAN],
])('Update asks again about a file that has only %s', async (_, lines) => {
  const { services, french } = await withFrench();
  const updates = french.import.id;
  const asked = await plan(services, 'other.csv', cards(...lines), { updates });
  expect(asked.doubt).toMatchObject({ id: updates, hasMatch: false, needsAnswer: true });
  expect([asked.import.id === updates, countCardsByOutcome(asked.texts).updated]).toEqual([false, 0]);
  const taken = await plan(services, 'other.csv', cards(FRENCH[0]!, 'dog → un chien'), { updates });
  expect([taken.doubt, taken.continuedName, countCardsByOutcome(taken.texts).updated]).toEqual([
    undefined,
    'French',
    1,
  ]);
});

test('the same question with the same answer is one card, which no import strips of its tags or its reverse', async () => {
  const services = fakeServices();
  const text = { prompt: 'dog', answer: 'le chien' };
  const first = await take(services, 'a.csv', [incomingCard({ ...text, tags: ['a'], isReversed: true })]);
  const others = [
    [incomingCard({ ...text, tags: ['b'] })],
    [incomingCard({ ...text, markup: 'markdown' }, 'Animals\ndog')],
    await notes({ guid: 'g', fields: ['dog', 'le chien'] }),
  ];
  for (const file of others) expect((await take(services, 'b.md', file, NO)).keys).toEqual(first.keys);
  expect(await readCardLines(services)).toEqual(['dog → le chien #a #b']);
  expect((await writings(services)).map((row) => getFieldText(row, 'reversed'))).toEqual(['yes']);
});

test('an update leaves a card that another import holds to that import', async () => {
  const services = fakeServices();
  const french = await take(services, 'french.csv', cards('taxi → taxi', 'cat → le chat'));
  await take(services, 'german.csv', cards('taxi → taxi'), NO);
  await take(services, 'french.csv', cards('taxi → le taxi', 'cat → le chat'), french.yes);
  await remove(services, french.import.id);
  expect(await readCardLines(services)).toEqual(['taxi → taxi']);
});

test.each([
  ['git branch -d', 'git branch -D'],
  ['logs/*', 'logs/'],
  ['a - b', 'b - a'],
  ['if a:\n  b\n  c', 'if a:\n  b\nc'],
  ['{{c1::a}}', '{{c1::A}}'],
])('the answers %j and %j are two cards, also in Markdown', async (one, other) => {
  for (const markup of ['', 'markdown'] as const) {
    const services = fakeServices();
    await take(services, 'a.md', [incomingCard({ markup, prompt: 'How?', answer: one })]);
    expect(await take(services, 'a.md', [incomingCard({ markup, prompt: 'How?', answer: other })])).toMatchObject({
      added: 1,
    });
  }
});

test('a note changes its own card by its id, but a text export’s card only with the learner’s word', async () => {
  const { services, french } = await withFrench();
  const dog = (answer: string, guid = 'g') => notes({ guid, fields: ['dog', answer] });
  expect(await take(services, 'german.apkg', await dog('Hund'))).toMatchObject({ added: 1, doubt: { changed: 1 } });
  expect(await take(services, 'v2.apkg', await dog('der Hund'))).toMatchObject({ updated: 1 });
  expect(await take(services, 'french.apkg', await dog('un chien', 'h'), french.yes)).toMatchObject({ updated: 1 });
  expect(await readCardLines(services)).toEqual(['cat → le chat', 'dog → der Hund', 'dog → un chien']);
});

const withGuids = (...lines: string[]) =>
  cards(...lines).map((card, at) => ({ ...card, identity: `${at + 1}`, hasId: true }));
const RAFT = ['Who appends? → The leader', 'A term? → A period', 'How many vote? → Most'];
const DNS = ['Which port? → 53', 'A CNAME? → An alias'];

test('after "No", a deck with the same guids changes no card of the other, and neither do its later versions', async () => {
  const services = fakeServices();
  const raft = await take(services, 'raft.csv', withGuids(...RAFT));
  const dns = await take(services, 'dns.csv', withGuids(...DNS), NO);
  expect(dns).toMatchObject({ added: 2, updated: 0 });
  expect(dns.keys.map((key) => key.split('-')[0])).toEqual(raft.keys.slice(0, 2));
  expect(await take(services, 'dns.csv', withGuids(...DNS, 'Mail? → MX'))).toMatchObject({ added: 1, unchanged: 2 });
  const newer = ['Who answers? → The leader', DNS[1]!, 'Mail? → MX'];
  expect(await take(services, 'dns.csv', withGuids(...newer), dns.yes)).toMatchObject({ added: 0, updated: 1 });
  expect(await readCardLines(services)).toEqual([...RAFT, ...newer].toSorted());
  expect(await take(services, 'raft.csv', withGuids(...RAFT))).toMatchObject({ unchanged: 3, keys: raft.keys });
});

test.each([
  ['dns.csv', DNS, true],
  ['french.csv', GERMAN, true],
  ['french.csv', [FRENCH[0]!, ...DNS], true],
  ['french.csv', [FRENCH[0]!, 'dog → un chien'], false],
])(
  'the learner can say no before the guids of %s change cards to %j (must answer: %s)',
  async (name, lines, needsAnswer) => {
    const services = fakeServices();
    await take(services, 'french.csv', withGuids(...FRENCH));
    expect((await plan(services, name, withGuids(...lines))).doubt).toMatchObject({ needsAnswer, changed: 0 });
  },
);

test('a file with the name and one card of an import only joins it unasked if it has all of its cards', async () => {
  const { services } = await withFrench();
  const other = await plan(services, 'french.csv', cards(FRENCH[0]!, ...DNS));
  expect(other).toMatchObject({ doubt: { lacking: 1, needsAnswer: true }, unmatched: [] });
  const grown = await plan(services, 'french.csv', cards(...FRENCH, ...DNS));
  expect([other.continuedName, grown.continuedName, grown.doubt]).toEqual([undefined, 'French', undefined]);
});

test('the second template of a note is known by its id too', async () => {
  const services = fakeServices();
  const templates = [
    ['{{Front}}', '{{Back}}'],
    ['In German: {{Back}}', '{{Front}}'],
  ] as const;
  const note = (word: string) => notes({ guid: 'g', type: { ...reversedNoteType, templates }, fields: [word, 'dog'] });
  await take(services, 'a.apkg', await note('Hunt'));
  expect(await take(services, 'b.apkg', await note('Hund'))).toMatchObject({ added: 0, updated: 2 });
});

test('a text export matches its package in either order, also without its pictures', async () => {
  const picture = `![](image:${'a'.repeat(32)})`;
  const row = { ...incomingCard({ prompt: 'Ring?', answer: 'Round' }), lacksPictures: true };
  const note = (answer: string) => ({
    ...incomingCard({ markup: 'markdown', prompt: 'Ring?', answer }, 'g'),
    formerIdentities: [row.identity],
  });
  for (const [first, second] of [
    [row, note(`**Round** ${picture}`)],
    [note('**Round**'), row],
  ] as const) {
    const services = fakeServices();
    const { keys } = await take(services, 'one', [first]);
    expect((await take(services, 'other', [second])).keys).toEqual(keys);
  }
});

const faults = (...answers: string[]) => cards(...answers.map((answer) => `Name a fault → ${answer}`));
const numbered = (...answers: string[]) => cards(...answers.map((answer, at) => `${at + 1}. Name a fault → ${answer}`));
const withOneId = (...answers: string[]) =>
  faults(...answers).map((card) => ({ ...card, identity: 'guid', hasId: true }));

test.each([faults, numbered, withOneId])(
  'repeated questions keep their answers wherever they stand (%#)',
  async (file) => {
    const services = fakeServices();
    const first = await take(services, 'faults.csv', file('A crash', 'A lost message', 'A clock jump'));
    const [crash, lost, jump] = first.keys;
    const grown = await take(
      services,
      'faults.csv',
      file('A full disk', 'A crash', 'A lost message', 'A clock jump'),
      first.yes,
    );
    expect([grown.added, grown.keys.slice(1)]).toEqual([1, [crash, lost, jump]]);
    const replaced = await take(
      services,
      'faults.csv',
      file('A clock jump', 'A fire', 'A crash', 'A full disk'),
      first.yes,
    );
    expect(replaced).toMatchObject({ added: 1, keys: [jump, expect.any(String), crash, grown.keys[0]] });
    expect(replaced.unmatched.flatMap((text) => text.cards)).toEqual([`own.${lost}.front`]);
  },
);

test('a first import has the keys of the releases, and two devices give a colliding card the same key', async () => {
  const { phone, laptop, sync } = twoDevices();
  const { keys } = await take(phone, 'faults.csv', faults('A crash', 'A fire'));
  expect(keys).toEqual([0, 1].map((number) => computeChecksum(`${number} \nName a fault`)));
  await take(phone, 'french.csv', cards(...FRENCH));
  await take(laptop, 'french.csv', cards(...FRENCH));
  await take(laptop, 'spanish.csv', cards('dog → el perro'), NO);
  for (const device of [phone, laptop]) await take(device, 'german.csv', cards(...GERMAN), NO);
  await sync();
  expect([(await writings(phone)).length, (await writings(phone)).some(hasWritingConflict)]).toEqual([7, false]);
  expect((await unwrapValue(readCardList(phone))).imports).toHaveLength(4);
});

test.each(['le chien', 'der Hund'])(
  'if two devices met in one key and %j was chosen, the other file adds its card',
  async (answer) => {
    const { phone, laptop, sync } = twoDevices();
    await take(phone, 'french.csv', cards('dog → le chien'));
    await take(laptop, 'german.csv', cards('dog → der Hund'));
    await sync();
    await append(
      phone,
      buildTextsWrittenEvents(
        'ownCard',
        [buildConflictResolutionEdit((await writings(phone))[0]!, { answer })],
        'chosen',
      ),
    );
    await take(phone, 'german.csv', cards('dog → der Hund'));
    await take(phone, 'french.csv', cards('dog → le chien'));
    expect(await readCardLines(phone)).toEqual(['dog → der Hund', 'dog → le chien']);
  },
);

test.each([
  ['Most', false],
  ['More than half', false],
  ['Most', true],
])(
  'a recorded pair wins over an older release’s blank duplicate (now %j, duplicate reviewed: %s)',
  async (answer, isReviewed) => {
    const services = fakeServices();
    const first = await take(services, 'a.md', cards('What is a qourum? → Most'));
    await take(services, 'a.md', cards('What is a quorum? → Most'), first.yes);
    const duplicate = computeChecksum('0 \nWhat is a quorum?');
    const texts = { prompt: 'What is a quorum?', answer: 'Most', import: 'a.md' };
    await append(
      services,
      buildTextsWrittenEvents('ownCard', [buildWritingEdit(duplicate, undefined, texts)], 'older'),
    );
    await append(services, buildImportChangedEvents(first.import, 'older', 'holds', [duplicate]));
    if (isReviewed) await review(services, duplicate);
    const { keys, unmatched } = await take(services, 'a.md', cards(`What is a quorum? → ${answer}`), first.yes);
    const [kept, away] = isReviewed ? [duplicate, first.keys[0]] : [first.keys[0], duplicate];
    expect([keys, unmatched.flatMap((text) => text.cards)]).toEqual([[kept], [`own.${away}.front`]]);
  },
);

test.each([
  ['git branch -d → Deletes a merged branch', 'git branch -D → Forces the deletion', 'no pair'],
  ['ls -a → Lists', 'ls -A → Lists', 'no pair'],
  ['Is 1 == 1? → Yes', 'Is 1 === 1? → Yes', 'no pair'],
  ['What does ls -a do? → It also lists hidden files', 'What does ls -A do? → It also lists hidden files', 'unticked'],
  ['Does X imply Y? → No, it covers one object', 'Does Y imply X? → No, it ignores real time', 'no pair'],
  ['Does X imply Y? → No', 'Does Y imply X? → No', 'unticked'],
  [
    'When should you retry? → When it is idempotent',
    'When should you not retry? → When it is not idempotent',
    'unticked',
  ],
  ['Should you retry? → It depends', 'Should you never retry? → It depends', 'unticked'],
  ['What does logs/* match? → logs/a', 'What does logs/.* match? → logs/.a', 'no pair'],
  ['Is the call safe? → It depends on the key', 'Is the call unsafe? → It depends on the key', 'unticked'],
  ['Ist das sicher? → Das kommt darauf an', 'Ist das nicht sicher? → Das kommt darauf an', 'unticked'],
  ['What is C? → A language', 'What is C++? → A language', 'unticked'],
  ['What is a qourum? → Most of the nodes', 'What is a quorum? → Most of all the nodes', 'unticked'],
  ['what is raft → A protocol', 'What is Raft? → A protocol', 'ticked'],
  ['1. What is a quorum? → Most', '2. What is a quorum? → Most', 'ticked'],
  ['Q9: Quorum? → Most', 'Q10: Quorum? → Most', 'ticked'],
  ['5.Quorum? → Most', '6.Quorum? → Most', 'ticked'],
  ['1.2 Quorum? → Most', '(3) Quorum? → Most', 'ticked'],
  ['2 + 2? → 4', '3 + 2? → 4', 'unticked'],
  ['3 nodes tolerate? → One', '4 nodes tolerate? → One', 'no pair'],
])('%j and %j: %s', async (old, next, expected) => {
  const services = fakeServices();
  const { yes } = await take(services, 'a.csv', cards(old));
  const offered = await plan(services, 'a.csv', cards(next), yes);
  const tick = findUnpairedKeys(offered, new Map()).size > 0 ? 'unticked' : 'ticked';
  expect(offered.texts[0]?.mine === undefined ? 'no pair' : listRewordedTexts(offered).length > 0 && tick).toBe(
    expected,
  );
});

test('without the learner’s word no answer is ever lost, every row has its card, and no card is there twice', async () => {
  const line = fc.tuple(fc.constantFrom('a', 'b', '1. c', '2. c'), fc.constantFrom('x', 'X', 'y', 'z'));
  const step = fc.record({
    name: fc.constantFrom('one', 'two'),
    rows: fc.array(line, { maxLength: 5 }),
    isNo: fc.boolean(),
  });
  const law = fc.asyncProperty(fc.array(step, { maxLength: 6 }), async (steps) => {
    const services = fakeServices();
    const all = new Set<string>();
    for (const { name, rows, isNo } of steps) {
      const lines = rows.map((row) => row.join(' → '));
      await take(services, name, cards(...lines), isNo ? NO : {});
      for (const each of lines) all.add(each);
      expect(await readCardLines(services)).toEqual([...all].toSorted());
    }
  });
  await fc.assert(law, { seed: 1, numRuns: 100 });
});

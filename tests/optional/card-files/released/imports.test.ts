/** Imports files again, into the logs that earlier releases wrote when they imported them. */
import { describe, expect, test } from 'vitest';
import { isFusedCard } from '#study/progress/decks/fused-cards.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { getFieldTexts, hasWritingConflict } from '#study/progress/writing/writing.ts';
import { applyImport } from '#optional/card-files/services/card-import.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import { countCardsByOutcome, findUnpairedKeys } from '#optional/card-files/services/import-plan.ts';
import { separateFusedCards } from '#device/services/cards/separate-fused-cards.ts';
import { planImport } from '#optional/card-files/worker/import/plan-import.ts';
import { readCardFileText } from '#tests/optional/card-files/support/card-files.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { editCard, importCards, readCardLines } from '#tests/support/own-cards.ts';
import { readPackageBytes } from '#tests/optional/card-files/support/read-package.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { linesOf, sample } from '#tests/released/samples.ts';

interface CardFile {
  readonly name: string;
  readonly text?: string;
  readonly base64?: string;
}

interface Recording {
  readonly about: string;
  readonly events: readonly LogEvent[];
}

const imports = ['8318d0c6', '09e7db29', 'eb527198']
  .flatMap((release) => linesOf(sample(`imports-${release}.jsonl`)))
  .map((line) => JSON.parse(line) as Recording & CardFile);
const fusions = linesOf(sample('fused-8318d0c6.jsonl')).map(
  (line) => JSON.parse(line) as Recording & { files: readonly CardFile[] },
);
const findImport = (about: string) => imports.find((recording) => recording.about === about)!;

async function parseCards({ name, text = '', base64 }: CardFile) {
  if (base64) return (await unwrapValue(readPackageBytes(Buffer.from(base64, 'base64')))).cards;
  return (await unwrapValue(readCardFileText(text, name, { isQuizByTable: new Map([['', true]]) }))).cards;
}

/** Opens the log a day after it was recorded. */
async function openLog({ events }: Recording, device = 'phone'): Promise<FakeServices> {
  let tokenCount = 0;
  const now = { at: events.at(-1)!.at + 86_400_000, offset: 60 };
  const progress = createMemoryStore(() => `${device}${++tokenCount}`);
  await unwrapValue(progress.merge(events));
  const services = fakeServices();
  return { ...services, progress, clock: { ...services.clock, now: () => now } };
}

const readRows = ({ progress }: FakeServices) => unwrapValue(progress.rows('ownCard'));
const readSchedules = ({ progress }: FakeServices) => unwrapValue(progress.rows('card'));
const readKeys = async (services: FakeServices) => (await readRows(services)).map(({ key }) => key).toSorted();
const readImportId = async (services: FakeServices) => (await unwrapValue(readCardList(services))).imports[0]!.id;

/** The files that give other cards today than when they were recorded. */
const isReadDifferently = ({ about }: Recording): boolean =>
  /misread|options|quiz|true-or-false|wrong answers|repeats with|numbered tables/.test(about);

/** The files whose rows were each imported as a card, although they're the options of fewer questions. */
const hasOptionRows = ({ about }: Recording): boolean => about.startsWith('a card for each option row');

describe.each(imports.filter((recording) => !isReadDifferently(recording) && !hasOptionRows(recording)))(
  'a file with $about',
  (recording) => {
    test('changes nothing and asks nothing when it is imported again', async () => {
      const services = await openLog(recording);
      const rowsBefore = await readRows(services);
      const plan = await importCards(services, await parseCards(recording), 'mine', recording.name);
      expect([plan.added, plan.updated, plan.doubt, plan.unmatched]).toEqual([0, 0, undefined, []]);
      expect(await readRows(services)).toEqual(rowsBefore);
    });

    test('keeps its keys, schedules and edits when a newer version changes an answer and the order', async () => {
      const services = await openLog(recording);
      const [keys, schedules] = [await readKeys(services), await readSchedules(services)];
      const cards = await parseCards(recording);
      const questions = cards.map(({ text }) => text.prompt);
      // A repeated question can only be told apart by its answer, and the learner has edited the first card.
      const changedCard = cards
        .slice(1)
        .find(({ text }) => !text.isReversed && questions.indexOf(text.prompt) === questions.lastIndexOf(text.prompt));
      const newerCards = cards
        .map((card) => (card === changedCard ? { ...card, text: { ...card.text, answer: 'Corrected' } } : card))
        .toReversed();
      await importCards(services, newerCards, 'mine', recording.name, await readImportId(services));
      expect([await readKeys(services), await readSchedules(services)]).toEqual([keys, schedules]);
      const answers = (await readRows(services)).map((row) => getFieldTexts(row)['answer']);
      expect(answers).toEqual(expect.arrayContaining(['My words', ...(changedCard ? ['Corrected'] : [])]));
    });
  },
);

const hasBold = ({ about }: Recording): boolean => about.startsWith('misread bold');

test.each(imports.filter(hasBold))(
  'importing a file with $about again only formats its unedited cards',
  async (recording) => {
    const services = await openLog(recording);
    const readState = async () => [
      await readKeys(services),
      await readSchedules(services),
      await readCardLines(services),
    ];
    const stateBefore = await readState();
    const cards = await parseCards(recording);
    const plan = await importCards(services, cards, 'mine', recording.name);
    expect(plan).toMatchObject({ added: 0, updated: 3, kept: 1, unmatched: [] });
    expect(await readState()).toEqual(stateBefore);
    expect((await readRows(services)).filter((row) => getFieldTexts(row)['markup'] === 'markdown')).toHaveLength(3);
    expect(await importCards(services, cards, 'mine', recording.name)).toMatchObject({ added: 0, updated: 0 });
  },
);

test.each(imports.filter((recording) => isReadDifferently(recording) && !hasBold(recording)))(
  'the cards from $about only change once the learner confirms, and keep their schedules and edits',
  async (recording) => {
    const services = await openLog(recording);
    const [keys, schedules] = [await readKeys(services), await readSchedules(services)];
    const cards = await parseCards(recording);
    const context = { name: recording.name, now: services.clock.now(), version: 'preview' };
    const { doubt, texts } = await unwrapValue(planImport(services.progress, cards, context));
    expect([doubt?.needsAnswer, countCardsByOutcome(texts).updated]).toEqual([true, 0]);
    const plan = await importCards(services, cards, 'mine', recording.name, doubt?.id);
    expect([findUnpairedKeys(plan, new Map()), plan.unmatched]).toEqual([new Set(), []]);
    const lines = cards.map(({ text }, index) => `${text.prompt} → ${index === 0 ? 'My words' : text.answer}`);
    expect((await readCardLines(services)).map((line) => line.split(' #')[0])).toEqual(lines.toSorted());
    // Rows that only differ in their wrong options used to be skipped as repeats, so those are new.
    expect([await readKeys(services), await readSchedules(services)]).toEqual([
      expect.arrayContaining(keys),
      schedules,
    ]);
    expect(await importCards(services, cards, 'mine', recording.name)).toMatchObject({ added: 0, updated: 0 });
  },
);

test.each(imports.filter(hasOptionRows))(
  'a deck with $about keeps a correct option’s card for each question, and offers to suspend the others',
  async (recording) => {
    const services = await openLog(recording);
    const [keys, schedules] = [await readKeys(services), await readSchedules(services)];
    const cards = await parseCards(recording);
    const context = { name: recording.name, now: services.clock.now(), version: 'preview' };
    const { doubt, texts } = await unwrapValue(planImport(services.progress, cards, context));
    expect([doubt?.needsAnswer, countCardsByOutcome(texts).updated]).toEqual([true, 0]);
    const plan = await importCards(services, cards, 'mine', recording.name, doubt?.id);
    expect(plan).toMatchObject({ added: 0, updated: 2, unmatched: { length: 4 } });
    for (const { mine, index } of plan.texts) {
      expect([...cards[index]!.text.answer.split('\n'), 'My words']).toContain(mine?.['answer']);
    }
    expect([await readKeys(services), await readSchedules(services)]).toEqual([keys, schedules]);
    expect(await readCardLines(services)).toContainEqual(expect.stringContaining('My words'));
    expect(await importCards(services, cards, 'mine', recording.name, doubt?.id)).toMatchObject({
      added: 0,
      updated: 0,
    });
  },
);

test('a deck from an earlier release may have come from Anki, even after an update from a sheet', async () => {
  const recording = findImport('a word list');
  const services = await openLog(recording);
  await importCards(
    services,
    await parseCards({ ...recording, text: `${recording.text}\nowl,hibou` }),
    'mine',
    recording.name,
  );
  expect((await unwrapValue(readCardList(services))).imports).toMatchObject([
    { mayBeFromAnki: true, keys: { size: 5 } },
  ]);
});

test.each([
  ['a package', 'its text export', 0],
  ['a package', 'its text export with GUIDs', 0],
  // The package has a fifth note, with two cards.
  ['its text export', 'a package', 2],
  ['its text export with GUIDs', 'a package', 2],
])('the cards from %s are matched by %s', async (first, second, added) => {
  const services = await openLog(findImport(first));
  const schedules = await readSchedules(services);
  const cards = await parseCards(findImport(second));
  // Without GUIDs, nothing links a bare field to the question that a template has built around it.
  const matchableCards = second === 'its text export' ? cards.filter(({ text }) => text.prompt !== 'Peru') : cards;
  expect(await importCards(services, matchableCards, 'mine', 'deck', await readImportId(services))).toMatchObject({
    added,
  });
  expect(await readSchedules(services)).toEqual(schedules);
  expect(await readCardLines(services)).toContainEqual(expect.stringContaining('My words'));
});

describe.each(fusions)('two decks with $about, which two devices fused', (recording) => {
  const keepBoth = async (services: FakeServices) => {
    const keys = (await readRows(services)).filter(isFusedCard).map(({ key }) => key);
    await unwrapValue(separateFusedCards(services, keys));
  };
  /** Returns each deck's cards with all their fields, apart from the import's label. */
  const readDecks = async (services: FakeServices) => {
    const rows = await readRows(services);
    const decks = (await unwrapValue(readCardList(services))).importedDecks.map(({ keys }) =>
      rows.filter(({ key }) => keys.has(key)).map((row) => ({ ...getFieldTexts(row), import: '' })),
    );
    return decks.map((cards) => new Set(cards));
  };
  async function importUnfused() {
    const services = fakeServices();
    for (const file of recording.files) await importCards(services, await parseCards(file), 'mine', file.name, '');
    return services;
  }

  test('become the cards that one device would have imported, if the learner keeps both', async () => {
    const services = await openLog(recording);
    const schedules = await readSchedules(services);
    await keepBoth(services);
    const unfused = await importUnfused();
    expect(await readCardLines(services)).toEqual(await readCardLines(unfused));
    expect((await readRows(services)).filter(hasWritingConflict)).toEqual([]);
    expect(await readSchedules(services)).toEqual(schedules);
    // Files with the same name and keys were recorded as one import, so their cards stay in one deck.
    if (recording.files[0]?.name === recording.files[1]?.name) return;
    expect(new Set(await readDecks(services))).toEqual(new Set(await readDecks(unfused)));
  });

  test('are separated once, even if both devices keep both, and their files still match', async () => {
    const [phone, laptop] = [await openLog(recording), await openLog(recording, 'laptop')];
    laptop.newSeed();
    for (const device of [phone, laptop]) await keepBoth(device);
    await unwrapValue(phone.progress.merge(await unwrapValue(laptop.progress.events())));
    for (const file of recording.files) {
      const context = { name: file.name, now: phone.clock.now(), version: file.text ?? '' };
      const plan = await unwrapValue(planImport(phone.progress, await parseCards(file), context));
      expect(countCardsByOutcome(plan.texts)).toMatchObject({ added: 0, updated: 0 });
      await unwrapValue(applyImport(phone, plan));
    }
    expect(await readCardLines(phone)).toEqual(await readCardLines(await importUnfused()));
    expect((await readRows(phone)).filter(hasWritingConflict)).toEqual([]);
  });
});

test('keeping both leaves the learner’s edit on the card that they were reviewing', async () => {
  const services = await openLog(fusions[0]!);
  await editCard(services, 'dog', { answer: 'ein Hund' });
  const { key } = (await readRows(services)).find((row) => getFieldTexts(row)['prompt'] === 'dog')!;
  await unwrapValue(separateFusedCards(services, [key]));
  const dogRows = (await readRows(services)).filter((row) => getFieldTexts(row)['prompt'] === 'dog');
  expect(new Set(dogRows.map((row) => [row.key === key, getFieldTexts(row)['answer']]))).toEqual(
    new Set([
      [true, 'ein Hund'],
      [false, 'le chien'],
    ]),
  );
});

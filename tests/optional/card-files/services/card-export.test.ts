/** Follows an export from the learner's decks to a colleague's import. */
import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { exportCards } from '#optional/card-files/services/card-export.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import { findExportDeckNames, importDeckId } from '#study/cards/decks.ts';
import { openImportSource } from '#optional/card-files/services/import-source.ts';
import { buildFileWithImages } from '#device/services/images/image-files.ts';
import { createImportModel } from '#optional/card-files/screens/import-model.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { createTextTasks } from '#optional/card-files/worker/import/text-requests.ts';
import { stubWorker } from '#tests/support/stub-worker.ts';
import { importCards, incomingCard, numberedCards, readCardLines } from '#tests/support/own-cards.ts';
import { linesOf, sample } from '#tests/released/samples.ts';
import { unwrapError, unwrapValue } from '#tests/support/stores.ts';

const mixedCards = [
  incomingCard({ prompt: 'Owl?', answer: 'Hoots', tags: ['night'] }),
  incomingCard({ prompt: 'Gull', answer: 'Mouette', isReversed: true }),
  incomingCard({ prompt: '{{c1::Wrens}} are {{c2::small}}' }),
];

/** Imports the cards on a new device, and exports them again. */
async function exportDeck(fileName: string, cards = mixedCards) {
  const services = fakeServices();
  await importCards(services, cards, 'mine', fileName);
  const list = await unwrapValue(readCardList(services));
  const ownCards = list.own.map(({ card }) => card);
  const { name, buildFiles } = exportCards(ownCards, list.collection.rows, findExportDeckNames(list, ''));
  const saved = await unwrapValue(buildFileWithImages(services.images, [], name, buildFiles));
  const unzipped = buildFiles(new Map()).map((file) => new File([file.text], file.name));
  return { services, file: new File([saved.content], saved.name), unzipped };
}

async function importFiles(services: FakeServices, files: readonly File[]) {
  stubWorker(createTextTasks(() => services.progress));
  const model = createImportModel(services);
  await model.open(files);
  const step = model.step.value;
  if (step.kind !== 'preview') throw new Error(model.error.value?.message);
  expect([step.preview.remarks, step.preview.plan.doubt]).toEqual([[], undefined]);
  await model.apply(step, step.preview.plan);
  return step.preview.plan;
}

async function describeDecks(services: FakeServices) {
  const { own, importedDecks } = await unwrapValue(readCardList(services));
  const cardIds = own.map(({ card }) => card.id).toSorted();
  return { cardIds, names: importedDecks.map(({ name }) => name).toSorted(), lines: await readCardLines(services) };
}

test('a deck with several note types is a ZIP file, which imports whole whether or not it’s been unzipped', async () => {
  const { services, file, unzipped } = await exportDeck('vögel.csv');
  expect(file.name).toBe('Vögel.zip');
  for (const versions of [
    [[file], unzipped],
    [unzipped, [file]],
  ]) {
    const colleague = fakeServices();
    for (const files of versions) {
      await importFiles(colleague, files);
      expect(await describeDecks(colleague)).toEqual(await describeDecks(services));
    }
  }
});

test.each([[[[0], [1], [2]]], [[[2], [0], [1]]], [[[1, 2], [0]]]])(
  'importing an export’s files in the order %j gives one deck, and says which are missing',
  async (order) => {
    const { services, unzipped } = await exportDeck('birds.csv');
    const colleague = fakeServices();
    const missingNames = new Set(unzipped.map(({ name }) => name));
    for (const indexes of order) {
      const files = indexes.map((index) => unzipped[index]!);
      for (const { name } of files) missingNames.delete(name);
      const { missingFiles } = await importFiles(colleague, files);
      expect(new Set(missingFiles.map(({ name }) => name))).toEqual(missingNames);
    }
    expect(await describeDecks(colleague)).toEqual(await describeDecks(services));
    // One file of a newer version updates the deck, and doesn't take the other files' cards to be missing.
    const newer = new File(
      [(await unzipped[0]!.text()).replace('Hoots', 'Screeches')],
      unzipped[0]!.name.replace('Birds', 'birds'),
    );
    stubWorker(createTextTasks(() => colleague.progress));
    const model = createImportModel(colleague);
    await model.open([newer]);
    await model.choose({ continues: (await unwrapValue(readCardList(colleague))).imports[0]!.id });
    expect(model.step.value).toMatchObject({
      preview: { plan: { continuedName: 'Birds', unmatched: [], missingFiles: [] } },
    });
  },
);

test('files with the same name from different exports stay separate decks', async () => {
  const otherCards = [
    incomingCard({ prompt: 'Kite?', answer: 'Soars' }),
    incomingCard({ prompt: '{{c1::Jays}} scold' }),
  ];
  const colleague = fakeServices();
  await importFiles(colleague, [(await exportDeck('birds.csv')).unzipped[0]!]);
  const { unzipped } = await exportDeck('birds.csv', otherCards);
  const model = createImportModel(colleague);
  await model.open([unzipped[1]!]);
  expect(model.step.value).toMatchObject({ preview: { plan: { deckName: 'Birds (2)', exportDeckName: undefined } } });
});

test.each(['09e7db29', 'eb527198'])('an export by %s gives one deck, imported together or in turn', async (release) => {
  const files = linesOf(sample(`export-${release}.jsonl`)).map((line) => {
    const { name, text } = JSON.parse(line) as { name: string; text: string };
    return new File([text], name);
  });
  const [together, inTurn] = [fakeServices(), fakeServices()];
  await importFiles(together, files);
  for (const file of files) await importFiles(inTurn, [file]);
  expect(await describeDecks(together)).toMatchObject({ names: ['Birds'], cardIds: { length: 5 } });
  expect(await describeDecks(inTurn)).toEqual(await describeDecks(together));
});

test('decks with one note type are single files, and a colleague gets each as its own deck without being asked', async () => {
  const exports = [await exportDeck('gulls.csv', [mixedCards[1]!]), await exportDeck('wrens.csv', [mixedCards[2]!])];
  expect(exports.map(({ file }) => file.name)).toEqual(['Gulls.txt', 'Wrens.txt']);
  const colleague = fakeServices();
  for (const { file } of exports) await importFiles(colleague, [file]);
  expect(await describeDecks(colleague)).toMatchObject({ names: ['Gulls', 'Wrens'], cardIds: { length: 4 } });
});

test('files are only joined if they’re from one export and still have its headers', async () => {
  const [birds, trees] = [(await exportDeck('birds.csv')).unzipped, (await exportDeck('trees.csv')).unzipped];
  const resaved = new File([(await birds[1]!.text()).replaceAll('\t', ',').replaceAll('\n', ',,\n')], birds[1]!.name);
  for (const files of [
    [birds[0]!, trees[1]!],
    [birds[0]!, resaved],
  ]) {
    expect(await unwrapError(openImportSource(files))).toBe('severalFiles');
    const entries = await Promise.all(files.map(async (file) => [file.name, strToU8(await file.text())]));
    const zip = new File([new Uint8Array(zipSync(Object.fromEntries(entries)))], 'both.zip');
    expect(await unwrapError(openImportSource([zip]))).toBe('severalDecks');
  }
});

test('an export by release 8318d0c6 still imports, by itself or in its ZIP file', async () => {
  const text = [
    '#separator:tab\n#html:true\n#notetype column:6\n#guid column:1\n#deck column:2\n#tags column:5',
    'quorum-own.a\tQuorum\tGull\tMouette\tquorum::suspended\tBasic (and reversed card)',
    'quorum-own.b\tQuorum\t{{c1::Wrens}} sing\t\t\tCloze\n',
  ].join('\n');
  const zip = new Uint8Array(zipSync({ 'quorum-cards.txt': strToU8(text) }));
  for (const file of [new File([text], 'quorum-cards.txt'), new File([zip], 'quorum-cards.zip')]) {
    const colleague = fakeServices();
    await importFiles(colleague, [file]);
    expect(await describeDecks(colleague)).toEqual({
      cardIds: ['own.a.back', 'own.a.front', 'own.b.1'],
      names: ['Quorum cards'],
      lines: ['Gull → Mouette', '{{c1::Wrens}} sing → '],
    });
  }
});

test('a card that two decks share is exported in the open one, or else in the older one', async () => {
  const services = fakeServices();
  await importCards(services, numberedCards(1), 'mine', 'older.csv');
  const newer = await importCards(services, numberedCards(1), 'mine', 'newer.csv', '');
  const list = await unwrapValue(readCardList(services));
  const findName = (deckId: string) => findExportDeckNames(list, deckId).get(list.own[0]!.card.id);
  expect([findName(importDeckId(newer.import)), findName('')]).toEqual(['Newer', 'Older']);
});

test.each([
  ['birds.tsv', '#guid column:1\nf#3xQ\tOwl?\tHoots', true],
  ['birds.csv', '#html:false\nOwl?,Hoots', true],
  ['birds.csv', 'Owl?\tHoots', true],
  ['birds.txt', 'Question\tAnswer\nOwl?\tHoots', false],
  ['birds.txt', 'Q: Owl?\nA: Hoots', false],
  ['birds.txt', '#guid column:1\nquorum-own.a\tOwl?\tHoots', false],
])('the contents of %s, %j, decide whether its deck may be from Anki: %s', async (name, text, mayBeFromAnki) => {
  const services = fakeServices();
  await importFiles(services, [new File([text], name)]);
  expect((await unwrapValue(readCardList(services))).imports).toMatchObject([{ mayBeFromAnki }]);
});

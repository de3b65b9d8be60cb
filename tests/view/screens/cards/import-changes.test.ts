/** Tests the list of imports and changes to it, including imports that older releases recorded only as a label. */
import { expect, test } from 'vitest';
import { buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import {
  listImportCards,
  buildRemovalChange,
  buildRenameChange,
  buildSplitChange,
} from '#view/screens/cards/import-changes.ts';
import { toNamedImportDecks } from '#view/screens/cards/named-decks.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import { readEditedKeys } from '#device/services/cards/edited-texts.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import {
  readCardLines,
  deleteCard,
  editCard,
  importCards,
  incomingCard,
  writeCardInDeck,
} from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import type { EventBody } from '#study/progress/log/event.ts';

const appendEvents = ({ progress, clock }: FakeServices, events: readonly EventBody[]) =>
  unwrapValue(progress.append(events, clock.now()));

/** Imports cards the way older releases did, with only a label on each card to identify the import. */
const importWithLegacyLabel = (services: FakeServices, label: string, ...keys: string[]) =>
  appendEvents(
    services,
    buildTextsWrittenEvents(
      'ownCard',
      keys.map((key) => ({ key, texts: { prompt: key, answer: 'So', import: label } })),
      keys.join(''),
    ),
  );

/** Returns the card list, and a "label: card count" row for each import. */
async function readImportRows(services: FakeServices) {
  const list = await unwrapValue(readCardList(services));
  return {
    list,
    rows: list.imports.map((importEntry) => `${importEntry.label}: ${listImportCards(importEntry, list).length}`),
  };
}

test('legacy labels with the same file name share a row that can be split, and each paste has its own row', async () => {
  const services = fakeServices();
  await importWithLegacyLabel(services, 'README.md, 2026-03-01 09:30', 'a', 'b');
  await importWithLegacyLabel(services, 'README.md, 2026-03-04 09:30', 'c');
  await importWithLegacyLabel(services, 'Pasted rows, 2026-03-02 09:30', 'd');
  await importWithLegacyLabel(services, 'Pasted rows, 2026-03-02 09:30', 'e');
  const pastedImportRows = ['Pasted rows, 2026-03-02 09:30: 1', 'Pasted rows, 2026-03-02 09:30: 1'];
  const { list, rows } = await readImportRows(services);
  expect(rows).toEqual(['README.md, 2026-03-04 09:30: 3', ...pastedImportRows]);
  expect(list.imports.map(({ combinesUnrecordedImports }) => combinesUnrecordedImports)).toEqual([true, false, false]);

  const split = buildSplitChange(list.imports[0]!, list);
  // The argument is a version ID for the change, and `undo` must be given the same one.
  await appendEvents(services, split.events('split'));
  expect((await readImportRows(services)).rows).toEqual([
    'README.md, 2026-03-04 09:30: 1',
    ...pastedImportRows,
    'README.md, 2026-03-01 09:30: 2',
  ]);
  await appendEvents(services, split.undo!('split'));
  expect((await readImportRows(services)).rows).toEqual(rows);
});

test('splitting a deck puts the cards that the learner wrote in it with the latest file', async () => {
  const services = fakeServices();
  await importWithLegacyLabel(services, 'README.md, 2026-03-01 09:30', 'a');
  await importWithLegacyLabel(services, 'README.md, 2026-03-04 09:30', 'b');
  await writeCardInDeck(services, (await readImportRows(services)).list.imports[0]!, { prompt: 'c', answer: 'So' });
  const { list } = await readImportRows(services);
  await appendEvents(services, buildSplitChange(list.imports[0]!, list).events('split'));
  expect((await readImportRows(services)).rows).toEqual([
    'README.md, 2026-03-04 09:30: 2',
    'README.md, 2026-03-01 09:30: 1',
  ]);
});

test('the parts of a split deck keep its name', async () => {
  const services = fakeServices();
  await importWithLegacyLabel(services, 'README.md, 2026-03-01 09:30', 'a');
  await importWithLegacyLabel(services, 'README.md, 2026-03-04 09:30', 'b');
  await appendEvents(
    services,
    buildRenameChange((await readImportRows(services)).list.imports[0]!, 'Ops').events('named'),
  );
  const { list } = await readImportRows(services);
  await appendEvents(services, buildSplitChange(list.imports[0]!, list).events('split'));
  expect(
    toNamedImportDecks((await readImportRows(services)).list)
      .map(({ name }) => name)
      .toSorted(),
  ).toEqual(['Ops', 'Ops (2)']);
});

const buildCards = (...prompts: string[]) => prompts.map((prompt) => incomingCard({ prompt, answer: 'So' }));

test('removing an import keeps the cards that another import also has, and can be undone', async () => {
  const services = fakeServices();
  await importCards(services, buildCards('a', 'b', 'c'), 'mine', 'one.csv');
  await importCards(services, buildCards('c', 'd'), 'mine', 'two.csv');
  const { list, rows } = await readImportRows(services);
  const removal = buildRemovalChange(
    list.imports.find(({ label }) => label.startsWith('one'))!,
    list,
  );
  // Cards a and b are deleted, and c is shared with two.csv.
  expect([removal.deletedCards.length, removal.sharedCount]).toEqual([2, 1]);
  await appendEvents(services, removal.events('gone'));
  expect([await readCardLines(services), (await readImportRows(services)).rows.length]).toEqual([
    ['c → So', 'd → So'],
    1,
  ]);
  await appendEvents(services, removal.undo!('gone'));
  expect((await readImportRows(services)).rows).toEqual(rows);
});

test('re-importing a removed file restores its cards with their edits, except cards that were already deleted', async () => {
  const services = fakeServices();
  await importCards(services, buildCards('a', 'b'));
  await editCard(services, 'a', { answer: 'Mine' });
  await deleteCard(services, 'b');
  const { list } = await readImportRows(services);
  await appendEvents(services, buildRemovalChange(list.imports[0]!, list).events('gone'));
  expect(await importCards(services, buildCards('a', 'b'))).toMatchObject({ restored: 1, deleted: 1 });
  expect([await readCardLines(services), (await readImportRows(services)).rows.length]).toEqual([['a → Mine'], 1]);
});

test('removing a deck keeps the cards that the learner wrote in it, which rejoin it if it’s restored', async () => {
  const services = fakeServices();
  const { import: deck, texts } = await importCards(services, buildCards('a'));
  await writeCardInDeck(services, deck, { prompt: 'Written', answer: 'So' });
  const { list, rows } = await readImportRows(services);
  await appendEvents(services, buildRemovalChange(list.imports[0]!, list).events('gone'));
  expect([await readCardLines(services), (await readImportRows(services)).rows]).toEqual([['Written → So'], []]);
  await appendEvents(services, buildTextsWrittenEvents('ownCard', [{ key: texts[0]!.key, revives: ['gone'] }], 'back'));
  expect((await readImportRows(services)).rows).toEqual(rows);
});

test('a deck can be removed when only the cards that the learner wrote are left in it', async () => {
  const services = fakeServices();
  const { import: deck } = await importCards(services, buildCards('a'));
  await writeCardInDeck(services, deck, { prompt: 'Written', answer: 'So' });
  await deleteCard(services, 'a');
  const { list } = await readImportRows(services);
  await appendEvents(services, buildRemovalChange(list.imports[0]!, list).events('gone'));
  expect(await readCardLines(services)).toEqual(['Written → So']);
  expect(toNamedImportDecks((await readImportRows(services)).list)).toEqual([]);
});

test('a change made by a newer file doesn’t count as the learner’s edit', async () => {
  const services = fakeServices();
  const { texts } = await importCards(services, buildCards('a', 'b'));
  await importCards(services, [incomingCard({ prompt: 'a', answer: 'Newer' })]);
  await editCard(services, 'b', { answer: 'Mine' });
  expect(await unwrapValue(readEditedKeys(services.progress))).toEqual(new Set([texts[1]!.key]));
});

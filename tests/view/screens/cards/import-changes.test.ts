/** The rows of imports, also of those that older releases have only left a label of. */
import { expect, test } from 'vitest';
import { buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import {
  listImportCards,
  buildRemovalChange,
  buildRenameChange,
  buildSplitChange,
} from '#view/screens/cards/import-changes.ts';
import { toNamedImportDecks } from '#view/screens/cards/named-decks.ts';
import { readCardList } from '#device/services/cards/card-list.ts';
import { readEditedKeys } from '#device/services/cards/edited-texts.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { readCardLines, deleteCard, editCard, importCards, incomingCard } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import type { EventBody } from '#study/progress/log/event.ts';

const write = ({ progress, clock }: FakeServices, events: readonly EventBody[]) =>
  unwrapValue(progress.append(events, clock.now()));

const importAsReleased = (services: FakeServices, label: string, ...keys: string[]) =>
  write(
    services,
    buildTextsWrittenEvents(
      'ownCard',
      keys.map((key) => ({ key, texts: { prompt: key, answer: 'So', import: label } })),
      keys.join(''),
    ),
  );

async function rowsOf(services: FakeServices) {
  const list = await unwrapValue(readCardList(services));
  return { list, rows: list.imports.map((each) => `${each.label}: ${listImportCards(each, list).length}`) };
}

test('old labels with one file name are one row that can be split, and each paste is its own', async () => {
  const services = fakeServices();
  await importAsReleased(services, 'README.md, 2026-03-01 09:30', 'a', 'b');
  await importAsReleased(services, 'README.md, 2026-03-04 09:30', 'c');
  await importAsReleased(services, 'Pasted rows, 2026-03-02 09:30', 'd');
  await importAsReleased(services, 'Pasted rows, 2026-03-02 09:30', 'e');
  const pastes = ['Pasted rows, 2026-03-02 09:30: 1', 'Pasted rows, 2026-03-02 09:30: 1'];
  const { list, rows } = await rowsOf(services);
  expect(rows).toEqual(['README.md, 2026-03-04 09:30: 3', ...pastes]);
  expect(list.imports.map(({ isJoined }) => isJoined)).toEqual([true, false, false]);

  const split = buildSplitChange(list.imports[0]!, list);
  await write(services, split.events('split'));
  expect((await rowsOf(services)).rows).toEqual([
    'README.md, 2026-03-04 09:30: 1',
    ...pastes,
    'README.md, 2026-03-01 09:30: 2',
  ]);
  await write(services, split.undo!('split'));
  expect((await rowsOf(services)).rows).toEqual(rows);
});

test('the parts of a split deck keep its name', async () => {
  const services = fakeServices();
  await importAsReleased(services, 'README.md, 2026-03-01 09:30', 'a');
  await importAsReleased(services, 'README.md, 2026-03-04 09:30', 'b');
  await write(services, buildRenameChange((await rowsOf(services)).list.imports[0]!, 'Ops').events('named'));
  const { list } = await rowsOf(services);
  await write(services, buildSplitChange(list.imports[0]!, list).events('split'));
  expect(
    toNamedImportDecks((await rowsOf(services)).list)
      .map(({ name }) => name)
      .toSorted(),
  ).toEqual(['Ops', 'Ops (2)']);
});

const deck = (...prompts: string[]) => prompts.map((prompt) => incomingCard({ prompt, answer: 'So' }));

test('removing an import spares what another holds, and can be undone', async () => {
  const services = fakeServices();
  await importCards(services, deck('a', 'b', 'c'), 'mine', 'one.csv');
  await importCards(services, deck('c', 'd'), 'mine', 'two.csv');
  const { list, rows } = await rowsOf(services);
  const removal = buildRemovalChange(
    list.imports.find(({ label }) => label.startsWith('one'))!,
    list,
  );
  expect([removal.deleted.length, removal.sharedCount]).toEqual([2, 1]);
  await write(services, removal.events('gone'));
  expect([await readCardLines(services), (await rowsOf(services)).rows.length]).toEqual([['c → So', 'd → So'], 1]);
  await write(services, removal.undo!('gone'));
  expect((await rowsOf(services)).rows).toEqual(rows);
});

test('the file of a removed import brings its cards back with their edits, except those that were deleted before', async () => {
  const services = fakeServices();
  await importCards(services, deck('a', 'b'));
  await editCard(services, 'a', { answer: 'Mine' });
  await deleteCard(services, 'b');
  const { list } = await rowsOf(services);
  await write(services, buildRemovalChange(list.imports[0]!, list).events('gone'));
  expect(await importCards(services, deck('a', 'b'))).toMatchObject({ restored: 1, deleted: 1 });
  expect([await readCardLines(services), (await rowsOf(services)).rows.length]).toEqual([['a → Mine'], 1]);
});

test('a change by a newer file is no edit of the learner’s', async () => {
  const services = fakeServices();
  const { texts } = await importCards(services, deck('a', 'b'));
  await importCards(services, [incomingCard({ prompt: 'a', answer: 'Newer' })]);
  await editCard(services, 'b', { answer: 'Mine' });
  expect(await unwrapValue(readEditedKeys(services.progress))).toEqual(new Set([texts[1]!.key]));
});

import { expect, test } from 'vitest';
import { PASTED_IMPORT_NAME } from '#study/progress/decks/imports.ts';
import { buildRemovalChange, buildRenameChange } from '#view/screens/cards/import-changes.ts';
import { toNamedImportDecks } from '#view/screens/cards/named-decks.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { readCardList } from '#device/services/cards/card-list.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { importCards, numberedCards } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const listOf = (device: FakeServices) => unwrapValue(readCardList(device));
const shownNames = async (device: FakeServices) => toNamedImportDecks(await listOf(device)).map(({ name }) => name);
const storedNames = async (device: FakeServices) => (await listOf(device)).imports[0]!.names.map(({ name }) => name);
const rename = async (device: FakeServices, name: string) =>
  appendTestEvents(device, ...buildRenameChange((await listOf(device)).imports[0]!, name).events(name));

function twoDevices(): readonly [FakeServices, FakeServices] {
  let token = 0;
  return [fakeServices(), { ...fakeServices(), progress: createMemoryStore(() => `phone${++token}`) }];
}

async function sync(one: FakeServices, other: FakeServices): Promise<void> {
  await unwrapValue(one.progress.merge(await unwrapValue(other.progress.events())));
  await unwrapValue(other.progress.merge(await unwrapValue(one.progress.events())));
}

test('new decks that would share a name are numbered, and the first one keeps its name', async () => {
  const device = fakeServices();
  for (const [index, file] of [
    'cards.txt',
    'cards.tsv',
    'cards.txt',
    PASTED_IMPORT_NAME,
    PASTED_IMPORT_NAME,
  ].entries()) {
    await importCards(device, numberedCards(index + 1).slice(index), 'mine', file, '');
  }
  expect((await shownNames(device)).toReversed()).toEqual([
    'Cards',
    'Cards (2)',
    'Cards (3)',
    'Pasted rows',
    'Pasted rows (2)',
  ]);
});

test('a renamed deck is still matched by its file, and keeps its name if the file has another one', async () => {
  const device = fakeServices();
  const first = await importCards(device, numberedCards(1));
  await rename(device, 'Locks');
  expect(await importCards(device, numberedCards(9))).toMatchObject({ continuedName: 'Locks', added: 8 });
  await importCards(device, numberedCards(10), 'mine', 'export.csv', first.import.id);
  expect(await shownNames(device)).toEqual(['Locks']);
});

test('a removed deck gets its name back with its file', async () => {
  const device = fakeServices();
  await importCards(device, numberedCards(2));
  await rename(device, 'Locks');
  const list = await listOf(device);
  await appendTestEvents(device, ...buildRemovalChange(list.imports[0]!, list).events('gone'));
  await importCards(device, numberedCards(2));
  expect(await shownNames(device)).toEqual(['Locks']);
});

test('a backup restores the name', async () => {
  const [laptop, phone] = twoDevices();
  await importCards(laptop, numberedCards(2));
  await rename(laptop, 'Locks');
  await unwrapValue(
    createBackupService(phone).restore((await unwrapValue(createBackupService(laptop).exportBackup())).text),
  );
  expect(await shownNames(phone)).toEqual(['Locks']);
});

test('importing the same file on another device before syncing leaves a typed name alone', async () => {
  const [laptop, phone] = twoDevices();
  await importCards(laptop, numberedCards(2));
  await rename(laptop, 'Locks');
  phone.advanceTime({ days: 1 });
  await importCards(phone, numberedCards(2));
  await sync(laptop, phone);
  expect([await shownNames(phone), await storedNames(phone)]).toEqual([['Locks'], ['Locks']]);
});

test('two devices that rename a deck before syncing show the later name, and keep both until the next rename', async () => {
  const [laptop, phone] = twoDevices();
  await importCards(laptop, numberedCards(2));
  await rename(laptop, 'Ops');
  await sync(laptop, phone);
  phone.advanceTime({ days: 1 });
  await rename(phone, 'Leases');
  await rename(laptop, 'Locks');
  await sync(laptop, phone);
  for (const device of [laptop, phone]) {
    expect([await shownNames(device), await storedNames(device)]).toEqual([['Leases'], ['Locks', 'Leases']]);
  }
  await rename(laptop, 'Locks and leases');
  await sync(laptop, phone);
  expect(await storedNames(phone)).toEqual(['Locks and leases']);
});

test('a deck that is renamed to another deck’s name shows its file, and an update doesn’t store that', async () => {
  const device = fakeServices();
  await importCards(device, numberedCards(1), 'mine', 'birds.txt');
  await importCards(device, numberedCards(2).slice(1), 'mine', 'trees.txt');
  await rename(device, 'Birds');
  expect(await shownNames(device)).toEqual(['Birds (trees.txt)', 'Birds (birds.txt)']);
  const update = await importCards(device, numberedCards(3).slice(1), 'mine', 'trees.txt');
  expect(update).toMatchObject({ deckName: 'Birds', continuedName: 'Birds' });
  expect(await storedNames(device)).toEqual(['Birds']);
});

import { expect, test } from 'vitest';
import { PASTED_IMPORT_NAME } from '#study/progress/decks/imports.ts';
import { buildRemovalChange, buildRenameChange } from '#view/screens/cards/import-changes.ts';
import { toNamedImportDecks } from '#view/screens/cards/named-decks.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { importCards, numberedCards } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const readList = (device: FakeServices) => unwrapValue(readCardList(device));
const readDisplayedNames = async (device: FakeServices) =>
  toNamedImportDecks(await readList(device)).map(({ name }) => name);
/** Returns every name stored for the first import in the list. There's more than one after conflicting renames. */
const readStoredNames = async (device: FakeServices) =>
  (await readList(device)).imports[0]!.names.map(({ name }) => name);
/** Renames the first import in the list. */
const renameDeck = async (device: FakeServices, name: string) =>
  appendTestEvents(device, ...buildRenameChange((await readList(device)).imports[0]!, name).events(name));

function createTwoDevices(): readonly [FakeServices, FakeServices] {
  let tokenCount = 0;
  return [fakeServices(), { ...fakeServices(), progress: createMemoryStore(() => `phone${++tokenCount}`) }];
}

async function syncDevices(deviceA: FakeServices, deviceB: FakeServices): Promise<void> {
  await unwrapValue(deviceA.progress.merge(await unwrapValue(deviceB.progress.events())));
  await unwrapValue(deviceB.progress.merge(await unwrapValue(deviceA.progress.events())));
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
    // Each import has one card of its own. The final '' says that it isn't a newer version of another import.
    await importCards(device, numberedCards(index + 1).slice(index), 'mine', file, '');
  }
  expect((await readDisplayedNames(device)).toReversed()).toEqual([
    'Cards',
    'Cards (2)',
    'Cards (3)',
    'Pasted rows',
    'Pasted rows (2)',
  ]);
});

test('a renamed deck is still matched to its file, and keeps its name if the file is renamed', async () => {
  const device = fakeServices();
  const firstImport = await importCards(device, numberedCards(1));
  await renameDeck(device, 'Locks');
  expect(await importCards(device, numberedCards(9))).toMatchObject({ continuedName: 'Locks', added: 8 });
  await importCards(device, numberedCards(10), 'mine', 'export.csv', firstImport.import.id);
  expect(await readDisplayedNames(device)).toEqual(['Locks']);
});

test('a removed deck gets its name back when its file is imported again', async () => {
  const device = fakeServices();
  await importCards(device, numberedCards(2));
  await renameDeck(device, 'Locks');
  const list = await readList(device);
  await appendTestEvents(device, ...buildRemovalChange(list.imports[0]!, list).events('gone'));
  await importCards(device, numberedCards(2));
  expect(await readDisplayedNames(device)).toEqual(['Locks']);
});

test('a backup restores the name', async () => {
  const [laptop, phone] = createTwoDevices();
  await importCards(laptop, numberedCards(2));
  await renameDeck(laptop, 'Locks');
  await unwrapValue(
    createBackupService(phone).restore((await unwrapValue(createBackupService(laptop).exportBackup())).text),
  );
  expect(await readDisplayedNames(phone)).toEqual(['Locks']);
});

test('importing the same file on another device before syncing doesn’t overwrite a custom name', async () => {
  const [laptop, phone] = createTwoDevices();
  await importCards(laptop, numberedCards(2));
  await renameDeck(laptop, 'Locks');
  phone.advanceTime({ days: 1 });
  await importCards(phone, numberedCards(2));
  await syncDevices(laptop, phone);
  expect([await readDisplayedNames(phone), await readStoredNames(phone)]).toEqual([['Locks'], ['Locks']]);
});

test('two devices that rename a deck before syncing show the later name, and keep both until the next rename', async () => {
  const [laptop, phone] = createTwoDevices();
  await importCards(laptop, numberedCards(2));
  await renameDeck(laptop, 'Ops');
  await syncDevices(laptop, phone);
  phone.advanceTime({ days: 1 });
  await renameDeck(phone, 'Leases');
  await renameDeck(laptop, 'Locks');
  await syncDevices(laptop, phone);
  for (const device of [laptop, phone]) {
    expect([await readDisplayedNames(device), await readStoredNames(device)]).toEqual([
      ['Leases'],
      ['Locks', 'Leases'],
    ]);
  }
  await renameDeck(laptop, 'Locks and leases');
  await syncDevices(laptop, phone);
  expect(await readStoredNames(phone)).toEqual(['Locks and leases']);
});

test('decks that end up with the same name show their file names, and an update doesn’t store that suffix', async () => {
  const device = fakeServices();
  await importCards(device, numberedCards(1), 'mine', 'birds.txt');
  await importCards(device, numberedCards(2).slice(1), 'mine', 'trees.txt');
  await renameDeck(device, 'Birds');
  expect(await readDisplayedNames(device)).toEqual(['Birds (trees.txt)', 'Birds (birds.txt)']);
  const update = await importCards(device, numberedCards(3).slice(1), 'mine', 'trees.txt');
  expect(update).toMatchObject({ deckName: 'Birds', continuedName: 'Birds' });
  expect(await readStoredNames(device)).toEqual(['Birds']);
});

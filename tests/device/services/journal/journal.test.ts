import { expect, test } from 'vitest';
import { createJournal } from '#device/services/journal/journal.ts';
import { fakeStorage } from '#tests/support/fake-storage.ts';
import { createTokenCounter } from '#tests/support/stores.ts';

const time = { at: Date.UTC(2026, 10, 22), offset: 60 };
const buildKeptEvents = (concept: string) => [{ kind: 'conceptKept', concept }] as const;
const newToken = createTokenCounter();

/** Creates a fake browser whose tabs share one storage. After `setFull(true)`, writes fail until `setFull(false)`. */
function createFakeBrowser() {
  const storage = fakeStorage();
  let isFull = false;
  const getLimitedStorage = () => ({
    ...storage,
    length: storage.length,
    setItem: (key: string, value: string) => {
      if (isFull) throw new DOMException('no room', 'QuotaExceededError');
      storage.setItem(key, value);
    },
  });
  return {
    storage,
    openTab: () => createJournal({ name: 'quorum.journal', storage: getLimitedStorage, newToken }),
    setFull: (shouldBeFull: boolean) => void (isFull = shouldBeFull),
  };
}

test('every tab can read a new entry at once, and sees all entries in the order they were added', () => {
  const { openTab } = createFakeBrowser();
  const firstTab = openTab();
  const secondTab = openTab();
  firstTab.add(buildKeptEvents('lease'), time);
  // The clock was set back in between.
  secondTab.add(buildKeptEvents('quorum'), { ...time, at: 5 });
  firstTab.add(buildKeptEvents('fencing'), time);
  const concepts = openTab()
    .entries()
    .map(({ events }) => events[0]);
  expect(concepts).toEqual(['lease', 'quorum', 'fencing'].flatMap(buildKeptEvents));
  expect(secondTab.entries()).toEqual(firstTab.entries());
});

test('any tab can remove an entry', () => {
  const { openTab } = createFakeBrowser();
  const entry = openTab().add(buildKeptEvents('lease'), time);
  openTab().remove(entry);
  expect(openTab().entries()).toEqual([]);
});

test('if storage is full, an entry is kept in memory and saved once there is space', () => {
  const { openTab, setFull } = createFakeBrowser();
  const journal = openTab();
  setFull(true);
  const entry = journal.add(buildKeptEvents('lease'), time);
  expect([journal.entries(), openTab().entries(), journal.survivesReload()]).toEqual([[entry], [], false]);
  setFull(false);
  expect(journal.survivesReload()).toBe(true);
  expect(openTab().entries()).toMatchObject([entry]);
  expect(journal.entries()).toHaveLength(1);
});

test('if the browser denies storage, the journal works in memory', () => {
  const denyStorage = () => {
    throw new DOMException('denied', 'SecurityError');
  };
  const journal = createJournal({ name: 'quorum.journal', storage: denyStorage, newToken });
  const entry = journal.add(buildKeptEvents('lease'), time);
  expect([journal.entries(), journal.survivesReload()]).toEqual([[entry], false]);
  journal.remove(entry);
  expect([journal.entries(), journal.survivesReload()]).toEqual([[], true]);
});

test('entries that this version cannot read stay until everything is deleted', () => {
  const { storage, openTab } = createFakeBrowser();
  storage.setItem('quorum.journal.later', JSON.stringify({ format: 2, token: 'later', done: [] }));
  storage.setItem('quorum.journal.broken', '{"format":1,');
  storage.setItem('quorum.journal.empty', 'null');
  storage.setItem('another.app', 'its own');
  const journal = openTab();
  const entry = journal.add(buildKeptEvents('lease'), time);
  expect(journal.entries()).toMatchObject([entry]);
  journal.remove(entry);
  // The three unreadable entries and the other app's value remain.
  expect(storage.length).toBe(4);
  journal.clear();
  expect([storage.length, storage.getItem('another.app')]).toEqual([1, 'its own']);
});

test('an entry in format version 1 can still be read', () => {
  const { storage, openTab } = createFakeBrowser();
  storage.setItem(
    'quorum.journal.abc',
    '{"format":1,"token":"abc","place":3,"at":1795305600000,"offset":60,"events":[{"kind":"recallAnswered","card":"ferry","major":1,"grade":"good","elapsedMs":900}]}',
  );
  expect(openTab().entries()).toMatchObject([{ token: 'abc', events: [{ kind: 'recallAnswered', card: 'ferry' }] }]);
});

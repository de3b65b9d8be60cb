import { beforeEach, expect, test, vi } from 'vitest';
import { openStoredRecords } from '#device/services/browser/web-storage.ts';
import { createJournal } from '#device/services/journal/journal.ts';
import { createTokenCounter } from '#tests/support/stores.ts';

const time = { at: Date.UTC(2026, 10, 22), offset: 60 };
const buildKeptEvents = (concept: string) => [{ kind: 'conceptKept', concept }] as const;
const newToken = createTokenCounter();

const openTab = () => createJournal(openStoredRecords('journal'), newToken);

beforeEach(() => localStorage.clear());

test('every tab can read a new entry at once, and sees all entries in the order they were added', () => {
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
  const entry = openTab().add(buildKeptEvents('lease'), time);
  openTab().remove(entry);
  expect(openTab().entries()).toEqual([]);
});

test.each([
  ['full', { setItem: () => expect.unreachable('There is no room.'), getItem: () => null }],
  ['blocked', undefined],
])('while storage is %s, entries stay in memory, and they’re stored once that’s possible', (_, brokenStorage) => {
  const journal = openTab();
  vi.stubGlobal('localStorage', brokenStorage);
  const entry = journal.add(buildKeptEvents('lease'), time);
  journal.remove(journal.add(buildKeptEvents('quorum'), time));
  expect([journal.entries(), journal.survivesReload()]).toMatchObject([[entry], false]);
  vi.unstubAllGlobals();
  expect(journal.survivesReload()).toBe(true);
  expect(Object.keys(localStorage)).toEqual([`quorum.journal.${entry.token}`]);
  expect(journal.entries()).toMatchObject([entry]);
});

test('entries that this version cannot read are skipped, but stay in storage', () => {
  localStorage.setItem('quorum.journal.later', JSON.stringify({ format: 2, token: 'later', done: [] }));
  localStorage.setItem('quorum.journal.broken', '{"format":1,');
  localStorage.setItem('quorum.journal.empty', 'null');
  const journal = openTab();
  const entry = journal.add(buildKeptEvents('lease'), time);
  expect(journal.entries()).toMatchObject([entry]);
  journal.remove(entry);
  expect(localStorage).toHaveLength(3);
});

test('an entry in format version 1 can still be read', () => {
  localStorage.setItem(
    'quorum.journal.abc',
    '{"format":1,"token":"abc","place":3,"at":1795305600000,"offset":60,"events":[{"kind":"recallAnswered","card":"ferry","major":1,"grade":"good","elapsedMs":900}]}',
  );
  expect(openTab().entries()).toMatchObject([{ token: 'abc', events: [{ kind: 'recallAnswered', card: 'ferry' }] }]);
});

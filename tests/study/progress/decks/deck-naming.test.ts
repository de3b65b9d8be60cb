import { expect, test } from 'vitest';
import { resolveDeckName, suggestDeckName } from '#study/progress/decks/deck-naming.ts';

const unnamed = (file: string) => ({ id: file, label: `${file}, 2026-03-01 09:30`, names: [] });

test.each([
  ['on_call.txt', 'On call'],
  ['k8s-cheat-sheet.md', 'K8s cheat sheet'],
  ['notes-2026-03-01.csv', 'Notes 2026-03-01'],
  ['On-call cards.apkg', 'On-call cards'],
  ['Release 1.2', 'Release 1.2'],
  ['日本語.colpkg', '日本語'],
  ['.csv', '.csv'],
  ['Pasted rows', 'Pasted rows'],
])('the import of %s is called %s', (file, name) => {
  expect(resolveDeckName(unnamed(file), [])).toBe(name);
});

test('imports from earlier releases that would share a name show their file and time', () => {
  const all = ['team.csv', 'team.md'].map(unnamed);
  expect(all.map((each) => resolveDeckName(each, all))).toEqual(all.map(({ label }) => label));
});

test('decks with the same name, file and time are numbered', () => {
  const all = ['b', 'a'].map((id) => ({ ...unnamed('team.csv'), id }));
  expect(all.map((each) => resolveDeckName(each, all))).toEqual([
    'team.csv, 2026-03-01 09:30 (2)',
    'team.csv, 2026-03-01 09:30',
  ]);
});

test('a declared name is numbered if it is taken, and shortened if it is too long to save', () => {
  expect(suggestDeckName(unnamed('deck.apkg'), [unnamed('birds.txt')], ' Birds ')).toBe('Birds (2)');
  expect(suggestDeckName(unnamed('deck.apkg'), [], 'Birds '.repeat(20))).toMatch(/^(Birds ){10}Birds…$/);
});

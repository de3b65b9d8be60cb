import { expect, test } from 'vitest';
import { resolveDeckName, suggestDeckName } from '#study/progress/decks/deck-naming.ts';

const unnamedImport = (file: string) => ({ id: file, label: `${file}, 2026-03-01 09:30`, names: [] });

test.each([
  ['on_call.txt', 'On call'],
  ['k8s-cheat-sheet.md', 'K8s cheat sheet'],
  ['notes-2026-03-01.csv', 'Notes 2026-03-01'],
  ['On-call cards.apkg', 'On-call cards'],
  ['Release 1.2', 'Release 1.2'],
  ['日本語.colpkg', '日本語'],
  ['.csv', '.csv'],
  ['Pasted rows', 'Pasted rows'],
])('the deck imported from %s is named %s', (file, name) => {
  expect(resolveDeckName(unnamedImport(file), [])).toBe(name);
});

test('imports from earlier releases that would share a name show their file and time', () => {
  const imports = ['team.csv', 'team.md'].map(unnamedImport);
  expect(imports.map((deck) => resolveDeckName(deck, imports))).toEqual(imports.map(({ label }) => label));
});

test('decks with the same name, file and time are numbered', () => {
  const imports = ['b', 'a'].map((id) => ({ ...unnamedImport('team.csv'), id }));
  expect(imports.map((deck) => resolveDeckName(deck, imports))).toEqual([
    'team.csv, 2026-03-01 09:30 (2)',
    'team.csv, 2026-03-01 09:30',
  ]);
});

test('a declared name is numbered if it’s taken, and shortened if it’s too long to save', () => {
  expect(suggestDeckName(unnamedImport('deck.apkg'), [unnamedImport('birds.txt')], ' Birds ')).toBe('Birds (2)');
  expect(suggestDeckName(unnamedImport('deck.apkg'), [], 'Birds '.repeat(20))).toMatch(/^(Birds ){10}Birds…$/);
});

import { expect, test } from 'vitest';
import { dialPositionsToOptions } from '#content/actions/dial.ts';
import { applyPictureChange } from '#content/figures/picture-changes.ts';
import type { StructuredPicture, PictureChange } from '#content/figures/picture.ts';

const table: StructuredPicture = {
  kind: 'table',
  meaning: 'Before',
  caption: 'Open',
  columns: [
    { id: 'a', label: 'A', hasCrown: true },
    { id: 'b', label: 'B' },
  ],
  rows: [{ id: 'term', label: 'term', cells: [{ label: '1', tone: 'bad' }] }],
};

const applyChange = (change: Omit<PictureChange, 'meaning'>, picture: StructuredPicture = table) =>
  applyPictureChange(picture, { meaning: 'After', ...change });

test('a change only affects the parts it names, and doesn’t mutate the original picture', () => {
  const original = structuredClone(table);
  expect(applyChange({ set: { 'b.state': 'down' } })).toEqual({
    ...table,
    meaning: 'After',
    columns: [table.columns[0], { id: 'b', label: 'B', state: 'down' }],
  });
  expect(table).toEqual(original);
});

test.each([
  [{ a: { label: 'S1', hasCrown: null } }, 'columns.0', { id: 'a', label: 'S1' }],
  [{ term: 'ballot' }, 'rows.0.label', 'ballot'],
  [{ 'term.a': '3' }, 'rows.0.cells', ['3']],
  [{ 'term.1': { tone: 'good' } }, 'rows.0.cells', [{ label: '1', tone: 'good' }]],
  [{ 'term.b': { tone: 'faint' } }, 'rows.0.cells.1', { label: '', tone: 'faint' }],
  [{ 'term.cells': ['4', '5'] }, 'rows.0.cells', ['4', '5']],
])('setting %j changes %s', (set, path, value) => {
  expect(applyChange({ set })).toHaveProperty(path, value);
});

test('a part can be added and set in one change, and the caption stays until it is replaced', () => {
  const change = {
    add: { rows: [{ id: 'vote', label: 'vote', cells: [] }] },
    set: { 'vote.b': 'A' },
    without: ['term'],
  };
  expect(applyChange(change)).toMatchObject({ caption: 'Open', rows: [{ id: 'vote', cells: ['', 'A'] }] });
  expect(applyChange({ caption: '' })).toHaveProperty('caption', '');
});

test('a wire is named after the nodes it connects, and is removed with either of them', () => {
  const nodes = ['a', 'b', 'c'].map((id) => ({ id, label: id }));
  const wires = ['b', 'c'].map((to) => ({ from: 'a', to }));
  const network: StructuredPicture = { kind: 'network', meaning: '', places: ['a', 'b c'], nodes, wires };
  expect(applyChange({ set: { 'a-b.state': 'cut' }, without: ['c'] }, network)).toMatchObject({
    places: ['a', 'b c'],
    wires: [{ to: 'b', state: 'cut' }],
  });
});

test('a dial position sets the key that the dial varies, and a wrong position says whether it’s too low or too high', () => {
  const positions = [1, 2, 3].map((value) => ({
    id: `at-${value}`,
    label: `${value}`,
    value: `${value}`,
    isRight: value === 2,
  }));
  const dial = { kind: 'dial', prompt: '?', name: 'Term', varies: 'term.a', tooLow: 'Low', tooHigh: 'High' } as const;
  const [tooLowOption, , tooHighOption] = dialPositionsToOptions({ ...dial, positions });
  expect([tooLowOption?.why, tooHighOption?.why]).toEqual(['Low', 'High']);
  expect(applyPictureChange(table, tooHighOption?.picture)).toMatchObject({
    meaning: 'Term: 3.',
    rows: [{ cells: ['3'] }],
  });
});

import { expect, test } from 'vitest';
import { comparePictures } from '#authoring/pictures/difference.ts';
import { applyPictureChange } from '#content/figures/picture-changes.ts';
import type { StructuredPicture, PictureOf } from '#content/figures/picture.ts';

const meaning = 'Before.';
const servers = ['A', 'B'].map((label) => ({ id: label.toLowerCase(), label }));
const rows = [{ id: 'x', label: 'X', cells: ['1', '2'] }];
const zones = [{ id: 'west', label: 'west', nodes: ['a'] }];
const pictures = {
  table: { kind: 'table', meaning, columns: servers, rows },
  logs: { kind: 'logs', meaning, rows },
  network: { kind: 'network', meaning, nodes: servers, wires: [{ from: 'a', to: 'b' }], zones },
  bars: { kind: 'bars', meaning, unit: 'ms', bars: [{ id: 'x', label: 'X', value: 0 }] },
} satisfies Record<string, StructuredPicture>;

// Each row is the picture's kind, the change, the part that differs, and its description before and after.
test.each([
  ['table', { 'x.b': '3' }, 'x.b', 'X, B: 2', 'X, B: 3'],
  ['logs', { 'x.3': '4' }, 'x.3', 'X: 1, 2', 'X: 1, 2, 4'],
  ['network', { 'b.state': 'down' }, 'b', 'B: up', 'B: down'],
  ['network', { 'a-b.state': 'cut' }, 'a-b', 'A to B: connected', 'A to B: cut'],
  ['network', { 'west.nodes': ['a', 'b'] }, 'b', 'west: A', 'west: A, B'],
  ['network', { 'b.tone': 'bad' }, 'b', 'Before.', 'After.'],
  ['bars', { 'x.value': 5 }, 'x', 'X: 0 ms', 'X: 5 ms'],
] as const)('in a %s picture, the change %j is detected and described', (kind, set, part, fact, instead) => {
  const changedPicture = applyPictureChange(pictures[kind], { meaning: 'After.', set }) as StructuredPicture;
  expect(comparePictures(pictures[kind], changedPicture).difference).toEqual({ parts: [part], fact, instead });
});

const buildSequence = (...labels: string[]): StructuredPicture => ({
  kind: 'sequence',
  meaning: labels.join(', '),
  lanes: servers,
  events: labels.map((label) => ({ at: 'a', label })),
});

test('an inserted event without an ID is outlined, but the events after it aren’t', () => {
  const { picture, difference } = comparePictures(
    buildSequence('read', 'read'),
    buildSequence('write', 'read', 'read'),
  );
  const { events } = picture as PictureOf<'sequence'>;
  expect(events.map(({ id = '' }) => difference.parts.includes(id))).toEqual([true, false, false]);
});

import { expect, test } from 'vitest';
import { mapLayout } from '#screens/you/map-layout.ts';

const named = (count: number) =>
  Array.from({ length: count }, (_, index) => ({ id: `c${index}`, name: `Name ${index}` }));

test.each([1, 2, 3, 4, 10, 25])('without a map, %i concepts stand apart from each other, on one wire', (count) => {
  const { places, wires } = mapLayout(named(count), undefined);
  const points = [...places.values()].map(({ at }) => at);
  expect(new Set(points.map(String)).size).toBe(count);
  expect(points.flat().every((share) => share >= 0 && share <= 100)).toBe(true);
  expect(wires).toHaveLength(count - 1);
});

test('a map gives the places, the short names and the wires', () => {
  const places = [
    { concept: 'c0', at: [5, 10] as [number, number], label: 'Short' },
    { concept: 'c1', at: [70, 90] as [number, number] },
  ];
  const layout = mapLayout(named(2), { places, links: [['c1', 'c0']] });
  expect([...layout.places.values()]).toEqual([
    { at: [5, 10], label: 'Short' },
    { at: [70, 90], label: 'Name 1' },
  ]);
  expect(layout.wires).toEqual([['c1', 'c0']]);
});

const place = (concept: string, ...at: [number, number]) => ({ concept, at });

test.each([
  ['leaves a concept out', [place('c0', 0, 0), place('c1', 100, 0), place('c2', 0, 100)]],
  ['covers a name', [place('c0', 0, 0), place('c1', 100, 0), place('c2', 50, 100), place('c3', 45, 55)]],
])('a map that %s is laid out in rows, and keeps its short names', (_, places) => {
  expect(mapLayout(named(4), { places, links: [] })).toEqual(mapLayout(named(4), undefined));
  const labelled = places.map((each) => ({ ...each, label: 'Short' }));
  expect(mapLayout(named(4), { places: labelled, links: [] }).places.get('c0')?.label).toBe('Short');
});

test('a link to a concept that is not on the map is left out', () => {
  expect(mapLayout(named(1), { places: [place('c0', 50, 50)], links: [['c0', 'lost']] }).wires).toEqual([]);
});

test.each([
  ['Raft', 0],
  ['Eventual consistency', 1],
  ['Backpressure and Load Shedding', 2],
  ['Linearizability', 1],
])('the rows make room for the name “%s”', (name, extraLines) => {
  expect(mapLayout([...named(4), { id: 'long', name }], undefined).extraLines).toBe(extraLines);
});

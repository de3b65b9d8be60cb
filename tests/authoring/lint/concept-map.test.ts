import { expect, test } from 'vitest';
import { keyConceptsInOrder } from '#authoring/key-concepts.ts';
import { courseOf, issuesAfter, paths, soundFixture, type Fixture } from '../fixture.ts';

const withMap = (concepts: readonly string[], links: [string, string][] = []) =>
  issuesAfter(({ track }) => {
    track.conceptMap = { places: concepts.map((concept) => ({ concept, at: [50, 50] })), links };
  });

test('a map that places each key concept once is accepted', () => {
  expect(withMap(['crossing'])).toEqual([]);
});

test('a map is refused if it leaves out a key concept, or names another concept', () => {
  expect(withMap(['bridge'], [['crossing', 'tunnel']]).toSorted()).toEqual([
    `${paths.track}: conceptMap.links[0]: tunnel is not a key concept`,
    `${paths.track}: conceptMap.places: add { "concept": "crossing", "at": [x, y] }, with x and y from 0 to 100; until then, the map is laid out in rows`,
    `${paths.track}: conceptMap.places[0].concept: bridge is not a key concept`,
  ]);
});

function addTide(fixture: Fixture, at?: [number, number]): void {
  fixture.concepts.unshift({ ...fixture.concepts.find(({ isKey }) => isKey)!, id: 'tide', name: 'Tide' });
  const places = [{ concept: 'crossing', at: [50, 50] as [number, number] }, ...(at ? [{ concept: 'tide', at }] : [])];
  fixture.track.conceptMap = { places, links: [] };
}

test('two concepts that would cover each other are named', () => {
  const mapIssues = (at: [number, number]) =>
    issuesAfter((fixture) => addTide(fixture, at)).filter((line) => line.includes('conceptMap'));
  expect(mapIssues([45, 55])).toEqual([expect.stringContaining('places[1].at: tide and crossing overlap')]);
  expect(mapIssues([100, 50])).toEqual([]);
});

test('a key concept without a place comes after those on the map', () => {
  const fixture = soundFixture();
  addTide(fixture);
  expect(keyConceptsInOrder(courseOf(fixture)).map(({ id }) => id)).toEqual(['crossing', 'tide']);
});

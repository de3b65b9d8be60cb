import { expect, test } from 'vitest';
import { listKeyConceptsInOrder } from '#authoring/key-concepts.ts';
import { parseFixture, lintFixtureAfter, fixturePaths, validFixture } from '../fixture.ts';

const mapOf = (...ids: string[]) => ({
  places: ids.map((concept) => ({ concept, at: [50, 50], label: 'A' })),
  links: [],
});

test.each([
  [{}, ['tide', 'crossing']],
  [{ conceptOrder: ['crossing', 'tide'] }, ['crossing', 'tide']],
  [{ conceptOrder: ['crossing'] }, ['crossing', 'tide']],
  [{ conceptMap: mapOf('crossing', 'tide') }, ['crossing', 'tide']],
  [{ conceptMap: mapOf('crossing'), conceptOrder: ['tide'] }, ['tide', 'crossing']],
])('a track with %j orders its key concepts as %j', (keys, order) => {
  const fixture = validFixture();
  fixture.concepts.unshift({ ...fixture.concepts.find(({ isKey }) => isKey)!, id: 'tide', name: 'Tide' });
  Object.assign(fixture.track, keys);
  expect(listKeyConceptsInOrder(parseFixture(fixture)).map(({ id }) => id)).toEqual(order);
});

test('the map of an earlier release raises no issue', () => {
  expect(lintFixtureAfter(({ track }) => void Object.assign(track, { conceptMap: mapOf('crossing') }))).toEqual([]);
});

test('an order may only name key concepts', () => {
  expect(lintFixtureAfter(({ track }) => void (track.conceptOrder = ['crossing', 'bridge']))).toEqual([
    `${fixturePaths.track}: conceptOrder[1]: bridge is not a key concept`,
  ]);
});

import { expect, test } from 'vitest';
import { listKeyConceptsInOrder } from '#authoring/key-concepts.ts';
import { parseFixture, lintFixtureAfter, fixturePaths, validFixture } from '../fixture.ts';

const buildConceptMap = (...ids: string[]) => ({
  places: ids.map((concept) => ({ concept, at: [50, 50], label: 'A' })),
  links: [],
});

test.each([
  [{}, ['tide', 'crossing']],
  [{ conceptOrder: ['crossing', 'tide'] }, ['crossing', 'tide']],
  [{ conceptOrder: ['crossing'] }, ['crossing', 'tide']],
  [{ conceptMap: buildConceptMap('crossing', 'tide') }, ['crossing', 'tide']],
  [{ conceptMap: buildConceptMap('crossing'), conceptOrder: ['tide'] }, ['tide', 'crossing']],
])('a track with %j orders its key concepts as %j', (trackFields, expectedOrder) => {
  const fixture = validFixture();
  fixture.concepts.unshift({ ...fixture.concepts.find(({ isKey }) => isKey)!, id: 'tide', name: 'Tide' });
  Object.assign(fixture.track, trackFields);
  expect(listKeyConceptsInOrder(parseFixture(fixture)).map(({ id }) => id)).toEqual(expectedOrder);
});

test('a legacy concept map raises no issues', () => {
  expect(
    lintFixtureAfter(({ track }) => void Object.assign(track, { conceptMap: buildConceptMap('crossing') })),
  ).toEqual([]);
});

test('the concept order may only list key concepts', () => {
  expect(lintFixtureAfter(({ track }) => void (track.conceptOrder = ['crossing', 'bridge']))).toEqual([
    `${fixturePaths.track}: conceptOrder[1]: bridge is not a key concept`,
  ]);
});

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { families } from '#study/drills/catalog.ts';
import { sampleDrill } from '#tests/study/drills/sample-drill.ts';
import { compareVectors } from '#study/drills/families/compare-vectors.ts';
import { pointsFromChance, rightTexts } from './guessers.ts';

test('every family has a test that solves its drills independently', () => {
  const tests = readdirSync(join(import.meta.dirname, 'families')).filter((file) => file.endsWith('.test.ts'));
  expect(tests.toSorted()).toEqual(families.map(({ id }) => `${id}.test.ts`).toSorted());
});

test('the same seed gives the same drill again', () => {
  for (const family of families) expect(sampleDrill(family, 3, 7)).toEqual(sampleDrill(family, 3, 7));
});

test('the guessers notice drills whose shortest option is always right', () => {
  const drills = Array.from({ length: 60 }, (_, seed) => sampleDrill(compareVectors, 1, seed));
  const points = pointsFromChance(drills.filter((drill) => rightTexts(drill).includes('Both versions')));
  expect(points['shortest']).toBeCloseTo(200 / 3);
  expect(points['longest']).toBeCloseTo(-100 / 3);
});

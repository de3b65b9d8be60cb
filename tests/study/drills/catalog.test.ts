import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { drillFamilies } from '#study/drills/catalog.ts';
import { sampleDrill } from './sample-drill.ts';
import { compareVectors } from '#study/drills/families/compare-vectors.ts';
import { scoreGuessers, getCorrectAnswerTexts } from './guessers.ts';

test('every family has a test that solves its drills independently', () => {
  const testFiles = readdirSync(join(import.meta.dirname, 'families')).filter((file) => file.endsWith('.test.ts'));
  expect(testFiles.toSorted()).toEqual(drillFamilies.map(({ id }) => `${id}.test.ts`).toSorted());
});

test('the same seed gives the same drill again', () => {
  for (const family of drillFamilies) expect(sampleDrill(family, 3, 7)).toEqual(sampleDrill(family, 3, 7));
});

test('the guessers detect drills whose shortest option is always correct', () => {
  const drills = Array.from({ length: 60 }, (_, seed) => sampleDrill(compareVectors, 1, seed));
  const points = scoreGuessers(drills.filter((drill) => getCorrectAnswerTexts(drill).includes('Both versions')));
  // With three options, chance scores 100/3. Always being correct is 200/3 points above that, and never being correct
  // is 100/3 below.
  expect(points['shortest']).toBeCloseTo(200 / 3);
  expect(points['longest']).toBeCloseTo(-100 / 3);
});

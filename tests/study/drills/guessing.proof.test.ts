import { expect, test } from 'vitest';
import { drillFamilies } from '#study/drills/catalog.ts';
import { drillLevels } from '#study/assessment/drill-metadata.ts';
import { chooseSweepSize, sampleUntilRelease } from '#tests/support/sweep.ts';
import { scoreGuessers } from './guessers.ts';
import { sampleDrill } from './sample-drill.ts';

/** With fewer than 1,500 drills, chance alone would often shift a guesser's score by five points. */
const SEED_COUNT = Math.max(1500, Number(process.env['DRILL_SEEDS'] ?? chooseSweepSize(1500, 10_000)));

const cases = drillFamilies.flatMap((family) => drillLevels.map((level) => [family.id, level, family] as const));

test.each(sampleUntilRelease(cases, 6))(
  '%s, level %i: guessing by length, position, tone or size scores within five points of chance',
  (_familyId, level, family) => {
    const drills = Array.from({ length: SEED_COUNT }, (_, seed) => sampleDrill(family, level, seed));
    expect(Object.entries(scoreGuessers(drills)).filter(([, points]) => Math.abs(points) > 5)).toEqual([]);
  },
);

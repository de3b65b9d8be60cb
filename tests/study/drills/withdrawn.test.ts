/**
 * New drills never treat an in-memory idempotency key as safe, but stored IDs still produce their original questions.
 */
import { describe, expect, test } from 'vitest';
import { buildDrillMetadata, drillLevels, parseDrillId } from '#study/assessment/drill-metadata.ts';
import { drillFamilies } from '#study/drills/catalog.ts';
import { buildDrillFromMetadata, buildDrill } from '#study/drills/build-drill.ts';
import { validDrillFamily } from '#tests/authoring/fixture.ts';
import { getCorrectAnswerTexts } from './guessers.ts';
import { approvesKeyInMemory } from './key-in-memory.ts';

const seeds = Array.from({ length: 150 }, (_, seed) => seed);

describe.each(['fix-the-retry', 'break-the-retry'])('%s', (id) => {
  const family = { ...validDrillFamily(), id };
  const metadataList = drillLevels.flatMap((level) => seeds.map((seed) => buildDrillMetadata(family, level, seed)));
  const freshDrills = metadataList.map((metadata) => buildDrillFromMetadata(metadata, { isFresh: true }));

  test('a new drill skips exactly the seeds that treat an in-memory key as safe', () => {
    const withdrawnMetadata = metadataList.filter((metadata) => approvesKeyInMemory(buildDrillFromMetadata(metadata)));
    expect(withdrawnMetadata).not.toEqual([]);
    expect(metadataList.filter((metadata, index) => freshDrills[index]?.id !== metadata.id)).toEqual(withdrawnMetadata);
    expect(freshDrills.filter(approvesKeyInMemory)).toEqual([]);
  });

  test('a new drill’s ID gives the same question again', () => {
    for (const drill of freshDrills) {
      expect(buildDrillFromMetadata({ ...metadataList[0]!, id: drill.id })).toEqual(drill);
    }
  });

  test('a stored ID is never skipped', () => {
    for (const metadata of metadataList) {
      const parsedId = parseDrillId(metadata.id, drillFamilies)!;
      expect(buildDrillFromMetadata(metadata)).toEqual(
        buildDrill(parsedId.family, parsedId.level, parsedId.seed, metadata),
      );
    }
  });

  test('the "already safe" option is still correct in about a third of the drills', () => {
    const safeDrills = freshDrills.filter((drill) => getCorrectAnswerTexts(drill).join().startsWith('Neither '));
    expect(Math.abs(safeDrills.length / freshDrills.length - 1 / 3)).toBeLessThan(0.08);
  });
});

/** Fresh drills never approve of an idempotency key in memory, while stored ids keep asking what they asked. */
import { describe, expect, test } from 'vitest';
import { buildDrillMetadata, drillLevels, parseDrillId } from '#study/assessment/drill-metadata.ts';
import { drillFamilies } from '#study/drills/catalog.ts';
import { buildDrillFromHead, buildDrill } from '#study/drills/build-drill.ts';
import { validDrillFamily } from '#tests/authoring/fixture.ts';
import { getCorrectAnswerTexts } from './guessers.ts';
import { approvesKeyInMemory } from './key-in-memory.ts';

const seeds = Array.from({ length: 150 }, (_, seed) => seed);

describe.each(['fix-the-retry', 'break-the-retry'])('%s', (id) => {
  const family = { ...validDrillFamily(), id };
  const heads = drillLevels.flatMap((level) => seeds.map((seed) => buildDrillMetadata(family, level, seed)));
  const fresh = heads.map((head) => buildDrillFromHead(head, { isFresh: true }));

  test('a fresh drill skips exactly the seeds that approve of a key in memory', () => {
    const withdrawn = heads.filter((head) => approvesKeyInMemory(buildDrillFromHead(head)));
    expect(withdrawn).not.toEqual([]);
    expect(heads.filter((head, at) => fresh[at]?.id !== head.id)).toEqual(withdrawn);
    expect(fresh.filter(approvesKeyInMemory)).toEqual([]);
  });

  test('the id of a fresh drill gives the same question again', () => {
    for (const drill of fresh) expect(buildDrillFromHead({ ...heads[0]!, id: drill.id })).toEqual(drill);
  });

  test('a stored id never skips', () => {
    for (const head of heads) {
      const stored = parseDrillId(head.id, drillFamilies)!;
      expect(buildDrillFromHead(head)).toEqual(buildDrill(stored.family, stored.level, stored.seed, head));
    }
  });

  test('the good news is still right in about a third of the drills', () => {
    const safe = fresh.filter((drill) => /^(None|Neither) /.test(getCorrectAnswerTexts(drill).join()));
    expect(Math.abs(safe.length / fresh.length - 1 / 3)).toBeLessThan(0.08);
  });
});

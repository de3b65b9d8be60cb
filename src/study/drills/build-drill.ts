import { assert } from '#base/assert.ts';
import { hashText, createRandom } from '#base/random.ts';
import type { Item, ItemMetadata } from '#content/questions/item.ts';
import { drillFamilies } from './catalog.ts';
import { sampleUntil } from './sampling.ts';
import { formatDrillId, parseDrillId, type DrillOptions, type DrillLevel } from '#study/assessment/drill-metadata.ts';
import { normaliseItemLayout } from '#content/questions/question-layout.ts';
import { SIMPLE_SENTENCE_BOUNDARY } from '#content/questions/question-text.ts';
import type { DrillFamily } from './family.ts';

/**
 * Builds the drill that an item's metadata identifies. With `isFresh`, withdrawn questions are skipped, so the result
 * may have a different ID. This file imports every family, so screens load it lazily through `loadDrills`.
 */
export function buildDrillFromMetadata(metadata: ItemMetadata, { isFresh }: DrillOptions = {}): Item {
  const drill = parseDrillId(metadata.id, drillFamilies);
  assert(drill !== undefined, `${metadata.id} is not a drill`);
  const { family, level } = drill;
  const seed = isFresh ? findUsableSeed(family, level, drill.seed) : drill.seed;
  return buildDrill(family, level, seed, { ...metadata, id: formatDrillId(family, level, seed) });
}

/**
 * Returns the first seed, counting up from `startSeed`, whose question hasn't been withdrawn. Seeds wrap around at 32
 * bits.
 */
function findUsableSeed(family: DrillFamily, level: DrillLevel, startSeed: number): number {
  let offset = 0;
  return sampleUntil(
    () => (startSeed + offset++) >>> 0,
    (seed) => !family.isWithdrawn?.(generateSituation(family, level, seed)),
  );
}

/** The same family, level and seed always produce the same question. `metadata` says where it belongs in the course. */
export function buildDrill(family: DrillFamily, level: DrillLevel, seed: number, metadata: ItemMetadata): Item {
  const { idea, ...question } = family.ask(generateSituation(family, level, seed));
  return normaliseItemLayout(
    { ...question, ...metadata, ...(idea !== undefined && { idea }), style: 'scenario' },
    SIMPLE_SENTENCE_BOUNDARY,
  );
}

/**
 * Generates the data behind a drill. The family and level are hashed along with the seed, so the same seed gives
 * unrelated situations in different families and levels.
 */
export const generateSituation = <Situation>(
  family: DrillFamily<Situation>,
  level: DrillLevel,
  seed: number,
): Situation => family.draw(createRandom(hashText(`${family.id} ${level} ${seed}`)), level);

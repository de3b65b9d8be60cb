import { assert } from '#base/assert.ts';
import { hashText, createRandom } from '#base/random.ts';
import type { Item, ItemMetadata } from '#content/questions/item.ts';
import { drillFamilies } from './catalog.ts';
import { sampleUntil } from './sampling.ts';
import { formatDrillId, parseDrillId, type DrillOptions, type DrillLevel } from '#study/assessment/drill-metadata.ts';
import { normaliseItemLayout } from '#content/questions/question-layout.ts';
import { SIMPLE_SENTENCE_BOUNDARY } from '#content/questions/question-text.ts';
import type { DrillFamily } from './family.ts';

/** Makes the drill that was chosen by its head. This needs all families, so screens get it through `loadDrills`. */
export function buildDrillFromHead(head: ItemMetadata, { isFresh }: DrillOptions = {}): Item {
  const drill = parseDrillId(head.id, drillFamilies);
  assert(drill !== undefined, `${head.id} is not a drill`);
  const { family, level } = drill;
  const seed = isFresh ? firstSeedInUse(family, level, drill.seed) : drill.seed;
  return buildDrill(family, level, seed, { ...head, id: formatDrillId(family, level, seed) });
}

/** The first seed from `from` on whose question hasn't been withdrawn. Seeds wrap around at 32 bits. */
function firstSeedInUse(family: DrillFamily, level: DrillLevel, from: number): number {
  let skipped = 0;
  return sampleUntil(
    () => (from + skipped++) >>> 0,
    (seed) => !family.isWithdrawn?.(generateSituation(family, level, seed)),
  );
}

/** The same family, level and seed always give the same question, and `head` says where it belongs in the course. */
export function buildDrill(family: DrillFamily, level: DrillLevel, seed: number, head: ItemMetadata): Item {
  return normaliseItemLayout(
    { ...family.ask(generateSituation(family, level, seed)), ...head, style: 'scenario' },
    SIMPLE_SENTENCE_BOUNDARY,
  );
}

export const generateSituation = <Situation>(
  family: DrillFamily<Situation>,
  level: DrillLevel,
  seed: number,
): Situation => family.draw(createRandom(hashText(`${family.id} ${level} ${seed}`)), level);

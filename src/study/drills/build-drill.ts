import { assert } from '#base/assert.ts';
import { hashText, randomFrom } from '#base/random.ts';
import type { Item, ItemHead } from '#content/questions/item.ts';
import { families } from './catalog.ts';
import { drawUntil } from './sampling.ts';
import { drillId, parseDrillId, type DrillOptions, type Level } from '#study/assessment/drill-metadata.ts';
import { laidOut } from '#content/questions/question-layout.ts';
import { BEFORE_ANY_SENTENCE } from '#content/questions/question-text.ts';
import type { Family } from './family.ts';

/** Makes the drill that was chosen by its head. This needs all families, so screens get it through `loadDrills`. */
export function drillOf(head: ItemHead, { isFresh }: DrillOptions = {}): Item {
  const drill = parseDrillId(head.id, families);
  assert(drill !== undefined, `${head.id} is not a drill`);
  const { family, level } = drill;
  const seed = isFresh ? firstSeedInUse(family, level, drill.seed) : drill.seed;
  return makeDrill(family, level, seed, { ...head, id: drillId(family, level, seed) });
}

/** The first seed from `from` on whose question hasn't been withdrawn. Seeds wrap around at 32 bits. */
function firstSeedInUse(family: Family, level: Level, from: number): number {
  let skipped = 0;
  return drawUntil(
    () => (from + skipped++) >>> 0,
    (seed) => !family.isWithdrawn?.(situationOf(family, level, seed)),
  );
}

/** The same family, level and seed always give the same question, and `head` says where it belongs in the course. */
export function makeDrill(family: Family, level: Level, seed: number, head: ItemHead): Item {
  return laidOut({ ...family.ask(situationOf(family, level, seed)), ...head, style: 'scenario' }, BEFORE_ANY_SENTENCE);
}

export const situationOf = <Situation>(family: Family<Situation>, level: Level, seed: number): Situation =>
  family.draw(randomFrom(hashText(`${family.id} ${level} ${seed}`)), level);

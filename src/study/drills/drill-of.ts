import { assert } from '#base/assert.ts';
import { hashText, randomFrom } from '#base/random.ts';
import type { Item, ItemHead } from '#content/item.ts';
import { families } from './catalog.ts';
import { parseDrillId, type Level } from '#assessment/drill-head.ts';
import { laidOut } from '#content/question-layout.ts';
import { BEFORE_ANY_SENTENCE } from '#content/question-words.ts';
import type { Family } from './family.ts';

/** Makes the drill that was chosen by its head. This needs all families, so screens get it through `loadDrills`. */
export function drillOf(head: ItemHead): Item {
  const drill = parseDrillId(head.id, families);
  assert(drill !== undefined, `${head.id} is not a drill`);
  return makeDrill(drill.family, drill.level, drill.seed, head);
}

/** The same family, level and seed always give the same question, and `head` says where it belongs in the course. */
export function makeDrill(family: Family, level: Level, seed: number, head: ItemHead): Item {
  return laidOut({ ...family.ask(situationOf(family, level, seed)), ...head, style: 'scenario' }, BEFORE_ANY_SENTENCE);
}

export const situationOf = <Situation>(family: Family<Situation>, level: Level, seed: number): Situation =>
  family.draw(randomFrom(hashText(`${family.id} ${level} ${seed}`)), level);

import type { Item } from '#content/questions/item.ts';
import type { Level } from '#study/assessment/drill-metadata.ts';
import { makeDrill } from '#study/drills/build-drill.ts';
import type { Family } from '#study/drills/family.ts';

const place = { objective: 'an-objective', concept: 'a-concept', card: 'a-card', teaches: 'a-section#a-paragraph' };

/** A drill for tests that care about its question, and not about where a course puts it. */
export const sampleDrill = (family: Family, level: Level, seed: number): Item =>
  makeDrill(family, level, seed, { ...place, id: `${family.id}/${level}/${seed}` });

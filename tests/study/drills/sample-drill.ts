import type { Item } from '#content/questions/item.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import { buildDrill } from '#study/drills/build-drill.ts';
import type { DrillFamily } from '#study/drills/family.ts';

const place = { objective: 'an-objective', concept: 'a-concept', card: 'a-card', teaches: 'a-section#a-paragraph' };

/** A drill for tests that care about its question, and not about where a course puts it. */
export const sampleDrill = (family: DrillFamily, level: DrillLevel, seed: number): Item =>
  buildDrill(family, level, seed, { ...place, id: `${family.id}/${level}/${seed}` });

import type { Item } from '#content/questions/item.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import { buildDrill } from '#study/drills/build-drill.ts';
import type { DrillFamily } from '#study/drills/family.ts';

const placeholderMetadata = {
  objective: 'an-objective',
  concept: 'a-concept',
  card: 'a-card',
  teaches: 'a-section#a-paragraph',
};

/**
 * Builds a drill with placeholder metadata, for tests that only care about the question and not its place in a course.
 */
export const sampleDrill = (family: DrillFamily, level: DrillLevel, seed: number): Item =>
  buildDrill(family, level, seed, { ...placeholderMetadata, id: `${family.id}/${level}/${seed}` });

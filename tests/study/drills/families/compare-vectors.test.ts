import { compareVectors } from '#study/drills/families/compare-vectors.ts';
import { testFamily } from '../family-properties.ts';

/** Every single change that a vector stands for. */
const changesIn = (vector: readonly number[]) =>
  vector.flatMap((count, copy) => Array.from({ length: count }, (_, change) => `${copy}.${change}`));

testFamily(compareVectors, ({ ann, ben }) => {
  const all = new Set([...changesIn(ann), ...changesIn(ben)]);
  if (changesIn(ann).length === all.size) return ['Only Ann’s version'];
  return changesIn(ben).length === all.size ? ['Only Ben’s version'] : ['Both versions'];
});

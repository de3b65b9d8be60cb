import { compareVectors } from '#study/drills/families/compare-vectors.ts';
import { testFamily } from '../family-properties.ts';

/** Lists the individual changes that a version vector covers, each as `<replica>.<change>`. */
const listChanges = (vector: readonly number[]) =>
  vector.flatMap((count, replica) => Array.from({ length: count }, (_, change) => `${replica}.${change}`));

testFamily(compareVectors, ({ ann, ben }) => {
  const allChanges = new Set([...listChanges(ann), ...listChanges(ben)]);
  if (listChanges(ann).length === allChanges.size) return ['Only Ann’s version'];
  return listChanges(ben).length === allChanges.size ? ['Only Ben’s version'] : ['Both versions'];
});

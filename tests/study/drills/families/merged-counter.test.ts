import { mergedCounter } from '#study/drills/families/merged-counter.ts';
import { testFamily } from '../family-properties.ts';

// Gives every like or sale a unique ID, and treats a merge as one replica passing on all the IDs that it knows.
testFamily(mergedCounter, ({ copies, merges, stock }) => {
  const eventIdsByReplica = copies.map((counts) =>
    counts.flatMap((count, replica) => Array.from({ length: count }, (_, event) => `${replica}.${event}`)),
  );
  for (const [from, to] of merges) eventIdsByReplica[to]?.push(...(eventIdsByReplica[from] ?? []));
  const { size } = new Set(eventIdsByReplica[0]);
  if (stock === undefined) return [`${size} likes`];
  return [size > stock ? `${size - stock} oversold` : `${stock - size} in stock`];
});

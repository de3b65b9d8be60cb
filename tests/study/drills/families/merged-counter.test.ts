import { mergedCounter } from '#study/drills/families/merged-counter.ts';
import { testFamily } from '../family-properties.ts';

// Every like or sale gets a name, and the copies pass on all the names that they know.
testFamily(mergedCounter, ({ copies, merges, stock }) => {
  const known = copies.map((counts) =>
    counts.flatMap((count, copy) => Array.from({ length: count }, (_, event) => `${copy}.${event}`)),
  );
  for (const [from, to] of merges) known[to]?.push(...(known[from] ?? []));
  const { size } = new Set(known[0]);
  if (stock === undefined) return [`${size} likes`];
  return [size > stock ? `${size - stock} oversold` : `${stock - size} in stock`];
});

import { mergeTheCarts } from '#study/drills/families/merge-the-carts.ts';
import { expect } from 'vitest';
import { orSet, listOrSetElements } from '#simulation/protocols/or-set/protocol.ts';
import { testFamily } from '../family-properties.ts';

const { empty, update, merge } = orSet();

testFamily(mergeTheCarts, ({ products, steps }, offered) => {
  const first = products.reduce((cart, element) => update(cart, { kind: 'add', element }, 0), empty(2));
  const carts = { Ann: first, Ben: first };
  for (const { who, kind, product } of steps) {
    const merged = merge(carts.Ann, carts.Ben);
    if (kind === 'remove') expect(listOrSetElements(carts[who])).toContain(product);
    if (kind === 'add' || kind === 'remove') {
      carts[who] = update(carts[who], { kind, element: product }, who === 'Ann' ? 0 : 1);
    } else carts[who === 'Ann' ? 'Ben' : 'Ann'] = merged;
    if (kind === 'sync') carts[who] = merged;
  }
  const held = listOrSetElements(merge(carts.Ann, carts.Ben));
  return offered.filter((text) => products.every((product) => text.includes(product) === held.includes(product)));
});

import { mergeTheCarts } from '#study/drills/families/merge-the-carts.ts';
import { expect } from 'vitest';
import { orSet, listOrSetElements } from '#simulation/protocols/or-set/protocol.ts';
import { testFamily } from '../family-properties.ts';

const { empty, update, merge } = orSet();

// Replays the steps on two OR-sets. A sync gives both people the merged cart, and a send only gives it to the other
// person.
testFamily(mergeTheCarts, ({ products, steps }, optionTexts) => {
  const initialCart = products.reduce((cart, element) => update(cart, { kind: 'add', element }, 0), empty(2));
  const carts = { Ann: initialCart, Ben: initialCart };
  for (const { who, kind, product } of steps) {
    const mergedCart = merge(carts.Ann, carts.Ben);
    if (kind === 'remove') expect(listOrSetElements(carts[who])).toContain(product);
    if (kind === 'add' || kind === 'remove') {
      carts[who] = update(carts[who], { kind, element: product }, who === 'Ann' ? 0 : 1);
    } else carts[who === 'Ann' ? 'Ben' : 'Ann'] = mergedCart;
    if (kind === 'sync') carts[who] = mergedCart;
  }
  const finalProducts = listOrSetElements(merge(carts.Ann, carts.Ben));
  return optionTexts.filter((text) =>
    products.every((product) => text.includes(product) === finalProducts.includes(product)),
  );
});

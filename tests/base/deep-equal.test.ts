import { expect, test } from 'vitest';
import { isDeepEqual } from '#base/deep-equal.ts';

test.each<[string, unknown, unknown, boolean]>([
  ['keys in another order', { a: 1, b: [{ c: NaN }] }, { b: [{ c: NaN }], a: 1 }, true],
  ['an undefined key and a missing one', { a: undefined }, {}, true],
  ['a null key and a missing one', { a: null }, {}, false],
  ['an own and an inherited key', JSON.parse('{"__proto__":{}}'), {}, false],
  ['a list and a longer one', [1], [1, undefined], false],
  ['lists in another order', [1, 2], [2, 1], false],
  ['objects with different keys', { a: 1, b: 1 }, { a: 1, c: 1 }, false],
  ['null and an object', null, {}, false],
  ['a list and an object', [], {}, false],
  ['maps with the same entries', new Map([[1, new Set([2])]]), new Map([[1, new Set([2])]]), true],
  ['sets in another order', new Set([1, 2]), new Set([2, 1]), false],
  ['different dates', new Date(1), new Date(2), false],
])('%s are compared correctly, either way round', (_name, a, b, isEqual) => {
  expect([isDeepEqual(a, b), isDeepEqual(b, a)]).toEqual([isEqual, isEqual]);
});

// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { snapshotGlobals } from './snapshot-globals.ts';

const look = () => [
  Reflect.get(globalThis, 'planted'),
  Reflect.get(Element.prototype, 'scrollIntoView'),
  Reflect.get(globalThis, 'scrollTo'),
  process.env['PLANTED'],
  process.env['PATH'],
  navigator.onLine,
  scrollY,
];

test('what a test file has changed by hand is put back', () => {
  const before = look();
  const restore = snapshotGlobals();
  Reflect.set(globalThis, 'planted', 1);
  Element.prototype.scrollIntoView = () => {};
  globalThis.scrollTo = () => {};
  process.env['PLANTED'] = '1';
  delete process.env['PATH'];
  Object.defineProperty(navigator, 'onLine', { value: false, configurable: true });
  Object.defineProperty(globalThis, 'scrollY', { value: 340, configurable: true });
  expect(look().filter((value, index) => value === before[index])).toEqual([]);
  expect(restore()).toBe(true);
  expect(look()).toEqual(before);
  expect(restore()).toBe(false);
});

import { expect, test } from 'vitest';
import { snapshotGlobals } from './snapshot-globals.ts';

const readGlobals = () => [
  Reflect.get(globalThis, 'planted'),
  Reflect.get(Element.prototype, 'scrollIntoView'),
  Reflect.get(globalThis, 'scrollTo'),
  process.env['PLANTED'],
  process.env['PATH'],
  navigator.onLine,
  scrollY,
];

test('globals that a test file has changed directly are restored', () => {
  const originalValues = readGlobals();
  const restore = snapshotGlobals();
  Reflect.set(globalThis, 'planted', 1);
  Element.prototype.scrollIntoView = () => {};
  globalThis.scrollTo = () => {};
  process.env['PLANTED'] = '1';
  delete process.env['PATH'];
  Object.defineProperty(navigator, 'onLine', { value: false, configurable: true });
  Object.defineProperty(globalThis, 'scrollY', { value: 340, configurable: true });
  expect(readGlobals().filter((value, index) => value === originalValues[index])).toEqual([]);
  expect(restore()).toBe(true);
  expect(readGlobals()).toEqual(originalValues);
  expect(restore()).toBe(false);
});

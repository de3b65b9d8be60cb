import { expect, test } from 'vitest';
import { assert, unreachable } from '#base/assert.ts';
import { failed, ok } from '#base/result.ts';

test('a failed assertion includes its message in the error', () => {
  expect(() => assert(0, 'one is none')).toThrow('Assertion failed: one is none');
  expect(() => assert('x', 'never')).not.toThrow();
});

test('reaching unreachable code reports the unexpected value', () => {
  expect(() => unreachable({ kind: 'new' } as never)).toThrow('Unreachable: {"kind":"new"}');
});

test('a result holds either a value or an error', () => {
  expect(ok(3)).toEqual({ ok: true, value: 3 });
  expect(failed({ kind: 'lost' })).toEqual({ ok: false, error: { kind: 'lost' } });
});

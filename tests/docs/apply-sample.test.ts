import { expect, test } from 'vitest';
import { applyDiff } from './apply-sample.ts';

const file = 'one\ntwo\nthree\ntwo\n';

test('a sample can change several places of a file', () => {
  expect(applyDiff(file, '-one\n+eins\n\n three\n+more than three\n')).toBe('eins\ntwo\nthree\nmore than three\ntwo\n');
});

test.each([
  ['are no longer in the file', ' four\n+five\n', '0 times'],
  ['are in the file twice', ' two\n+five\n', '2 times'],
])('a sample does not fit if its lines %s', (_, diff, count) => {
  expect(() => applyDiff(file, diff)).toThrow(count);
});

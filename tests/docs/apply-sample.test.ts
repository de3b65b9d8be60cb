import { expect, test } from 'vitest';
import { applyDiff } from './apply-sample.ts';

const fileText = 'one\ntwo\nthree\ntwo\n';

test('a diff can change several places in a file', () => {
  expect(applyDiff(fileText, '-one\n+eins\n\n three\n+more than three\n')).toBe(
    'eins\ntwo\nthree\nmore than three\ntwo\n',
  );
});

test.each([
  ['are no longer in the file', ' four\n+five\n', '0 times'],
  ['are in the file twice', ' two\n+five\n', '2 times'],
])('a diff doesn’t apply if its lines %s', (_, diff, count) => {
  expect(() => applyDiff(fileText, diff)).toThrow(count);
});

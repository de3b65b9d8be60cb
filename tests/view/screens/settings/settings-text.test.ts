import { expect, test } from 'vitest';
import { formatBytes } from '#view/screens/settings/storage-section.tsx';
import { formatMistakeReport } from '#view/features/mistake-report/mistake-report.ts';

test('a byte count is formatted with at most three digits and a unit', () => {
  expect([0, 640, 999, 1000, 1_234_567, 9_960_000, 999_600, 48_000_000_000].map(formatBytes)).toEqual([
    '0 bytes',
    '640 bytes',
    '999 bytes',
    '1.0 KB',
    '1.2 MB',
    '10 MB',
    '1.0 MB',
    '48 GB',
  ]);
});

test('a mistake report contains the location and the version', () => {
  const text = formatMistakeReport({
    place: ' Slow or dead ',
    description: 'A word is missing.\n',
    build: 'c0ffee00',
    origin: 'https://example.org',
  });
  expect(text).toBe(
    'A mistake in Quorum\n\nWhere: Slow or dead\nVersion: c0ffee00, at https://example.org\n\nA word is missing.\n',
  );
  expect(formatMistakeReport({ place: '', description: 'x', build: 'b', origin: 'o' })).toMatch(/Where: not said/);
});

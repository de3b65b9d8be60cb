import { expect, test } from 'vitest';
import { lintFixtureAfter } from '../fixture.ts';

test('a sound course has no issues', () => {
  expect(lintFixtureAfter(() => undefined)).toEqual([]);
});

import { expect, test } from 'vitest';
import { lintFixtureAfter } from '../fixture.ts';

test('a valid course has no issues', () => {
  expect(lintFixtureAfter(() => undefined)).toEqual([]);
});

import { afterEach, expect, test, vi } from 'vitest';
import { pageAgeMs } from '#view/app/page-age.ts';

afterEach(() => vi.unstubAllGlobals());

test('the time of a tap is the moment when it was made, even if it is handled later', () => {
  vi.stubGlobal('performance', { now: () => 700 });
  expect(pageAgeMs()).toBe(700);
  vi.stubGlobal('event', { timeStamp: 200 });
  expect(pageAgeMs()).toBe(200);
});

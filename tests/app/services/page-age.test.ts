import { afterEach, expect, test, vi } from 'vitest';
import { pageAgeMs } from '#app/services/page-age.ts';

afterEach(() => vi.unstubAllGlobals());

test('a tap is timed from when it happened, even if it’s handled later', () => {
  vi.stubGlobal('performance', { now: () => 700 });
  expect(pageAgeMs()).toBe(700);
  // `event` is the browser's global for the event that's being handled.
  vi.stubGlobal('event', { timeStamp: 200 });
  expect(pageAgeMs()).toBe(200);
});

import { afterEach, expect, test, vi } from 'vitest';
import { loadAndWatch } from '#view/features/page/screen-model.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';

const HOUR_MS = 3_600_000;

/** Starts watching at 20:00 on a fake clock. The `load` spy is cleared, so it only counts reloads. */
function watchFromEightInTheEvening() {
  vi.useFakeTimers({ now: new Date(2027, 2, 1, 20) });
  const load = vi.fn(async () => {});
  const stop = loadAndWatch(fakeServices().progress, load, ['settings']);
  load.mockClear();
  return { load, stop };
}

afterEach(() => void vi.useRealTimers());

test('an open screen reloads when the study day ends at 04:00, and not before', () => {
  const { load, stop } = watchFromEightInTheEvening();
  vi.advanceTimersByTime(8 * HOUR_MS - 1);
  expect(load).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1);
  expect(load).toHaveBeenCalledOnce();
  stop();
});

test.each([2, -2])('an open screen notices that the clock has jumped by %i days, as after sleep', (days) => {
  const { load, stop } = watchFromEightInTheEvening();
  vi.setSystemTime(Date.now() + days * 24 * HOUR_MS);
  vi.advanceTimersByTime(30_000);
  expect(load).toHaveBeenCalledOnce();
  stop();
});

test('a screen reloads when the learner returns to it, unless it has been closed', () => {
  const { load, stop } = watchFromEightInTheEvening();
  document.dispatchEvent(new Event('visibilitychange'));
  stop();
  document.dispatchEvent(new Event('visibilitychange'));
  vi.advanceTimersByTime(24 * HOUR_MS);
  expect(load).toHaveBeenCalledOnce();
});

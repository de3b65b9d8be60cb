import { expect, onTestFinished, test, vi } from 'vitest';
import { createProgressReporter } from '#device/workers/progress-reporter.ts';

test('the first progress is reported immediately, and later progress at most four times a second', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const fractions: number[] = [];
  const onProgress = createProgressReporter((fraction) => void fractions.push(fraction));
  for (let step = 0; step < 10; step++) {
    onProgress(step / 10);
    vi.advanceTimersByTime(100);
  }
  expect(fractions).toEqual([0.1, 0.4, 0.7]);
});

import type { Page } from '@playwright/test';
import { LAST_RELEASE } from '#tests/support/other-commits.ts';
import type { BenchResult } from './measure.ts';
import { throttleCpu } from './throttle.ts';
import { type BenchSeries, buildComparisonRows } from './turns.ts';

/** All times are in ms since the navigation started. */
export interface DailyStartTimes {
  /** When Today offers the review. */
  readonly today: number;
  /** When the first card is painted and its button works. */
  readonly card: number;
}

/**
 * Times the path from Today to the first card. The learner taps the review `reactionMs` after it appears. Call
 * `addStopwatch` on the page first.
 */
export async function timeDailyStart(page: Page, baseUrl: string, reactionMs = 0): Promise<DailyStartTimes> {
  const script = await page.addInitScript(watchDailyStart, reactionMs);
  await page.goto(baseUrl, { waitUntil: 'commit' });
  const times = await page.evaluate(() => Reflect.get(globalThis, 'dailyStart') as Promise<DailyStartTimes>);
  await script.dispose();
  return times;
}

export async function timeOfflineStart(page: Page, url: string, reactionMs = 0): Promise<DailyStartTimes> {
  await page.context().setOffline(true);
  await throttleCpu(page);
  return timeDailyStart(page, url, reactionMs);
}

export const buildStartRows = (
  log: string,
  series: readonly BenchSeries<DailyStartTimes>[],
): readonly BenchResult[] => [
  ...buildComparisonRows(`${log}: Today offers the review`, series, ({ today }) => today, { [LAST_RELEASE]: 1 }),
  ...buildComparisonRows(`${log}: tapping at once, the first card works`, series, ({ card }) => card, {
    [LAST_RELEASE]: 1,
  }),
];

/** Runs in the page, before the app's scripts. Exposes a promise of the times as the global `dailyStart`. */
function watchDailyStart(reactionMs: number): void {
  const watch = async (): Promise<DailyStartTimes> => {
    // Init scripts run in no defined order, so wait for the stopwatch.
    while (typeof stopwatch === 'undefined') await new Promise((resolve) => setTimeout(resolve));
    const { until, painted, findEnabledButton } = stopwatch;
    const findReviewLink = () => document.querySelector<HTMLElement>('main a[href*="review/"]');
    await until(findReviewLink);
    const today = await painted();
    if (reactionMs > 0) await new Promise((resolve) => setTimeout(resolve, reactionMs));
    // Look the link up again, because the app may have replaced the one from the first paint by now.
    findReviewLink()?.click();
    await until(() => findEnabledButton('Show answer'));
    return { today, card: await painted() };
  };
  Object.assign(globalThis, { dailyStart: watch() });
}

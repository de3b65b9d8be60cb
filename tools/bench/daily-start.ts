import type { Page } from '@playwright/test';

/** In milliseconds since the navigation began. */
export interface DailyStartTimes {
  readonly firstPaint: number;
  /** When Today offers the review. */
  readonly today: number;
  /** When the first card is painted and its button works, if the learner taps at once. */
  readonly card: number;
  /** When the card can be graded, if the learner shows its answer at once. */
  readonly grades: number;
}

/** Goes from Today to the first card. The page needs a stopwatch. */
export async function timeDailyStart(page: Page, base: string): Promise<DailyStartTimes> {
  const script = await page.addInitScript(watchDailyStart);
  await page.goto(base, { waitUntil: 'commit' });
  const start = await page.evaluate(() => Reflect.get(globalThis, 'dailyStart') as Promise<DailyStartTimes>);
  await script.dispose();
  return start;
}

/** Runs in the page, before the scripts of the app. */
function watchDailyStart(): void {
  const watch = async (): Promise<DailyStartTimes> => {
    // The order of the scripts that are added to a page is not defined.
    while (typeof stopwatch === 'undefined') await new Promise((resolve) => setTimeout(resolve));
    const { until, painted, usable } = stopwatch;
    const offer = () => document.querySelector<HTMLElement>('main a[href*="review/"]');
    await until(offer);
    const today = await painted();
    // The app may have replaced the link of the first paint by now.
    offer()?.click();
    const show = await until(() => usable('Show answer'));
    const card = await painted();
    show.click();
    await until(() => usable('Good'));
    const grades = await painted();
    // The bare page can get here before the browser has reported its first paint.
    const firstPaint = await new Promise<number>((resolve) => {
      const observer = new PerformanceObserver((list) => {
        for (const paint of list.getEntriesByName('first-contentful-paint')) resolve(paint.startTime);
      });
      observer.observe({ type: 'paint', buffered: true });
    });
    return { firstPaint, today, card, grades };
  };
  Object.assign(globalThis, { dailyStart: watch() });
}

import { chromium, type Page } from '@playwright/test';
import { SHORTEST_READING_MS } from '#view/features/cards/double-tap.ts';
import { type Bench, benchBrowser, hosted } from './bench-run.ts';
import type { Measured } from './measure.ts';
import { deviceWith, returningLearner } from './returning-learner.ts';
import { slowDown } from './throttle.ts';
import { comparedTapRows, inTurns, tapRow } from './turns.ts';
import { sitesOf } from './versions.ts';

/** Every turn restores a backup first, which takes longer than its grades. */
const MOST_TURNS = 5;

/** In milliseconds since the learner tapped a grade. */
interface Graded {
  /** When the next card is on the screen. */
  readonly painted: number;
  /** When the counter moves, because the answer is saved from then on. */
  readonly committed: number;
}

/** Measures the time from a tap on Good to the next card, many times, with a slowed-down processor. */
export async function* benchGrading(bench: Bench): AsyncIterable<Measured> {
  const backup = await returningLearner(bench.root);
  const turns = Math.min(bench.patience.loads, MOST_TURNS);
  const count = Math.ceil(bench.patience.grades / turns);
  const browser = await chromium.launch(await benchBrowser());
  try {
    const series = await inTurns(sitesOf(bench), turns, ({ root }) =>
      hosted(root, async (url) => timeGrades(await deviceWith(browser, url, backup), url, count)),
    );
    yield* comparedTapRows('a grade until the next card is painted', series, (taps) => taps.map((tap) => tap.painted));
    yield tapRow('a grade until it is stored', series[0]?.results.flat().map((tap) => tap.committed) ?? [], 150);
  } finally {
    await browser.close();
  }
}

async function timeGrades(page: Page, url: string, count: number): Promise<readonly Graded[]> {
  await page.goto(`${url}review/`);
  await page.getByRole('button', { name: 'Show answer' }).waitFor();
  await slowDown(page);
  const taps = await page.evaluate(gradeInPage, { count, readingMs: SHORTEST_READING_MS });
  await page.context().close();
  return taps;
}

/** Runs in the page. */
async function gradeInPage({ count, readingMs }: Record<'count' | 'readingMs', number>): Promise<Graded[]> {
  const { usable, until, painted } = stopwatch;
  const counter = () => document.querySelector('main header')?.textContent;
  const taps: Graded[] = [];
  while (taps.length < count) {
    (await until(() => usable('Show answer'))).click();
    const good = await until(() => usable('Good'));
    // The app ignores a grade that comes so soon that it could be a double tap.
    await new Promise((resolve) => setTimeout(resolve, readingMs));
    const before = counter();
    const start = performance.now();
    const committed = until(() => counter() !== before && { at: performance.now() });
    good.click();
    await until(() => usable('Show answer') ?? usable('Show the card instead'));
    const at = await painted();
    taps.push({ painted: at - start, committed: (await committed).at - start });
    usable('Show the card instead')?.click();
  }
  return taps;
}

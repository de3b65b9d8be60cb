import { chromium, type Page } from '@playwright/test';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { type BenchContext, getBenchLaunchOptions, withServedFolder } from './bench-run.ts';
import type { BenchResult } from './measure.ts';
import { openDeviceWithBackup, createReturningLearnerBackup } from './returning-learner.ts';
import { throttleCpu } from './throttle.ts';
import { buildTapComparisonRows, measureInTurns, buildTapRow } from './turns.ts';
import { prepareBenchSites } from './versions.ts';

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
export async function* benchGrading(bench: BenchContext): AsyncIterable<BenchResult> {
  const backup = await createReturningLearnerBackup(bench.root);
  const turns = Math.min(bench.effort.loads, MOST_TURNS);
  const count = Math.ceil(bench.effort.grades / turns);
  const browser = await chromium.launch(await getBenchLaunchOptions());
  try {
    const series = await measureInTurns(prepareBenchSites(bench), turns, ({ root }) =>
      withServedFolder(root, async (url) => timeGrades(await openDeviceWithBackup(browser, url, backup), url, count)),
    );
    yield* buildTapComparisonRows('a grade until the next card is painted', series, (taps) =>
      taps.map((tap) => tap.painted),
    );
    yield buildTapRow('a grade until it is stored', series[0]?.results.flat().map((tap) => tap.committed) ?? [], 150);
  } finally {
    await browser.close();
  }
}

async function timeGrades(page: Page, url: string, count: number): Promise<readonly Graded[]> {
  await page.goto(`${url}review/`);
  await page.getByRole('button', { name: 'Show answer' }).waitFor();
  await throttleCpu(page);
  const taps = await page.evaluate(gradeInPage, { count, readingMs: MIN_READING_MS });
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

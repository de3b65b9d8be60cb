import { chromium, type Page } from '@playwright/test';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { type BenchContext, getBenchLaunchOptions, withServedFolder } from './bench-run.ts';
import type { BenchResult } from './measure.ts';
import { openDeviceWithBackup, createReturningLearnerBackup } from './returning-learner.ts';
import { throttleCpu } from './throttle.ts';
import { buildTapComparisonRows, measureInTurns, buildTapRow } from './turns.ts';
import { prepareBenchSites } from './versions.ts';

/** A turn measures each version once. It restores a backup first, which takes longer than the grading itself. */
const MAX_TURNS = 5;

/** Both times are in ms since the learner tapped a grade. */
interface GradeTimes {
  /** When the next card is on screen. */
  readonly paintedMs: number;
  /** When the counter changes, which shows that the answer has been saved. */
  readonly committedMs: number;
}

/** Repeatedly measures the time from a tap on Good to the next card, with the CPU throttled. */
export async function* benchGrading(bench: BenchContext): AsyncIterable<BenchResult> {
  const backup = await createReturningLearnerBackup(bench.root);
  const turns = Math.min(bench.effort.loads, MAX_TURNS);
  const gradesPerTurn = Math.ceil(bench.effort.grades / turns);
  const browser = await chromium.launch(await getBenchLaunchOptions());
  try {
    const series = await measureInTurns(prepareBenchSites(bench), turns, ({ root }) =>
      withServedFolder(root, async (url) =>
        timeGrades(await openDeviceWithBackup(browser, url, backup), url, gradesPerTurn),
      ),
    );
    yield* buildTapComparisonRows('a grade until the next card is painted', series, (taps) =>
      taps.map((tap) => tap.paintedMs),
    );
    yield buildTapRow('a grade until it is stored', series[0]?.results.flat().map((tap) => tap.committedMs) ?? [], 150);
  } finally {
    await browser.close();
  }
}

async function timeGrades(page: Page, url: string, count: number): Promise<readonly GradeTimes[]> {
  await page.goto(`${url}review/`);
  await page.getByRole('button', { name: 'Show answer' }).waitFor();
  await throttleCpu(page);
  const taps = await page.evaluate(gradeInPage, { count, readingMs: MIN_READING_MS });
  await page.context().close();
  return taps;
}

/** Runs in the page. */
async function gradeInPage({ count, readingMs }: Record<'count' | 'readingMs', number>): Promise<GradeTimes[]> {
  const { findEnabledButton, until, painted } = stopwatch;
  const readCounter = () => document.querySelector('main header')?.textContent;
  const taps: GradeTimes[] = [];
  while (taps.length < count) {
    (await until(() => findEnabledButton('Show answer'))).click();
    const goodButton = await until(() => findEnabledButton('Good'));
    // The app ignores a grade that comes soon enough to be part of a double tap.
    await new Promise((resolve) => setTimeout(resolve, readingMs));
    const previousCounter = readCounter();
    const start = performance.now();
    const commitPromise = until(() => readCounter() !== previousCounter && { at: performance.now() });
    goodButton.click();
    // A drill may replace the next card. It offers "Show the card instead", which we tap after taking the time.
    await until(() => findEnabledButton('Show answer') ?? findEnabledButton('Show the card instead'));
    const paintTime = await painted();
    taps.push({ paintedMs: paintTime - start, committedMs: (await commitPromise).at - start });
    findEnabledButton('Show the card instead')?.click();
  }
  return taps;
}

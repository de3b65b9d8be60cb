/** Compares page loads for a learner who syncs and has studied for a year with those for a beginner. */
import type { Page } from '@playwright/test';
import { submitSyncAccess, syncStatusRegion } from '#tests/e2e/support/syncing.ts';
import { waitForRememberedDays, waitForSnapshot, openApp } from '#tests/support/browser.ts';
import { distFolder } from '#tests/support/built-site.ts';
import { startFakeGitHub } from '#tests/optional/sync/support/fake-github.ts';
import { type BenchContext, measureInChromium } from './bench-run.ts';
import { timeDailyStart } from './daily-start.ts';
import type { BenchResult } from './measure.ts';
import { openDeviceWithBackup, createReturningLearnerBackup } from './returning-learner.ts';
import { timePageLoad } from './stopwatch.ts';
import { throttleCpu } from './throttle.ts';
import { buildComparisonRows, measureInTurns } from './turns.ts';
import { createYearLearnerBackup } from './year-learner.ts';

const BEGINNER_NAME = 'a small log';
const pageLabels = { today: 'Today', card: 'the first card', cards: 'Cards', concept: 'a concept’s page' };
/**
 * For each page, the time in ms from the start of its navigation until it's painted. `heapBytes` is the heap's size
 * with Cards open.
 */
type PageMetrics = Record<keyof typeof pageLabels | 'heapBytes', number>;

export async function* benchSize(bench: BenchContext): AsyncIterable<BenchResult> {
  const github = await startFakeGitHub();
  try {
    yield* measureInChromium(distFolder, async function* (browser, url) {
      const yearDevice = {
        name: 'a year',
        page: await openDeviceWithBackup(browser, url, await createYearLearnerBackup(bench.root, bench.effort.scale)),
      };
      const beginnerDevice = {
        name: BEGINNER_NAME,
        page: await openDeviceWithBackup(browser, url, await createReturningLearnerBackup(bench.root)),
      };
      await submitSyncAccess(yearDevice.page, (await github.newStorage()).access);
      await syncStatusRegion(yearDevice.page).filter({ hasText: 'Synced' }).waitFor();
      for (const { page } of [yearDevice, beginnerDevice]) await finishBackgroundWork(page, url);
      const series = await measureInTurns([yearDevice, beginnerDevice], bench.effort.loads, ({ page }) =>
        timePages(page, url),
      );
      for (const [key, name] of Object.entries(pageLabels) as [keyof PageMetrics, string][]) {
        const goals = key === 'card' ? { [BEGINNER_NAME]: 1.2 } : {};
        yield* buildComparisonRows(`after a year, with sync, 4× CPU: ${name}`, series, (times) => times[key], goals);
      }
      const megabytes =
        Math.max(...series.flatMap(({ results }) => results.map(({ heapBytes }) => heapBytes))) / 2 ** 20;
      yield { what: 'the heap with Cards open', measured: `${Math.round(megabytes)} MB`, budget: '≤ 150 MB' };
    });
  } finally {
    await github.stop();
  }
}

/**
 * Lets the app finish its one-off work, such as the weekly snapshot, so that it doesn't disturb the other device's
 * turns.
 */
async function finishBackgroundWork(page: Page, url: string): Promise<void> {
  await openApp(page, url);
  await waitForRememberedDays(page);
  await timeDailyStart(page, url);
  await waitForSnapshot(page);
  await page.goto('about:blank');
}

async function timePages(page: Page, url: string): Promise<PageMetrics> {
  const restoreSpeed = await throttleCpu(page);
  const { today, card } = await timeDailyStart(page, url);
  const concept = await timePageLoad(page, `${url}concepts/uncertainty/`, '#your-memory > *');
  const cards = await timePageLoad(page, `${url}cards/?all`, 'ul[aria-label=Cards]');
  await restoreSpeed();
  // A long list shows its first rows before the rest have loaded, so wait for all of them before measuring the heap.
  await page.getByRole('button', { name: 'Select', exact: true }).waitFor();
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('HeapProfiler.collectGarbage');
  const { usedSize } = await devTools.send('Runtime.getHeapUsage');
  await page.goto('about:blank');
  return { today, card, concept, cards, heapBytes: usedSize };
}

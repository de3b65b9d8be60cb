/** Measures the pages of a learner of one year who syncs, in turns with those of a beginner. */
import type { Page } from '@playwright/test';
import { enterAccess, status } from '#tests/e2e/support/syncing.ts';
import { daysRemembered, logCopied, openApp } from '#tests/support/browser.ts';
import { dist } from '#tests/support/built-site.ts';
import { startFakeGitHub } from '#tests/support/sync/fake-github.ts';
import { type Bench, inChromium } from './bench-run.ts';
import { timeDailyStart } from './daily-start.ts';
import type { Measured } from './measure.ts';
import { deviceWith, returningLearner } from './returning-learner.ts';
import { slowDown } from './throttle.ts';
import { comparedRows, inTurns } from './turns.ts';
import { yearLearner } from './year-learner.ts';

const BEGINNER = 'a small log';
const pages = { today: 'Today', card: 'the first card', cards: 'Cards', concept: 'a concept’s page' };
type Times = Record<keyof typeof pages | 'heapBytes', number>;

export async function* benchSize(bench: Bench): AsyncIterable<Measured> {
  const github = await startFakeGitHub();
  try {
    yield* inChromium(dist, async function* (browser, url) {
      const year = { name: 'a year', page: await deviceWith(browser, url, await yearLearner(bench)) };
      const beginner = { name: BEGINNER, page: await deviceWith(browser, url, await returningLearner(bench.root)) };
      await enterAccess(year.page, (await github.newStorage()).access);
      await status(year.page).filter({ hasText: 'Synced' }).waitFor();
      for (const { page } of [year, beginner]) await weeklyCopyMade(page, url);
      const all = await inTurns([year, beginner], bench.patience.loads, ({ page }) => timePages(page, url));
      for (const [key, name] of Object.entries(pages) as [keyof Times, string][]) {
        const goals = key === 'card' ? { [BEGINNER]: 1.2 } : {};
        yield* comparedRows(`after a year, with sync, 4× CPU: ${name}`, all, (times) => times[key], goals);
      }
      const megabytes = Math.max(...all.flatMap(({ results }) => results.map(({ heapBytes }) => heapBytes))) / 2 ** 20;
      yield { what: 'the heap with Cards open', measured: `${Math.round(megabytes)} MB`, budget: '≤ 150 MB' };
    });
  } finally {
    await github.stop();
  }
}

/** Lets the app do what it does only once, so that this does not disturb the turns of the other devices. */
async function weeklyCopyMade(page: Page, url: string): Promise<void> {
  await openApp(page, url);
  await daysRemembered(page);
  await timeDailyStart(page, url);
  await logCopied(page);
  await page.goto('about:blank');
}

async function timePages(page: Page, url: string): Promise<Times> {
  const timeUntil = async (path: string, selector: string) => {
    await page.goto(url + path, { waitUntil: 'commit' });
    return page.evaluate(
      (wanted) => stopwatch.until(() => document.querySelector(wanted)).then(stopwatch.painted),
      selector,
    );
  };
  const restoreSpeed = await slowDown(page);
  const { today, card } = await timeDailyStart(page, url);
  const concept = await timeUntil('concepts/uncertainty/', '#your-memory > *');
  const cards = await timeUntil('cards/?all', 'ul[aria-label=Cards]');
  await restoreSpeed();
  // A long list shows its first rows before the rest is read, and the heap is measured with all of it.
  await page.getByRole('button', { name: 'Select', exact: true }).waitFor();
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('HeapProfiler.collectGarbage');
  const { usedSize } = await devTools.send('Runtime.getHeapUsage');
  await page.goto('about:blank');
  return { today, card, concept, cards, heapBytes: usedSize };
}

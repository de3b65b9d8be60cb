import { chromium, type Page } from '@playwright/test';
import { launchOptions } from '#tests/support/browser.ts';
import { type Bench, hosted } from './bench-run.ts';
import { builtPage } from './built-page.ts';
import { type Measured, milliseconds } from './measure.ts';
import type { PageBenches } from './page/page.ts';

const CARDS = 100_000;
/** How many times slower than this machine we assume a phone to be. Lighthouse's mobile preset assumes the same. */
const SLOWER = 4;

/** Measures the large queue and the long replay again where learners have them: with IndexedDB, and in a worker. */
export async function benchInBrowser({ root, folder }: Bench): Promise<readonly Measured[]> {
  const built = await builtPage(root, folder, 'page');
  const browser = await chromium.launch(await launchOptions());
  try {
    return await hosted(built, async (url) => {
      const page = await browser.newPage();
      await page.goto(url);
      const replay = await page.evaluate(() =>
        (globalThis as unknown as { benches: PageBenches }).benches.timeReplay(),
      );
      const queue = await page.evaluate(async (cards) => {
        const { fillStore, timeQueue } = (globalThis as unknown as { benches: PageBenches }).benches;
        await fillStore(cards);
        return timeQueue(cards);
      }, CARDS);
      const restoreMs = SLOWER * (await processorMsOfRestore(page));
      return [
        {
          what: 'backup of 60,000 reviews restored, at a quarter of the speed',
          measured: milliseconds(restoreMs),
          budget: '10 s',
        },
        row('due queue, 100,000 cards, its due cards read from IndexedDB', queue.dueRead),
        row('due queue, 100,000 cards, from IndexedDB to the first card', queue.whole),
        row('  of it, all cards read from IndexedDB', queue.allRead),
        row('replay of 100,000 reviews, in a worker', replay.inWorker),
        row('  with the log handed over and the rows handed back', replay.withHandOver),
      ];
    });
  } finally {
    await browser.close();
  }
}

/**
 * Measures the processor time of all processes of Chromium together, because DevTools cannot slow down a worker or the
 * process that writes to the disk. Other programs on the machine hardly change this time.
 */
async function processorMsOfRestore(page: Page): Promise<number> {
  await page.evaluate(() => (globalThis as unknown as { benches: PageBenches }).benches.prepareBackup(60_000, 3000));
  const devTools = await page.context().browser()?.newBrowserCDPSession();
  if (devTools === undefined) throw new Error('the page has no browser');
  const usedMs = async (): Promise<number> => {
    const { processInfo } = await devTools.send('SystemInfo.getProcessInfo');
    return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime * 1000, 0);
  };
  const before = await usedMs();
  await page.evaluate(() => (globalThis as unknown as { benches: PageBenches }).benches.restore());
  return (await usedMs()) - before;
}

const row = (what: string, ms: number): Measured => ({ what, measured: milliseconds(ms), budget: '' });

/** Measures how quickly the card list responds to a keystroke in its search field. */
import { distFolder } from '#tests/support/built-site.ts';
import { type BenchContext, measureInChromium } from './bench-run.ts';
import type { BenchResult } from './measure.ts';
import { openDeviceWithBackup } from './returning-learner.ts';
import { throttleCpu } from './throttle.ts';
import { buildTapRow } from './turns.ts';
import { createYearLearnerBackup } from './year-learner.ts';

export const benchOwnCards = (bench: BenchContext): AsyncIterable<BenchResult> =>
  measureInChromium(distFolder, async function* (browser, url) {
    const page = await openDeviceWithBackup(
      browser,
      url,
      await createYearLearnerBackup(bench.root, bench.effort.scale),
    );
    await page.goto(`${url}cards/?all`);
    await page.getByRole('button', { name: 'Select', exact: true }).waitFor();
    await throttleCpu(page);
    const query = bench.effort.scale < 1 ? 'qu' : 'question 12 topic3';
    yield buildTapRow(
      'a key in Cards after a year',
      await page.evaluate((text) => stopwatch.timedKeys(text), query),
      50,
    );
  });

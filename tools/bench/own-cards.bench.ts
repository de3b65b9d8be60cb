/** Measures a keystroke in the list of cards. */
import { dist } from '#tests/support/built-site.ts';
import { type Bench, inChromium } from './bench-run.ts';
import type { Measured } from './measure.ts';
import { deviceWith } from './returning-learner.ts';
import { slowDown } from './throttle.ts';
import { tapRow } from './turns.ts';
import { yearLearner } from './year-learner.ts';

export const benchOwnCards = (bench: Bench): AsyncIterable<Measured> =>
  inChromium(dist, async function* (browser, url) {
    const page = await deviceWith(browser, url, await yearLearner(bench));
    await page.goto(`${url}cards/?all`);
    await page.getByRole('button', { name: 'Select', exact: true }).waitFor();
    await slowDown(page);
    const text = bench.patience.scale < 1 ? 'qu' : 'question 12 topic3';
    yield tapRow('a key in Cards after a year', await page.evaluate((typed) => stopwatch.timedKeys(typed), text), 50);
  });

/** Measures the taps and keys of a lesson, a check and the search, with a slowed-down processor. */
import type { Browser, Page } from '@playwright/test';
import { openItem, putTogether } from '#tests/e2e/support/check-taker.ts';
import { openApp } from '#tests/support/browser.ts';
import { dist } from '#tests/support/built-site.ts';
import { type Bench, hosted, inChromium } from './bench-run.ts';
import { type Measured, median } from './measure.ts';
import { deviceWith, returningLearner } from './returning-learner.ts';
import { phoneWindow, slowDown } from './slow-down.ts';
import { addStopwatch } from './stopwatch.ts';
import { comparedRows, inTurns, tapRow } from './turns.ts';
import { sitesOf } from './versions.ts';

const sections = ['5.1/two-machines-is-enough', '5.1/slow-or-dead'];
/** Versions differ in how many steps a section has, so all of them go only this far. */
const STEPS_OF_SECTION = 4;

export async function* benchTaps(bench: Bench): AsyncIterable<Measured> {
  const { loads, grades, scale } = bench.patience;
  const backup = await returningLearner(bench.root);
  yield* inChromium(dist, async function* (browser, url) {
    const steps = await inTurns(sitesOf(bench), loads, ({ root }) => hosted(root, (base) => timeSteps(browser, base)));
    yield tapRow('a step of a lesson', steps[0]?.results.flat() ?? [], 80);
    yield* comparedRows('a step of a lesson', steps, median).slice(1);
    const page = await deviceWith(browser, url, backup);
    await slowDown(page);
    yield tapRow('an answer in a check', await timeAnswers(page, url, scale < 1 ? 1 : Math.min(grades, 20)));
    await openApp(page, `${url}search/?q=clock`);
    await page
      .getByText(/^\d+ results$/)
      .first()
      .waitFor();
    const times = await page.evaluate(
      (text) => stopwatch.timedKeys(text),
      scale < 1 ? 'le' : 'leader election timeout',
    );
    yield tapRow('a key in the search', times);
  });
}

/** Goes through the text of sections with the bar of steps, which needs no answers to the questions on the way. */
async function timeSteps(browser: Browser, url: string): Promise<readonly number[]> {
  // Otherwise the taps would compete with the download of the whole course.
  const page = await browser.newPage({ ...phoneWindow, serviceWorkers: 'block' });
  await addStopwatch(page);
  await slowDown(page);
  const times: number[] = [];
  for (const section of sections) {
    await openApp(page, `${url}learn/${section}/`);
    const timeInPage = async (most: number) => {
      // The learner reads the first step before they go on.
      await new Promise((resolve) => setTimeout(resolve, 1000));
      const steps = [...document.querySelectorAll<HTMLElement>('nav button[aria-label^="Go to step"]')];
      const taken: number[] = [];
      for (const step of steps.filter((each) => !each.ariaCurrent).slice(0, most))
        taken.push(
          await stopwatch.timed(
            () => step.click(),
            () => step.ariaCurrent || !step.isConnected,
          ),
        );
      return taken;
    };
    const taken = await page.evaluate(timeInPage, STEPS_OF_SECTION);
    if (taken.length === 0) throw new Error('The section has no bar of steps.');
    times.push(...taken);
  }
  await page.close();
  return times;
}

/** Times the tap that sends an answer, until its verdict is painted. */
async function timeAnswers(page: Page, url: string, count: number): Promise<readonly number[]> {
  const times: number[] = [];
  while (times.length < count) {
    if (times.length % 10 === 0) {
      await openApp(page, `${url}check/5.${1 + times.length / 10}/`);
      await page.getByRole('button', { name: 'Start', exact: true }).click();
    }
    await page.getByRole('button', { name: 'Think so' }).waitFor();
    await putTogether(page, await openItem(page, `5.${1 + Math.floor(times.length / 10)}`), true);
    const timeInPage = async () => {
      const { timed, until, usable } = stopwatch;
      const send = await until(() => usable('Think so'));
      return timed(
        () => send.click(),
        () => document.querySelector('main')?.textContent?.includes('Right.'),
      );
    };
    times.push(await page.evaluate(timeInPage));
    await page.getByRole('img', { name: `${((times.length - 1) % 10) + 1} answered` }).waitFor();
    await page.getByRole('button', { name: /^(Next|See the result)$/ }).click();
  }
  return times;
}

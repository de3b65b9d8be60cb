/** Measures the taps and keys of a lesson, a check and the search, with a slowed-down processor. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser } from '@playwright/test';
import { openApp } from '#tests/support/browser.ts';
import { dist } from '#tests/support/built-site.ts';
import { type Bench, hosted, inChromium } from './bench-run.ts';
import { sharedBank, timeAnswers } from './check-answers.ts';
import type { Measured } from './measure.ts';
import { deviceWith, returningLearner } from './returning-learner.ts';
import { phoneWindow, slowDown } from './throttle.ts';
import { addStopwatch } from './stopwatch.ts';
import { comparedTapRows, inTurns, tapRow } from './turns.ts';
import { sitesOf, THIS_VERSION } from './versions.ts';

/** Steps differ in their cost, so we take sections that begin with the same steps as in the last release. */
const sections = ['5.2/what-counts-as-committed', '5.1/why-the-last-tenth-is-slowest'];
const STEPS_OF_SECTION = 4;

export async function* benchTaps(bench: Bench): AsyncIterable<Measured> {
  const { scale } = bench.patience;
  const backup = await returningLearner(bench.root);
  yield* inChromium(dist, async function* (browser, url) {
    yield* compareVersions(bench, browser);
    const page = await deviceWith(browser, url, backup);
    await slowDown(page);
    await openApp(page, `${url}search/?q=clock`);
    await page
      .getByText(/^\d+ results$/)
      .first()
      .waitFor();
    const times = await page.evaluate(
      (text) => stopwatch.timedKeys(text),
      scale < 1 ? 'le' : 'leader election timeout',
    );
    yield tapRow('a key in the search', times, 50);
    yield tapRow('from the last key to the search results', await page.evaluate(timeResults));
  });
}

/** Runs in the page. Each query is the title of its first result. */
async function timeResults(): Promise<readonly number[]> {
  const field = await stopwatch.until(() => document.querySelector<HTMLInputElement>('input[type=search]'));
  const times: number[] = [];
  for (const value of ['raft', 'leader election', 'latency', 'consensus', 'partial failure']) {
    const type = (): boolean => Object.assign(field, { value }).dispatchEvent(new Event('input', { bubbles: true }));
    times.push(
      await stopwatch.timed(type, () => document.querySelector('main ol a')?.textContent.toLowerCase() === value),
    );
  }
  return times;
}

async function* compareVersions(bench: Bench, browser: Browser): AsyncIterable<Measured> {
  // An early release lacks these sections or has them as texts, so it gets no ratio.
  const sites = sitesOf(bench).filter(({ root }) => sections.every((section) => isInSteps(root, section)));
  if (sites[0]?.name !== THIS_VERSION) throw new Error(`The bench needs ${sections.join(' and ')} in steps.`);
  const { loads } = bench.patience;
  const steps = await inTurns(sites, loads, ({ root }) => hosted(root, (url) => timeSteps(browser, url)));
  yield* comparedTapRows('a step of a lesson', steps, (times) => times);
  const answers = await inTurns(sites, loads, (site) =>
    hosted(site.root, (url) => timeAnswers(browser, url, sharedBank(site, sites))),
  );
  yield* comparedTapRows('an answer in a check', answers, (times) => times);
}

function isInSteps(site: string, section: string): boolean {
  const file = join(site, 'learn', section, 'index.html');
  return existsSync(file) && readFileSync(file, 'utf8').includes('data-step=');
}

async function timeSteps(browser: Browser, url: string): Promise<readonly number[]> {
  // Otherwise the taps would compete with the download of the whole course.
  const page = await browser.newPage({ ...phoneWindow, serviceWorkers: 'block' });
  await addStopwatch(page);
  await slowDown(page);
  const times: number[] = [];
  for (const section of sections) {
    await openApp(page, `${url}learn/${section}/`);
    times.push(...(await page.evaluate(goOnInPage, STEPS_OF_SECTION)));
  }
  await page.close();
  return times;
}

/** Goes on by the key for Next, which saves the place like the button, but needs no answers to the questions. */
async function goOnInPage(count: number): Promise<readonly number[]> {
  // The learner reads the first step before they go on.
  await new Promise((resolve) => setTimeout(resolve, 1000));
  const press = () => document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
  const times: number[] = [];
  // At an open question, the first press only shows the answer.
  for (let presses = 0; presses < 2 * count && times.length < count; presses++) {
    const step = document.querySelector('[data-step]');
    const time = await stopwatch.timed(press, () => true);
    if (step?.isConnected === false) times.push(time);
  }
  if (times.length < count) throw new Error('The key did not lead to the next step.');
  return times;
}

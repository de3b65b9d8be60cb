/** Measures what thousands of own cards cost: opening Today, a keystroke in the list of cards, and the heap. */
import type { Browser, Page } from '@playwright/test';
import { randomFrom } from '#base/random.ts';
import { ownCardId } from '#content/own-card-id.ts';
import type { EventBody, LogEvent } from '#progress/event.ts';
import { newEvents } from '#progress/log-end.ts';
import { textsWritten } from '#progress/writing-edits.ts';
import { DAY_MS } from '#scheduling/study-day.ts';
import { writeBackup } from '#storage/backup-text.ts';
import { restoreBackup } from '#tests/support/browser.ts';
import { dist } from '#tests/support/built-site.ts';
import { type Bench, inChromium, repeated } from './bench-run.ts';
import { counted, type Measured, median, milliseconds, quantile } from './measure.ts';
import { returningLearner } from './returning-learner.ts';
import { slowDown } from './slow-down.ts';

/** This share of the own cards has been graded once, because Today reads the schedule of every started card. */
const STARTED_SHARE = 0.05;

export async function* benchOwnCards({ root, patience: { loads, scale } }: Bench): AsyncIterable<Measured> {
  const learner = await returningLearner(root);
  yield* inChromium(dist, async function* (browser, url) {
    let without = 0;
    for (const count of [0, 2_000, 20_000].map((size) => Math.round(size * scale))) {
      const page = await deviceWith(browser, url, withOwnCards(learner, count));
      // The first start does not count, because the browser compiles the scripts then.
      const today = median((await repeated(loads + 1, () => timeToday(page, url))).slice(1));
      const what = `${counted(count)} own cards, 4× CPU`;
      without ||= today;
      const ratio = count === 0 ? '' : ` (${(today / without).toFixed(2)}×)`;
      yield { what: `${what}: Today`, measured: milliseconds(today) + ratio, budget: count === 0 ? '' : '≤ 1.3×' };
      if (count > 0) yield* measureList(page, url, what);
      await page.context().close();
    }
  });
}

/** Adds an import of `count` cards, each of about 200 characters, to a backup. */
function withOwnCards(backup: string, count: number): string {
  const random = randomFrom(count);
  const words = (length: number) => Array.from({ length }, () => Math.floor(36 ** 5 * random()).toString(36)).join(' ');
  const edits = Array.from({ length: count }, (_, index) => ({
    key: index.toString(36).padStart(11, 'k'),
    texts: {
      prompt: `Question ${index}: ${words(12)}?`,
      answer: words(20),
      tags: `topic${index % 50}`,
      import: 'deck.csv',
    },
  }));
  const grades = edits.slice(0, count * STARTED_SHARE).map(({ key }): EventBody => ({
    kind: 'cardGraded',
    card: ownCardId(key, 'front'),
    major: 1,
    during: 'review',
    elapsedMs: 5000,
    grade: 'easy',
    dueDay: 0,
    memoryBefore: 'computed again',
    retention: 0.9,
  }));
  const time = { at: Date.now() - 2 * DAY_MS, offset: 0 };
  const end = { device: 'laptop', nextSeq: 1, nextTick: 0 };
  const added = newEvents(end, [], [...textsWritten('ownCard', edits, 'import'), ...grades], time, 'bench').events;
  const [, ...lines] = backup.trimEnd().split('\n');
  return writeBackup([...lines.map((line) => JSON.parse(line) as LogEvent), ...added], 'laptop', Date.now());
}

async function deviceWith(browser: Browser, url: string, backup: string): Promise<Page> {
  const page = await (await browser.newContext({ viewport: { width: 360, height: 740 } })).newPage();
  page.setDefaultTimeout(300_000);
  await restoreBackup(page, url, backup);
  await page.evaluate(() => navigator.serviceWorker.ready);
  await slowDown(page);
  return page;
}

/** The time from the start of the navigation until an element with this selector is in the page. */
async function timeUntil(page: Page, address: string, selector: string): Promise<number> {
  await page.goto(address, { waitUntil: 'commit' });
  const time = await page.waitForFunction((wanted) => document.querySelector(wanted) && performance.now(), selector);
  return Number(await time.jsonValue());
}

const timeToday = (page: Page, url: string): Promise<number> => timeUntil(page, url, 'main a[href*="review/"]');

async function* measureList(page: Page, url: string, what: string): AsyncIterable<Measured> {
  const opened = await timeUntil(page, `${url}cards/`, 'ul[aria-label=Cards]');
  yield { what: `${what}: the list opens`, measured: milliseconds(opened), budget: '' };
  const times = await page.evaluate(timeKeystrokes, 'question 12 topic3');
  const measured = `${milliseconds(median(times))}, ${milliseconds(quantile(times, 0.95))}`;
  yield { what: `${what}: a keystroke in the list, median and p95`, measured, budget: '≤ 50 ms' };
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('HeapProfiler.collectGarbage');
  const { usedSize } = await devTools.send('Runtime.getHeapUsage');
  yield {
    what: `${what}: the heap with the list open`,
    measured: `${Math.round(usedSize / 2 ** 20)} MB`,
    budget: '≤ 150 MB',
  };
}

/** Runs in the page. Types a text and deletes it again, and times each key until its frame is painted. */
async function timeKeystrokes(text: string): Promise<readonly number[]> {
  const field = document.querySelector<HTMLInputElement>('input[type=search]');
  if (!field) throw new Error('The list has no search field.');
  const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const typed = Array.from(text, (_, index) => text.slice(0, index + 1));
  const times: number[] = [];
  for (const value of [...typed, ...typed.toReversed().slice(1), '']) {
    await painted();
    const start = performance.now();
    field.value = value;
    field.dispatchEvent(new Event('input', { bubbles: true }));
    await painted();
    times.push(performance.now() - start);
  }
  return times;
}

/** Measures a first visit on a slow network with a slowed-down processor. Both are really slowed, and not simulated. */
import { type Browser, chromium } from '@playwright/test';
import { serve } from '#build/serve.mjs';
import { LAST_RELEASE } from '#tests/support/other-commits.ts';
import { type BenchContext, getBenchLaunchOptions } from './bench-run.ts';
import { buildBenchPage } from './build-page.ts';
import type { BenchResult } from './measure.ts';
import { phonePageOptions, throttleCpu, throttleNetwork } from './throttle.ts';
import { addStopwatch } from './stopwatch.ts';
import { buildComparisonRows, measureInTurns } from './turns.ts';
import { prepareBenchSites } from './versions.ts';

interface Visit {
  readonly paintMs: number;
  /** When the page works. On Today, that is when the first question has taken an answer. */
  readonly worksMs: number;
  readonly shift: number;
}

const BARE = 'a bare Preact page';
const FIRST_SECTION = 'learn/5.1/two-machines-is-enough/';
const otherPages = {
  review: 'review/',
  section: 'learn/5.1/slow-or-dead/',
  'paragraph of an article': 'learn/5.2/operating-etcd/#fsync-decides',
};

export async function* benchPages(bench: BenchContext): AsyncIterable<BenchResult> {
  const { loads, scale } = bench.effort;
  const folders = [
    ...prepareBenchSites(bench),
    { name: BARE, root: await buildBenchPage(bench.root, bench.folder, 'floor') },
  ];
  const sites = await Promise.all(folders.map(async ({ name, root }) => ({ name, ...(await serve({ root })) })));
  const browser = await chromium.launch(await getBenchLaunchOptions());
  try {
    // The first turn does not count, because the browser is still starting and the servers compress their files.
    if (loads > 1) await measureInTurns(sites, 1, ({ url }) => visit(browser, url));
    const all = await measureInTurns(sites, loads, ({ url }) => visit(browser, url));
    const what = 'first visit, slow 4G, 4× CPU';
    const apps = all.filter(({ name }) => name !== BARE);
    yield* buildComparisonRows(`${what}: largest paint`, all, ({ paintMs }) => paintMs, { [BARE]: 1 });
    yield* buildComparisonRows(`${what}: the first question can be answered`, apps, ({ worksMs }) => worksMs, {
      [LAST_RELEASE]: 1,
    });
    yield shiftRow(what, all[0]?.results ?? []);
    const appSites = sites.filter(({ name }) => name !== BARE);
    const sections = await measureInTurns(appSites, loads, ({ url }) => visit(browser, url + FIRST_SECTION));
    yield* buildComparisonRows(`${what}: the first section works`, sections, ({ worksMs }) => worksMs, {
      [LAST_RELEASE]: 1,
    });
    for (const [name, path] of scale < 1 ? [] : Object.entries(otherPages)) {
      const own = await measureInTurns(sites.slice(0, 1), Math.min(loads, 3), ({ url }) => visit(browser, url + path));
      yield* buildComparisonRows(`first visit to a ${name}: largest paint`, own, ({ paintMs }) => paintMs);
      yield shiftRow(`first visit to a ${name}`, own[0]?.results ?? []);
    }
  } finally {
    await Promise.all([browser.close(), ...sites.map(({ close }) => close())]);
  }
}

const shiftRow = (what: string, visits: readonly Visit[]): BenchResult => ({
  what: `${what}: layout shift, at most`,
  measured: Math.max(...visits.map(({ shift }) => shift)).toFixed(3),
  budget: '≤ 0.01',
});

async function visit(browser: Browser, url: string): Promise<Visit> {
  const page = await browser.newPage(phonePageOptions);
  try {
    await Promise.all([throttleCpu(page), throttleNetwork(page), addStopwatch(page)]);
    await page.addInitScript(watchVisit);
    await page.goto(url, { waitUntil: 'commit' });
    return await page.evaluate(() => Reflect.get(globalThis, 'visit') as Promise<Visit>);
  } finally {
    await page.context().close();
  }
}

/** Runs in the page, before its own scripts. */
function watchVisit(): void {
  const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
  const entriesOf = (type: string) => {
    const observer = new PerformanceObserver(() => {});
    observer.observe({ type, buffered: true });
    return observer.takeRecords() as (PerformanceEntry & { readonly value?: number })[];
  };
  const watch = async (): Promise<Visit> => {
    // Preact stores its tree in the property `__k` of the element that it renders into.
    while (!Object.hasOwn(document.querySelector('#app') ?? {}, '__k')) await pause(10);
    // Earlier releases ask with radio buttons, whose button has to come on. In this version, a tap answers from now on.
    if (location.pathname === '/' && document.querySelector('input[type=radio]')) {
      document.querySelector<HTMLElement>('input[type=radio]')?.click();
      await stopwatch.until(() => stopwatch.usable('See what happened'));
    }
    const worksMs = await stopwatch.painted();
    // What the app loads next may still paint something larger, or move the page.
    do await pause(800);
    while (entriesOf('largest-contentful-paint').length === 0);
    return {
      worksMs,
      paintMs: entriesOf('largest-contentful-paint').at(-1)?.startTime ?? Number.NaN,
      shift: entriesOf('layout-shift').reduce((sum, { value = 0 }) => sum + value, 0),
    };
  };
  Object.assign(globalThis, { visit: watch() });
}

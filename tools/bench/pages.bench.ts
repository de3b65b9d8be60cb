/** Measures a first visit with a slow network and a slow CPU. Both are actually throttled, rather than estimated. */
import { type Browser, chromium } from '@playwright/test';
import { serve } from '#build/hosting/serve.mjs';
import { LAST_RELEASE } from '#tests/support/other-commits.ts';
import { type BenchContext, getBenchLaunchOptions } from './bench-run.ts';
import { buildBenchPage } from './build-page.ts';
import type { BenchResult } from './measure.ts';
import { phonePageOptions, throttleCpu, throttleNetwork } from './throttle.ts';
import { addStopwatch } from './stopwatch.ts';
import { buildComparisonRows, measureInTurns } from './turns.ts';
import { prepareBenchSites } from './versions.ts';

interface VisitMetrics {
  /** The time of the largest contentful paint. */
  readonly paintMs: number;
  /** When the page becomes interactive, which is the first paint after the app has rendered. */
  readonly interactiveMs: number;
  /** The cumulative layout shift. */
  readonly layoutShift: number;
}

const BASELINE_NAME = 'a bare Preact page';
const FIRST_SECTION_PATH = 'learn/5.1/two-machines-is-enough/';
const otherPages = {
  review: 'review/',
  section: 'learn/5.1/slow-or-dead/',
  'paragraph of an article': 'learn/5.2/operating-etcd/#fsync-decides',
};

export async function* benchPages(bench: BenchContext): AsyncIterable<BenchResult> {
  const { loads, scale } = bench.effort;
  const folders = [
    ...prepareBenchSites(bench),
    { name: BASELINE_NAME, root: await buildBenchPage(bench.root, bench.tempFolder, 'floor') },
  ];
  const sites = await Promise.all(folders.map(async ({ name, root }) => ({ name, ...(await serve({ root })) })));
  const browser = await chromium.launch(await getBenchLaunchOptions());
  try {
    // A warm-up turn that isn't counted, because the browser is still starting and the servers are compressing their
    // files.
    if (loads > 1) await measureInTurns(sites, 1, ({ url }) => measureVisit(browser, url));
    const allSeries = await measureInTurns(sites, loads, ({ url }) => measureVisit(browser, url));
    const what = 'first visit, slow 4G, 4× CPU';
    const appSeries = allSeries.filter(({ name }) => name !== BASELINE_NAME);
    yield* buildComparisonRows(`${what}: largest paint`, allSeries, ({ paintMs }) => paintMs, { [BASELINE_NAME]: 1 });
    yield* buildComparisonRows(
      `${what}: the first question can be answered`,
      appSeries,
      ({ interactiveMs }) => interactiveMs,
      { [LAST_RELEASE]: 1 },
    );
    yield buildLayoutShiftRow(what, allSeries[0]?.results ?? []);
    const appSites = sites.filter(({ name }) => name !== BASELINE_NAME);
    const sectionSeries = await measureInTurns(appSites, loads, ({ url }) =>
      measureVisit(browser, url + FIRST_SECTION_PATH),
    );
    yield* buildComparisonRows(
      `${what}: the first section works`,
      sectionSeries,
      ({ interactiveMs }) => interactiveMs,
      { [LAST_RELEASE]: 1 },
    );
    for (const [name, path] of scale < 1 ? [] : Object.entries(otherPages)) {
      // These pages are only measured in this version, which is the first site.
      const pageSeries = await measureInTurns(sites.slice(0, 1), Math.min(loads, 3), ({ url }) =>
        measureVisit(browser, url + path),
      );
      yield* buildComparisonRows(`first visit to a ${name}: largest paint`, pageSeries, ({ paintMs }) => paintMs);
      yield buildLayoutShiftRow(`first visit to a ${name}`, pageSeries[0]?.results ?? []);
    }
  } finally {
    await Promise.all([browser.close(), ...sites.map(({ close }) => close())]);
  }
}

const buildLayoutShiftRow = (what: string, visits: readonly VisitMetrics[]): BenchResult => ({
  what: `${what}: layout shift, at most`,
  measured: Math.max(...visits.map(({ layoutShift }) => layoutShift)).toFixed(3),
  budget: '≤ 0.01',
});

async function measureVisit(browser: Browser, url: string): Promise<VisitMetrics> {
  const page = await browser.newPage(phonePageOptions);
  try {
    await Promise.all([throttleCpu(page), throttleNetwork(page), addStopwatch(page)]);
    await page.addInitScript(watchVisit);
    await page.goto(url, { waitUntil: 'commit' });
    return await page.evaluate(() => Reflect.get(globalThis, 'visit') as Promise<VisitMetrics>);
  } finally {
    await page.context().close();
  }
}

/** Runs in the page, before the page's own scripts. Exposes a promise of the metrics as the global `visit`. */
function watchVisit(): void {
  const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
  const readPerformanceEntries = (type: string) => {
    const observer = new PerformanceObserver(() => {});
    observer.observe({ type, buffered: true });
    return observer.takeRecords() as (PerformanceEntry & { readonly value?: number })[];
  };
  const watch = async (): Promise<VisitMetrics> => {
    // Preact stores its tree in the property `__k` of the element that it renders into.
    while (!Object.hasOwn(document.querySelector('#app') ?? {}, '__k')) await pause(10);
    const interactiveMs = await stopwatch.painted();
    // Wait a little longer, because whatever the app loads next may paint something larger or shift the layout.
    do await pause(800);
    while (readPerformanceEntries('largest-contentful-paint').length === 0);
    return {
      interactiveMs,
      paintMs: readPerformanceEntries('largest-contentful-paint').at(-1)?.startTime ?? Number.NaN,
      layoutShift: readPerformanceEntries('layout-shift').reduce((sum, { value = 0 }) => sum + value, 0),
    };
  };
  Object.assign(globalThis, { visit: watch() });
}

/** Measures a first visit with a slow network and a slow CPU. Both are actually throttled, rather than estimated. */
import { join } from 'node:path';
import { type Browser, chromium } from '@playwright/test';
import preact from '@preact/preset-vite';
import { build } from 'vite';
import { serve } from '#build/hosting/serve.mjs';
import { LAST_RELEASE } from '#tests/support/other-commits.ts';
import { type BenchContext, getBenchLaunchOptions } from './bench-run.ts';
import type { BenchResult } from './measure.ts';
import { phonePageOptions, throttleCpu, throttleNetwork } from './throttle.ts';
import { addStopwatch } from './stopwatch.ts';
import { type BenchSeries, buildComparisonRows, measureInTurns } from './turns.ts';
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
const MAX_OTHER_PAGE_TURNS = 5;
/** The pages that someone may follow a link to, instead of starting at Today. */
const otherPages = {
  'a review': 'review/',
  'a lesson': 'learn/5.1/slow-or-dead/',
  'a paragraph of an article': 'learn/5.2/operating-etcd/#fsync-decides',
};

export async function* benchFirstVisit(bench: BenchContext): AsyncIterable<BenchResult> {
  const { turns } = bench.effort;
  const folders = [...prepareBenchSites(bench), { name: BASELINE_NAME, root: await buildBaselinePage(bench) }];
  const sites = await Promise.all(folders.map(async ({ name, root }) => ({ name, ...(await serve({ root })) })));
  const browser = await chromium.launch(await getBenchLaunchOptions());
  try {
    // A warm-up turn that isn't counted, because the browser is still starting and the servers are compressing their
    // files.
    if (turns > 1) await measureInTurns(sites, 1, ({ url }) => measureVisit(browser, url));
    yield* buildVisitRows('Today', await measureInTurns(sites, turns, ({ url }) => measureVisit(browser, url)));
    const appSites = sites.filter(({ name }) => name !== BASELINE_NAME);
    for (const [name, path] of Object.entries(otherPages)) {
      const series = await measureInTurns(appSites, Math.min(turns, MAX_OTHER_PAGE_TURNS), ({ url }) =>
        measureVisit(browser, url + path),
      );
      yield* buildVisitRows(name, series);
    }
  } finally {
    await Promise.all([browser.close(), ...sites.map(({ close }) => close())]);
  }
}

/** Builds the page in `floor` in the same way as the app, and returns the output folder. */
async function buildBaselinePage({ root, tempFolder }: BenchContext): Promise<string> {
  const outDir = join(tempFolder, 'floor');
  await build({
    configFile: false,
    root: join(root, 'tools/bench/floor'),
    logLevel: 'error',
    plugins: [preact({ reactAliasesEnabled: false })],
    build: { outDir, emptyOutDir: true, target: 'es2022', modulePreload: { polyfill: false } },
  });
  return outDir;
}

function buildVisitRows(page: string, series: readonly BenchSeries<VisitMetrics>[]): readonly BenchResult[] {
  const layoutShifts = series[0]?.results.map(({ layoutShift }) => layoutShift) ?? [];
  return [
    ...buildComparisonRows(`${page}: largest paint`, series, ({ paintMs }) => paintMs, { [BASELINE_NAME]: 1 }),
    ...buildComparisonRows(`${page}: it works`, series, ({ interactiveMs }) => interactiveMs, { [LAST_RELEASE]: 1 }),
    { what: `${page}: layout shift, at most`, measured: Math.max(...layoutShifts).toFixed(3), budget: '≤ 0.01' },
  ];
}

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

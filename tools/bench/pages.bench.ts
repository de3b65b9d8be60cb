import lighthouse from 'lighthouse';
import { createProfileFolder, removeProfiles } from '#tests/support/browser-profile.ts';
import { dist } from '#tests/support/built-site.ts';
import { startDebuggableChromium } from '#tests/support/debuggable-chromium.ts';
import { type Bench, hosted, repeated } from './bench-run.ts';
import { builtPage } from './built-page.ts';
import { type Measured, median, milliseconds } from './measure.ts';

interface Load {
  /** From 0 to 100. */
  readonly performance: number;
  readonly accessibility: number;
  readonly paintMs: number;
  readonly blockedMs: number;
  readonly shift: number;
}

const pages = [
  { name: 'home', path: '' },
  { name: 'review', path: 'review/' },
  { name: 'section', path: 'learn/5.1/slow-or-dead/' },
] as const;

/** The largest text or picture of a page may take this many times as long as on a bare page. */
const LONGEST_PAINT_RATIO = 1.1;

/** Lighthouse simulates the network, so the median of three loads is enough. */
const MOST_LOADS = 3;

/** Runs Lighthouse with its mobile preset on the most common first pages, and on a bare Preact page for comparison. */
export async function* benchPages({ root, folder, patience: { loads, scale } }: Bench): AsyncIterable<Measured> {
  const load = (url: string) =>
    repeated(Math.min(loads, MOST_LOADS), () => withNewBrowser((port) => loadOnce(url, port)));
  const floor = await hosted(await builtPage(root, folder, 'floor'), load);
  const longestPaintMs = LONGEST_PAINT_RATIO * median(floor.map(({ paintMs }) => paintMs));
  yield* rowsOf('bare Preact page', floor, null);
  for (const { name, path } of pages.slice(0, Math.ceil(scale * pages.length)))
    yield* rowsOf(name, await hosted(dist, (url) => load(url + path)), longestPaintMs);
}

const quiet = [
  '--no-default-browser-check',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-extensions',
  '--disable-sync',
  '--mute-audio',
];

/** Starts a browser with an empty profile, and passes the port of its DevTools to `use`. */
async function withNewBrowser<Value>(use: (port: number) => Promise<Value>): Promise<Value> {
  const profile = await createProfileFolder();
  const { address, kill } = await startDebuggableChromium(profile, quiet);
  try {
    return await use(Number(new URL(address).port));
  } finally {
    await kill();
    await removeProfiles(profile);
  }
}

async function loadOnce(url: string, port: number): Promise<Load> {
  const result = await lighthouse(url, {
    port,
    logLevel: 'silent',
    output: 'json',
    disableFullPageScreenshot: true,
    onlyCategories: ['performance', 'accessibility'],
  });
  if (!result || result.lhr.runtimeError)
    throw new Error(`Lighthouse could not load ${url}: ${result?.lhr.runtimeError?.message ?? 'no result'}`);
  const { categories, audits } = result.lhr;
  const value = (audit: string) => audits[audit]?.numericValue ?? Number.NaN;
  const score = (category: string) => 100 * (categories[category]?.score ?? Number.NaN);
  return {
    performance: score('performance'),
    accessibility: score('accessibility'),
    paintMs: value('largest-contentful-paint'),
    blockedMs: value('total-blocking-time'),
    shift: value('cumulative-layout-shift'),
  };
}

/** If `longestPaintMs` is null, this is the bare page, which has no budgets. */
function rowsOf(name: string, loads: readonly Load[], longestPaintMs: number | null): readonly Measured[] {
  const middle = (key: keyof Load) => median(loads.map((load) => load[key]));
  const row = (what: string, measured: string, budget: string): Measured => ({
    what: `${name}: ${what}`,
    measured,
    budget: longestPaintMs === null ? '' : budget,
  });
  return [
    row('largest contentful paint', seconds(middle('paintMs')), `≤ ${seconds(longestPaintMs ?? 0)}`),
    row('performance', middle('performance').toFixed(0), ''),
    row('accessibility', middle('accessibility').toFixed(0), ''),
    row('total blocking time', milliseconds(middle('blockedMs')), '≤ 50 ms'),
    row('cumulative layout shift', middle('shift').toFixed(3), '≤ 0.01'),
  ];
}

const seconds = (ms: number): string => `${(ms / 1000).toFixed(2)} s`;

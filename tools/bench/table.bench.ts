import { type Browser, chromium } from '@playwright/test';
import { startRound } from '#tests/e2e/support/puzzle-player.ts';
import { openApp } from '#tests/support/browser.ts';
import { type BenchContext, getBenchLaunchOptions, withServedFolder } from './bench-run.ts';
import type { BenchResult } from './measure.ts';
import { phonePageOptions, throttleCpu } from './throttle.ts';
import { addStopwatch } from './stopwatch.ts';
import { buildTapComparisonRows, measureInTurns } from './turns.ts';
import { prepareBenchSites } from './versions.ts';

/** Seven Raft servers and their client, which is the fullest board that the lab can show. */
const fullBoard = 'lab/#protocol=raft&size=7&seed=1&rounds=50&time=900';

/** For each thing that is tapped, the milliseconds from every tap until its effect is on the screen. */
interface TapTimes {
  readonly server: readonly number[];
  readonly deliver: readonly number[];
  readonly event: readonly number[];
}

/** How often each thing is tapped in one turn. */
const TAPS = 3;
/** A turn in the lab takes much longer than a start. */
const MOST_TURNS = 9;

const rows = [
  { tapped: 'server', what: 'a tap on a server in the lab' },
  { tapped: 'deliver', what: 'a delivery in the lab' },
  { tapped: 'event', what: 'the next step in the lab' },
] as const;

/** Measures how long the paused lab and the timeline of a puzzle take to answer a tap, with a slowed-down processor. */
export async function benchBoard(bench: BenchContext): Promise<readonly BenchResult[]> {
  const browser = await chromium.launch(await getBenchLaunchOptions());
  try {
    const turns = Math.min(bench.effort.loads, MOST_TURNS);
    const series = await measureInTurns(prepareBenchSites(bench), turns, ({ root }) => timeTaps(browser, root));
    const moves = await measureInTurns(prepareBenchSites(bench), bench.effort.loads, ({ root }) =>
      timeMoves(browser, root),
    );
    return [
      ...rows.flatMap(({ tapped, what }) => buildTapComparisonRows(what, series, (times) => times[tapped])),
      ...buildTapComparisonRows('a move in a puzzle', moves, (times) => times),
    ];
  } finally {
    await browser.close();
  }
}

const timeTaps = (browser: Browser, root: string): Promise<TapTimes> =>
  onPage(browser, root, { path: fullBoard, button: 'History' }, tapInPage);

/** This puzzle has five lanes, and opens with the longest past. A tap may make several single moves. */
const timeMoves = (browser: Browser, root: string): Promise<readonly number[]> =>
  onPage(browser, root, { path: 'puzzles/new-then-old/', button: 'Story' }, moveInPage);

/** Every turn has a new page, so all versions tap through the same moments of the run. It is ready once it has the `button`. */
function onPage<Times>(
  browser: Browser,
  root: string,
  { path, button }: Readonly<Record<'path' | 'button', string>>,
  measure: (count: number) => Promise<Times>,
): Promise<Times> {
  return withServedFolder(root, async (base) => {
    // Otherwise the taps would compete with the download of the whole course.
    const page = await browser.newPage({ ...phonePageOptions, hasTouch: true, serviceWorkers: 'block' });
    try {
      await addStopwatch(page);
      await openApp(page, `${base}${path}`);
      await page.getByRole('button', { name: button, exact: true }).waitFor();
      if (path.startsWith('puzzles/')) await startRound(page);
      await throttleCpu(page);
      return await page.evaluate(measure, TAPS);
    } finally {
      await page.close();
    }
  });
}

async function moveInPage(count: number): Promise<readonly number[]> {
  const drawn = () => document.querySelectorAll('[data-timeline] li').length;
  const times: number[] = [];
  while (times.length < count) {
    [...document.querySelectorAll('button')].find(({ textContent }) => textContent === 'Keep playing')?.click();
    await stopwatch.painted();
    await new Promise((resolve) => setTimeout(resolve, 100));
    const before = drawn();
    const start = performance.now();
    document.querySelector<HTMLElement>('[data-lane][data-makes]')?.click();
    await stopwatch.painted();
    times.push(performance.now() - start);
    if (drawn() === before) throw new Error('a move was not drawn');
  }
  return times;
}

/** Runs in the page, so that the connection to the browser does not add to the times. */
async function tapInPage(count: number): Promise<TapTimes> {
  const buttons = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
  const named = (name: string) =>
    buttons('button').find((button) => (button.ariaLabel ?? button.textContent?.trim()) === name);
  const chosen = () => document.querySelector('dialog[open]');
  /** `hasWorked` is asked after the first frame, because an effect that comes later would be measured too early. */
  const tap = async (button: HTMLElement | undefined, hasWorked: () => boolean): Promise<number> => {
    // What the last tap has left to do does not belong to this one.
    await new Promise((resolve) => setTimeout(resolve, 100));
    const start = performance.now();
    button?.click();
    await stopwatch.painted();
    const time = performance.now() - start;
    if (!button || !hasWorked()) throw new Error(`a tap on ${button?.textContent ?? 'nothing'} had no effect`);
    return time;
  };
  /** Contains the number of the move that happened last, so every move changes it. */
  const shown = () => document.querySelector('[data-moment]')?.textContent;
  const times = { server: [] as number[], deliver: [] as number[], event: [] as number[] };
  while (times.deliver.length < count) {
    const servers = buttons('[data-node]');
    times.server.push(await tap(servers[times.server.length % servers.length], () => chosen() !== null));
    await tap(named('Close'), () => chosen() === null);
    const beforeEvent = shown();
    // Releases up to 1.5.0 have the second label.
    times.event.push(await tap(named('Next step') ?? named('Next event'), () => shown() !== beforeEvent));
    // Between two heartbeats of the leader, nothing is on its way.
    if (named('Messages (0)')) continue;
    await tap(
      buttons('button').find((button) => button.textContent?.startsWith('Messages (')),
      () => chosen() !== null,
    );
    const beforeDelivery = shown();
    times.deliver.push(await tap(named('Deliver'), () => shown() !== beforeDelivery));
  }
  return times;
}

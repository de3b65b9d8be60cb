/**
 * Times taps in the installed app, offline, on a short and a long log. A visit is a script of taps. Every turn runs it
 * on a fresh copy of the device, so it may answer questions and change settings.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { Locator, Page } from '@playwright/test';
import { fixCheckSeed } from '#tests/e2e/support/fixed-seed.ts';
import { openApp } from '#tests/support/browser.ts';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import type { BenchContext } from './bench-run.ts';
import { type BenchDevice, installOnDevices } from './installed-app.ts';
import { createBenchLogs } from './logs.ts';
import { type BenchResult, median } from './measure.ts';
import { withProfileCopy } from './profiles.ts';
import { throttleCpu } from './throttle.ts';
import { buildLabelledRows, type LabelledTimes, measureInTurns } from './turns.ts';

export type Visit = (visitor: Visitor) => Promise<void>;

/** If a visit uses a label several times, the median counts. */
export interface Visitor {
  readonly page: Page;
  /** The folder of the version's built site, which has its content. */
  readonly site: string;
  /** Loads a page, which isn't timed. The path doesn't start with a slash. */
  readonly open: (path: string) => Promise<void>;
  /** Times a tap until its effect is painted. `control` may be a CSS selector. */
  readonly tap: (label: string, control: Locator | string, effect: Effect) => Promise<void>;
  /** Times typing into the search field until the effect is painted, or without one, until the next paint. */
  readonly type: (label: string, text: string, effect?: Effect) => Promise<void>;
}

/**
 * A CSS selector. The effect has happened once the first element that matches has appeared or changed its text. It
 * should need the learner's data, so that a placeholder doesn't count.
 */
export type Effect = string | { readonly selector: string; readonly text: string };

const MAX_TURNS = 7;
/** Lets the previous tap's work finish, and stops the app from mistaking the next one for a double tap. */
const PAUSE_MS = MIN_READING_MS + 100;
const EFFECT_TIMEOUT_MS = 30_000;

export async function* measureVisits(
  bench: BenchContext,
  visitsByName: Readonly<Record<string, Visit>>,
): AsyncIterable<BenchResult> {
  const names = Object.keys(visitsByName);
  const visits = Object.entries(visitsByName).filter(([name]) => bench.visitNames?.includes(name) ?? true);
  if (visits.length === 0) throw new Error(`--only needs one of ${names.join(', ')}.`);
  for (const log of await createBenchLogs(bench, [10])) {
    const devices = await installOnDevices(bench, log.backup);
    const heapSizes: number[] = [];
    for (const [, visit] of visits) {
      const series = await measureInTurns(devices, Math.min(bench.effort.turns, MAX_TURNS), (device) =>
        withProfileCopy(device.profile, async (page) => {
          const times = await runVisit(page, device, visit);
          if (device === devices[0]) heapSizes.push(await measureHeapBytes(page));
          return times;
        }),
      );
      yield* buildLabelledRows(log.name, series);
    }
    const measured = `${Math.round(Math.max(...heapSizes) / 2 ** 20)} MB`;
    yield { what: `${log.name}: the largest heap after a visit`, measured, budget: '' };
  }
}

async function runVisit(page: Page, { url, root }: BenchDevice, visit: Visit): Promise<LabelledTimes> {
  await page.context().setOffline(true);
  await fixCheckSeed(page.context());
  const times = new Map<string, readonly number[]>();
  const record = (label: string, ms: number): void => void times.set(label, [...(times.get(label) ?? []), ms]);
  await visit({
    page,
    site: root,
    open: (path) => openApp(page, url + path),
    tap: async (label, control, effect) =>
      record(label, await timeInput(typeof control === 'string' ? page.locator(control) : control, effect)),
    type: async (label, text, effect) => record(label, await timeInput(page.locator('[type=search]'), effect, text)),
  });
  return Object.fromEntries([...times].map(([label, values]) => [label, median(values)]));
}

/** Taps the control, or types `value` into it. The CPU is only throttled for that input. */
async function timeInput(control: Locator, effect: Effect | undefined, value?: string): Promise<number> {
  const enabledControl = control.and(control.page().locator(':not([aria-disabled=true])')).first();
  await enabledControl.waitFor({ state: 'attached' });
  await delay(PAUSE_MS);
  const restoreSpeed = await throttleCpu(control.page());
  const { selector, text } = typeof effect === 'object' ? effect : { selector: effect, text: '' };
  const ms = await enabledControl.evaluate(timeInputInPage, { selector, text, value, timeoutMs: EFFECT_TIMEOUT_MS });
  await restoreSpeed();
  return ms;
}

/** Runs in the page. */
async function timeInputInPage(
  control: HTMLElement,
  {
    selector,
    text,
    value,
    timeoutMs,
  }: { selector: string | undefined; text: string; value: string | undefined; timeoutMs: number },
): Promise<number> {
  const readText = () => selector && document.querySelector(selector)?.textContent;
  const textBefore = readText();
  const hasEffect = () => selector === undefined || (readText()?.includes(text) && readText() !== textBefore);
  const timeout = new Promise((_, reject) => setTimeout(reject, timeoutMs, new Error(`${selector} didn’t change.`)));
  const startMs = performance.now();
  if (value === undefined) control.click();
  else Object.assign(control, { value }).dispatchEvent(new Event('input', { bubbles: true }));
  await Promise.race([stopwatch.until(hasEffect), timeout]);
  return (await stopwatch.painted()) - startMs;
}

async function measureHeapBytes(page: Page): Promise<number> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('HeapProfiler.collectGarbage');
  return (await devTools.send('Runtime.getHeapUsage')).usedSize;
}

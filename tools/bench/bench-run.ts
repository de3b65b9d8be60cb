import { type Browser, chromium, type LaunchOptions } from '@playwright/test';
import { serve } from '#build/serve.mjs';
import { browserArguments } from '#tests/support/browser.ts';
import { ensureHeadlessChromium } from '#tests/support/chromium.mjs';
import type { BenchResult, BenchEffort } from './measure.ts';

/** What each benchmark gets to work with. */
export interface BenchContext {
  readonly root: string;
  /** A temporary folder, which is deleted at the end. */
  readonly folder: string;
  readonly effort: BenchEffort;
  /** The commits to take turns with. If this is absent, each part uses the commit that its goals name. */
  readonly against?: readonly string[] | undefined;
}

/** A part of the bench. If it has several slow results, it should yield them one by one, so that each shows at once. */
export type Benchmark = (
  bench: BenchContext,
) => Promise<Iterable<BenchResult>> | Iterable<BenchResult> | AsyncIterable<BenchResult>;

/**
 * The bench prefers Chromium's headless shell. The whole browser builds an address bar for each window, which an
 * installed app does not have, and which keeps one core busy for most of a second while the page is timed.
 */
export const getBenchLaunchOptions = async (): Promise<LaunchOptions> => ({
  executablePath: await ensureHeadlessChromium(),
  args: [...browserArguments],
});

/** Serves a folder for as long as `use` takes. */
export async function withServedFolder<Value>(folder: string, use: (url: string) => Promise<Value>): Promise<Value> {
  const { url, close } = await serve({ root: folder });
  try {
    return await use(url);
  } finally {
    await close();
  }
}

/** Serves a folder and keeps a browser open until `measure` has yielded its last result. */
export async function* measureInChromium(
  folder: string,
  measure: (browser: Browser, url: string) => AsyncIterable<BenchResult>,
): AsyncIterable<BenchResult> {
  const browser = await chromium.launch(await getBenchLaunchOptions());
  const { url, close } = await serve({ root: folder });
  try {
    yield* measure(browser, url);
  } finally {
    await Promise.all([browser.close(), close()]);
  }
}

/** Calls `run` several times, one after the other, so that the runs do not slow each other down. */
export async function repeatSequentially<Value>(
  count: number,
  run: (index: number) => Promise<Value>,
): Promise<readonly Value[]> {
  const results: Value[] = [];
  for (let index = 0; index < count; index++) results.push(await run(index));
  return results;
}

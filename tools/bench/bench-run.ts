import type { LaunchOptions } from '@playwright/test';
import { serve } from '#build/hosting/serve.mjs';
import { browserArguments } from '#tests/support/browser.ts';
import { ensureHeadlessChromium } from '#tests/support/chromium.ts';
import type { BenchResult, BenchEffort } from './measure.ts';

/** The context that's passed to each benchmark. */
export interface BenchContext {
  /** The repository's root folder. */
  readonly root: string;
  /** A temporary folder, which is deleted at the end. */
  readonly tempFolder: string;
  readonly effort: BenchEffort;
  /**
   * The commits to compare against, or an empty list for no comparison. It defaults to the last release.
   */
  readonly baselineCommits?: readonly string[] | undefined;
  /** The visits that the screens' benchmarks are limited to (see `screen-visits.ts`). */
  readonly visitNames?: readonly string[] | undefined;
}

/**
 * A benchmark that has several slow results should yield them one by one, so that each is printed as soon as it's
 * ready.
 */
export type Benchmark = (
  bench: BenchContext,
) => Promise<Iterable<BenchResult>> | Iterable<BenchResult> | AsyncIterable<BenchResult>;

/**
 * The benchmarks prefer Chromium's headless shell. The full browser builds an address bar for each window, which an
 * installed app doesn't have, and that keeps one core busy for most of a second while the page is being timed.
 */
export const getBenchLaunchOptions = async (): Promise<LaunchOptions> => ({
  executablePath: await ensureHeadlessChromium(),
  args: [...browserArguments],
});

/** Serves a folder until `callback` settles. */
export async function withServedFolder<Value>(
  folder: string,
  callback: (url: string) => Promise<Value>,
): Promise<Value> {
  const { url, close } = await serve({ root: folder });
  try {
    return await callback(url);
  } finally {
    await close();
  }
}

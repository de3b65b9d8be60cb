/** Starts a browser from a profile on disk, because an incognito context would keep its databases in memory. */
import { cpSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { type BrowserContextOptions, chromium, type Page } from '@playwright/test';
import { removeProfiles } from '#tests/support/browser-profile.ts';
import { type BenchContext, getBenchLaunchOptions } from './bench-run.ts';
import { addStopwatch } from './stopwatch.ts';
import { phonePageOptions } from './throttle.ts';

/** Returns an empty folder for a profile. */
export const createProfile = ({ tempFolder }: BenchContext): string => mkdtempSync(join(tempFolder, 'profile-'));

/** Starts a browser with this profile folder, and closes it once `use` has settled. The page has a stopwatch. */
export async function withProfilePage<Value>(
  profile: string,
  use: (page: Page) => Promise<Value>,
  options: BrowserContextOptions = {},
): Promise<Value> {
  const context = await chromium.launchPersistentContext(profile, {
    ...(await getBenchLaunchOptions()),
    ...phonePageOptions,
    ...options,
  });
  try {
    const page = context.pages()[0] ?? (await context.newPage());
    page.setDefaultTimeout(240_000);
    await addStopwatch(page);
    return await use(page);
  } finally {
    await context.close();
  }
}

/** Like `withProfilePage`, but leaves the profile as it is, so that the next turn starts from the same state. */
export async function withProfileCopy<Value>(profile: string, use: (page: Page) => Promise<Value>): Promise<Value> {
  const copy = `${profile}-copy`;
  await removeProfiles(copy);
  cpSync(profile, copy, { recursive: true });
  return withProfilePage(copy, use);
}

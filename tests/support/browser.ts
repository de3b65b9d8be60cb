/** Starts the app in a real browser and loads a learner's log into it, for tools other than the end-to-end tests. */
import type { LaunchOptions, Page } from '@playwright/test';
import { ensureChromium } from './chromium.ts';
import { spaceOutTaps } from './tap-timing.ts';

/** Chromium can only run as root if its sandbox is disabled. */
export const browserArguments: readonly string[] = process.getuid?.() === 0 ? ['--no-sandbox'] : [];

export async function getLaunchOptions(): Promise<LaunchOptions> {
  return { executablePath: await ensureChromium(), args: [...browserArguments] };
}

/** Opens a page and waits until the app is running. The URL may be relative to the browser context's base URL. */
export async function openApp(page: Page, url: string): Promise<void> {
  await page.goto(url);
  await waitForAppStart(page);
}

/**
 * Waits until the app is running. Until then, a prerendered page only records the learner's input and their last tap.
 */
export async function waitForAppStart(page: Page): Promise<void> {
  // Preact stores its tree in the `__k` property of the element that it renders into.
  await page.waitForFunction(() => Object.hasOwn(document.querySelector('#app') ?? {}, '__k'));
  await spaceOutTaps(page);
}

/**
 * Restores a backup through the settings page, as a learner would, and waits until every event is saved. The log must
 * be empty beforehand.
 */
export async function restoreBackup(page: Page, base: string, backup: string): Promise<void> {
  const eventCount = backup.trimEnd().split('\n').length - 1;
  const eventCountRow = page.locator('dl > div', { hasText: 'Saved answers and changes' });
  await openApp(page, `${base}you/settings/`);
  await eventCountRow.waitFor({ state: 'attached' });
  const file = { name: 'quorum.jsonl', mimeType: 'application/jsonl', buffer: Buffer.from(backup) };
  await page.locator('input[type=file]').setInputFiles(file);
  await page.getByRole('dialog').getByRole('button', { name: 'Restore progress' }).click();
  await eventCountRow.filter({ hasText: new RegExp(`\\D${eventCount}$`) }).waitFor({ state: 'attached' });
}

/** Waits until the app has taken a snapshot of the log, which it does when the browser is idle. */
export async function waitForSnapshot(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const cache = await caches.open('quorum-snapshots');
    while ((await cache.keys()).length === 0) await new Promise(requestAnimationFrame);
  });
}

/** Waits until the app has cached its first paint for the coming days, which it does once the log stops changing. */
export async function waitForRememberedDays(page: Page): Promise<void> {
  await page.waitForFunction(() => localStorage.getItem('quorum.days'), null, { polling: 100 });
}

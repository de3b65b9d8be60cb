/** Starts the app in a real browser and loads a learner's log into it, for tools other than the end-to-end tests. */
import type { LaunchOptions, Page } from '@playwright/test';
import { ensureChromium } from './chromium.mjs';
import { spaceOutTaps } from './tap-timing.ts';

/** If the user is root, Chromium runs only without its sandbox. */
export const browserArguments: readonly string[] = process.getuid?.() === 0 ? ['--no-sandbox'] : [];

export async function getLaunchOptions(): Promise<LaunchOptions> {
  return { executablePath: await ensureChromium(), args: [...browserArguments] };
}

/**
 * Opens a page of the app and waits until the app is running. The URL may be relative to that of the browser context.
 */
export async function openApp(page: Page, url: string): Promise<void> {
  await page.goto(url);
  await waitForAppStart(page);
}

/** Waits until the app is running. Before that, a prerendered page only keeps what is entered, and the last tap. */
export async function waitForAppStart(page: Page): Promise<void> {
  // Preact stores its tree in the property `__k` of the element that it renders into.
  await page.waitForFunction(() => Object.hasOwn(document.querySelector('#app') ?? {}, '__k'));
  await spaceOutTaps(page);
}

/**
 * Restores a backup on the page You, as a learner does. The log must be empty before. Waits until everything is saved.
 */
export async function restoreBackup(page: Page, base: string, backup: string): Promise<void> {
  const events = backup.trimEnd().split('\n').length - 1;
  // Earlier releases call them entries.
  const entries = page.locator('dl > div', { hasText: /Saved (answers and changes|entries)/ });
  await openApp(page, `${base}you/settings/`);
  await entries.waitFor({ state: 'attached' });
  const file = { name: 'quorum.jsonl', mimeType: 'application/jsonl', buffer: Buffer.from(backup) };
  await page.locator('input[type=file]').setInputFiles(file);
  await page.getByRole('dialog').getByRole('button', { name: 'Restore progress' }).click();
  await entries.filter({ hasText: new RegExp(`\\D${events}$`) }).waitFor({ state: 'attached' });
}

/** Waits until the app has made a copy of the log, which it does when the browser is idle. */
export async function waitForSnapshot(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const cache = await caches.open('quorum-snapshots');
    while ((await cache.keys()).length === 0) await new Promise(requestAnimationFrame);
  });
}

/** Waits until the app has remembered the coming days for its first paint, which it does when the log has rested. */
export async function waitForRememberedDays(page: Page): Promise<void> {
  await page.waitForFunction(() => localStorage.getItem('quorum.days'), null, { polling: 100 });
}

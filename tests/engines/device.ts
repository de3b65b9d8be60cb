import { mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import type { EngineBrowser, BrowserFolders } from './engine-browser.ts';
import { createScreenDriver, type ScreenDriver } from './screen-driver.ts';

/** A simulated phone or laptop, whose storage survives a browser restart. */
export interface EngineDevice {
  readonly screen: ScreenDriver;
  /** Closes the browser and starts it again with the same profile. */
  readonly restartBrowser: () => Promise<void>;
  readonly closeBrowser: () => Promise<void>;
  /** Waits until a download is complete, and returns the file's path. */
  readonly waitForDownload: () => Promise<string>;
  /** Takes a PNG screenshot. */
  readonly screenshot: () => Promise<Buffer>;
}

/** Creates a device that stores everything in `folder`, which mustn't exist yet. */
export async function createEngineDevice(
  startBrowser: (folders: BrowserFolders) => Promise<EngineBrowser>,
  folder: string,
): Promise<EngineDevice> {
  const folders = { profile: join(folder, 'profile'), downloads: join(folder, 'downloads') };
  for (const path of Object.values(folders)) await mkdir(path, { recursive: true });
  let browser = await startBrowser(folders);
  return {
    screen: createScreenDriver(() => browser),
    restartBrowser: async () => {
      await browser.close();
      browser = await startBrowser(folders);
    },
    closeBrowser: () => browser.close(),
    waitForDownload: () => waitForDownload(folders.downloads),
    screenshot: () => browser.screenshot(),
  };
}

/**
 * Waits until the folder contains exactly one complete file, and returns its path. Browsers give a file a special
 * extension while it's downloading.
 */
async function waitForDownload(folder: string): Promise<string> {
  let files: readonly string[] = [];
  await expect(async () => {
    files = await readdir(folder);
    expect(files).toHaveLength(1);
    expect(files[0]).not.toMatch(/\.(part|crdownload|wkdownload)$/);
  }).toPass();
  return join(folder, files[0] ?? '');
}

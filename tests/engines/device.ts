import { mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import type { EngineBrowser, BrowserFolders } from './engine-browser.ts';
import { createScreenDriver, type ScreenDriver } from './screen-driver.ts';

/** A phone or a laptop, whose storage survives when the browser is closed. */
export interface EngineDevice {
  readonly screen: ScreenDriver;
  /** Closes the browser, and starts it again with the same profile. */
  readonly restartBrowser: () => Promise<void>;
  readonly closeBrowser: () => Promise<void>;
  /** Waits until a download is complete, and returns the path of the file. */
  readonly download: () => Promise<string>;
  /** A screenshot as PNG. */
  readonly screenshot: () => Promise<Buffer>;
}

/** Creates a device that stores everything in `folder`, which must not exist yet. */
export async function createEngineDevice(
  start: (folders: BrowserFolders) => Promise<EngineBrowser>,
  folder: string,
): Promise<EngineDevice> {
  const folders = { profile: join(folder, 'profile'), downloads: join(folder, 'downloads') };
  for (const each of Object.values(folders)) await mkdir(each, { recursive: true });
  let browser = await start(folders);
  return {
    screen: createScreenDriver(() => browser),
    restartBrowser: async () => {
      await browser.close();
      browser = await start(folders);
    },
    closeBrowser: () => browser.close(),
    download: () => wholeFileIn(folders.downloads),
    screenshot: () => browser.screenshot(),
  };
}

/** Until a download is complete, browsers give the file a special extension. */
async function wholeFileIn(folder: string): Promise<string> {
  let files: readonly string[] = [];
  await expect(async () => {
    files = await readdir(folder);
    expect(files).toHaveLength(1);
    expect(files[0]).not.toMatch(/\.(part|crdownload|wkdownload)$/);
  }).toPass();
  return join(folder, files[0] ?? '');
}

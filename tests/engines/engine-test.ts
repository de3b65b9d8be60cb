/** Extends Playwright's `test` with devices that run the browser engine of the current Playwright project. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test as base } from '@playwright/test';
import { createProfileFolder, removeProfiles } from '#tests/support/browser-profile.ts';
import { ensureEngine } from '#tests/support/engines.ts';
import { thisVersion } from '../e2e/support/builds.ts';
import { type ReplaceableSite, serveReplaceable } from '../e2e/support/replaceable-site.ts';
import { createEngineDevice, type EngineDevice } from './device.ts';
import { startChromium, startFirefox } from './puppeteer-browser.ts';
import { startWebKit } from './webkit/webkit-browser.ts';

const launchersByEngine = { chromium: startChromium, webkit: startWebKit, firefox: startFirefox } as const;

export interface EngineOptions {
  readonly engine: keyof typeof launchersByEngine;
}

interface EngineFixtures {
  readonly site: ReplaceableSite;
  readonly newDevice: () => Promise<EngineDevice>;
}

export const test = base.extend<EngineOptions & EngineFixtures>({
  engine: ['chromium', { option: true }],
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of what a fixture needs from here
  site: async ({}, use) => {
    const site = await serveReplaceable(thisVersion);
    await use(site);
    await site.close();
  },
  newDevice: async ({ engine }, use, testInfo) => {
    const isInstalled = engine === 'chromium' || ensureEngine(engine);
    testInfo.skip(!isInstalled && !process.env['CI'], `${engine} is not installed.`);
    if (!isInstalled) throw new Error(`${engine} could not be installed.`);
    const folder = await createProfileFolder();
    const devices: EngineDevice[] = [];
    try {
      await use(async () => {
        const device = await createEngineDevice(launchersByEngine[engine], join(folder, String(devices.length + 1)));
        devices.push(device);
        return device;
      });
      if (testInfo.status !== testInfo.expectedStatus) {
        for (const [index, { screenshot }] of devices.entries()) {
          await writeFile(testInfo.outputPath(`device-${index + 1}.png`), await screenshot());
        }
      }
    } finally {
      for (const { closeBrowser } of devices) await closeBrowser();
      await removeProfiles(folder);
    }
  },
});

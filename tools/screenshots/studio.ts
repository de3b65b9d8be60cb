import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, BrowserContext, Page } from '@playwright/test';
import { openApp, restoreBackup } from '#tests/support/browser.ts';
import type { SceneCourse, ScreenshotScene } from './scene.ts';
import { sceneTime, simulateSceneStudy, sceneTimezone } from './studied-weeks.ts';

/** Everything that is needed to take pictures. */
export interface ScreenshotStudio {
  readonly root: string;
  /** The folder that is served at `url`. */
  readonly site: string;
  readonly url: string;
  readonly browser: Browser;
  readonly course: SceneCourse;
}

/** Prepares a scene in a new browser, and keeps it open for as long as `use` takes. */
export async function withOpenScene(
  studio: ScreenshotStudio,
  scene: ScreenshotScene,
  use: (page: Page) => Promise<void>,
  pixelRatio = 1,
): Promise<void> {
  const studied = scene.study && (await simulateSceneStudy(studio.course, scene.study));
  const known = devices.get(deviceName(studio, studied));
  const context = await studio.browser.newContext({
    viewport: { width: 360, height: 740 },
    deviceScaleFactor: pixelRatio,
    locale: 'en-GB',
    timezoneId: sceneTimezone,
    reducedMotion: 'reduce',
    // Storing the whole app on the device would take longer than most scenes.
    serviceWorkers: scene.hasServiceWorker ? 'allow' : 'block',
    ...(known && { storageState: known }),
  });
  try {
    const page = await context.newPage();
    page.setDefaultTimeout(60_000);
    await page.clock.setFixedTime(sceneTime.at);
    if (studied && !known) {
      await restoreBackup(page, studio.url, studied.backup);
      devices.set(deviceName(studio, studied), await context.storageState({ indexedDB: true }));
    }
    await scene.prepare?.(page, studio.course);
    await setScene(studio, scene, page, studied?.hash ?? '');
    await use(page);
  } finally {
    await context.close();
  }
}

/**
 * The storage of a device after the usual weeks. It is kept for other scenes with the same log, because restoring a
 * backup takes as long as everything else.
 */
const devices = new Map<string, Awaited<ReturnType<BrowserContext['storageState']>>>();

const deviceName = ({ url }: ScreenshotStudio, studied: { readonly backup: string } | undefined): string =>
  `${url} ${studied?.backup ?? ''}`;

async function setScene(
  { site, url }: ScreenshotStudio,
  scene: ScreenshotScene,
  page: Page,
  hash: string,
): Promise<void> {
  await openApp(page, url + scene.path + hash);
  await scene.act?.(page, { publishNewVersion: () => appendFileSync(join(site, 'sw.js'), '\n// newer') });
  await page.getByText(scene.readyText).filter({ visible: true }).first().waitFor();
}

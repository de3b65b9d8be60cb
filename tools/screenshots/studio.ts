import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, BrowserContext, Page } from '@playwright/test';
import { openApp, restoreBackup } from '#tests/support/browser.ts';
import type { SceneCourse, ScreenshotScene } from './scene.ts';
import { sceneTime, simulateSceneStudy, sceneTimezone } from './studied-weeks.ts';

/** Everything that's needed to take screenshots. */
export interface ScreenshotStudio {
  readonly root: string;
  /** The folder that is served at `url`. */
  readonly siteFolder: string;
  readonly url: string;
  readonly browser: Browser;
  readonly course: SceneCourse;
}

/** Sets up a scene in a new browser context, calls `callback` once the scene is ready, and then closes the context. */
export async function withOpenScene(
  studio: ScreenshotStudio,
  scene: ScreenshotScene,
  callback: (page: Page) => Promise<void>,
  pixelRatio = 1,
): Promise<void> {
  const studyResult = scene.study && (await simulateSceneStudy(studio.course, scene.study));
  const cachedState = storageStateCache.get(getCacheKey(studio, studyResult));
  const context = await studio.browser.newContext({
    viewport: { width: 360, height: 740 },
    deviceScaleFactor: pixelRatio,
    locale: 'en-GB',
    timezoneId: sceneTimezone,
    reducedMotion: 'reduce',
    // Precaching the whole app would take longer than most scenes do.
    serviceWorkers: scene.hasServiceWorker ? 'allow' : 'block',
    ...(cachedState && { storageState: cachedState }),
  });
  try {
    const page = await context.newPage();
    page.setDefaultTimeout(60_000);
    await page.clock.setFixedTime(sceneTime.at);
    if (studyResult && !cachedState) {
      await restoreBackup(page, studio.url, studyResult.backup);
      storageStateCache.set(getCacheKey(studio, studyResult), await context.storageState({ indexedDB: true }));
    }
    await scene.prepare?.(page, studio.course);
    await openScene(studio, scene, page, studyResult?.hash ?? '');
    await callback(page);
  } finally {
    await context.close();
  }
}

/**
 * Caches a device's storage after its backup has been restored. Scenes with the same log reuse it, because restoring a
 * backup takes as long as everything else combined.
 */
const storageStateCache = new Map<string, Awaited<ReturnType<BrowserContext['storageState']>>>();

const getCacheKey = ({ url }: ScreenshotStudio, studyResult: { readonly backup: string } | undefined): string =>
  `${url} ${studyResult?.backup ?? ''}`;

async function openScene(
  { siteFolder, url }: ScreenshotStudio,
  scene: ScreenshotScene,
  page: Page,
  hash: string,
): Promise<void> {
  await openApp(page, url + scene.path + hash);
  await scene.act?.(page, { publishNewVersion: () => appendFileSync(join(siteFolder, 'sw.js'), '\n// newer') });
  await page.getByText(scene.readyText).filter({ visible: true }).first().waitFor();
}

/**
 * `npm run screens` takes a screenshot of every screen in every important state, in four display variants. The results
 * replace the contents of `screens/`. The clock and the learner are always the same, so two runs only differ if the app
 * has changed.
 *
 * Arguments select scenes by a prefix of their names. `--publish` updates the screenshots for the manifest and the
 * README instead.
 */
import { cpSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { serve } from '#build/hosting/serve.mjs';
import { getLaunchOptions } from '#tests/support/browser.ts';
import { distFolder, ensureDist } from '#tests/support/built-site.ts';
import { writeAlbumPage } from './album.ts';
import { selectScenes, allScenes } from './all-scenes.ts';
import { displayVariants, applyDisplayVariant } from './display-variants.ts';
import { publishScreenshots } from './publish.ts';
import type { ScreenshotScene } from './scene.ts';
import { withOpenScene, type ScreenshotStudio } from './studio.ts';
import { readSceneCourse } from './studied-weeks.ts';

async function main(root: string): Promise<number> {
  const args = process.argv.slice(2);
  const selection = selectScenes(args.filter((arg) => arg !== '--publish'));
  if (!selection.ok) {
    console.error(
      `No screen is called ${selection.error.join(' or ')}. There are: ${allScenes.map(({ name }) => name).join(', ')}`,
    );
    return 1;
  }
  ensureDist();
  // Serve a copy, because one of the scenes replaces the site with a newer version.
  const siteFolder = join(root, 'node_modules/.cache/quorum-pictures');
  rmSync(siteFolder, { recursive: true, force: true });
  cpSync(distFolder, siteFolder, { recursive: true });
  const { url, close } = await serve({ root: siteFolder, noStore: true });
  const browser = await chromium.launch(await getLaunchOptions());
  try {
    const studio: ScreenshotStudio = { root, siteFolder, url, browser, course: await readSceneCourse(root) };
    if (!args.includes('--publish')) return await captureScenes(studio, selection.value);
    await publishScreenshots(studio, allScenes);
    return 0;
  } finally {
    await browser.close();
    await close();
    rmSync(siteFolder, { recursive: true, force: true });
  }
}

/** Captures the scenes and returns the exit code. If a scene fails, the error is reported and the others still run. */
async function captureScenes(studio: ScreenshotStudio, scenes: readonly ScreenshotScene[]): Promise<number> {
  const folder = join(studio.root, 'screens');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  const failedNames: string[] = [];
  for (const scene of scenes) {
    try {
      await withOpenScene(studio, scene, (page) => captureVariants(page, scene.name, folder));
    } catch (error) {
      failedNames.push(scene.name);
      console.error(`${scene.name}:`, error);
    }
  }
  writeAlbumPage(folder);
  console.log(`${scenes.length - failedNames.length} screens, in screens/index.html`);
  if (failedNames.length > 0) console.error(`Without ${failedNames.join(', ')}.`);
  return failedNames.length > 0 ? 1 : 0;
}

/** Captures the viewport in each display variant, and also the full page if it's taller. */
async function captureVariants(page: Page, name: string, folder: string): Promise<void> {
  for (const variant of displayVariants) {
    const { width, height } = variant;
    await applyDisplayVariant(page, variant);
    const pageSize = await page.evaluate(measurePageSize);
    if (pageSize.width > width) console.warn(`${name} is ${pageSize.width} px wide on a screen of ${width} px`);
    const capture = (file: string) =>
      page.screenshot({ path: join(folder, file), animations: 'disabled', caret: 'hide' });
    await capture(`${name}-${variant.name}.png`);
    if (pageSize.height <= height) continue;
    // Make the viewport as tall as the page, so that the fixed bars are at the bottom and don't hide anything.
    await page.setViewportSize({ width, height: pageSize.height });
    // This call only waits for the new layout.
    await page.evaluate(measurePageSize);
    await capture(`${name}-${variant.name}-whole.png`);
  }
}

/** Runs in the page. Waits for the page to adapt to the new viewport, and returns its full size. */
async function measurePageSize(): Promise<{ readonly width: number; readonly height: number }> {
  const waitForFrame = () => new Promise((resolve) => requestAnimationFrame(resolve));
  // In the first frame the page reacts to its new size, and in the second one the result is painted.
  await waitForFrame();
  await waitForFrame();
  const { scrollWidth, scrollHeight } = document.documentElement;
  return { width: scrollWidth, height: scrollHeight };
}

process.exitCode = await main(process.cwd());

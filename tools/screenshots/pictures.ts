/**
 * `npm run screens` takes a picture of every screen in every important state, in four forms, and saves it in
 * `screens/`. The clock and the learner are always the same, so two runs differ only if the app has changed. Arguments
 * choose scenes by the beginning of their names. `--publish` renews the pictures for the manifest and the README.
 */
import { cpSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { serve } from '#build/serve.mjs';
import { getLaunchOptions } from '#tests/support/browser.ts';
import { distFolder, ensureDist } from '#tests/support/built-site.ts';
import { writeAlbumPage } from './album.ts';
import { selectScenes, allScenes } from './all-scenes.ts';
import { displayVariants, applyDisplayVariant } from './display-variants.ts';
import { publishScreenshots } from './publish.ts';
import type { ScreenshotScene } from './scene.ts';
import { withOpenScene, type ScreenshotStudio } from './studio.ts';
import { readSceneCourse } from './studied-weeks.ts';

export async function main(root: string): Promise<number> {
  const words = process.argv.slice(3);
  const chosen = selectScenes(words.filter((word) => word !== '--publish'));
  if (!chosen.ok) {
    console.error(
      `No screen is called ${chosen.error.join(' or ')}. There are: ${allScenes.map(({ name }) => name).join(', ')}`,
    );
    return 1;
  }
  ensureDist();
  // Serves a copy, because one of the scenes replaces the site by a newer version.
  const site = join(root, 'node_modules/.cache/quorum-pictures');
  rmSync(site, { recursive: true, force: true });
  cpSync(distFolder, site, { recursive: true });
  const { url, close } = await serve({ root: site, noStore: true });
  const browser = await chromium.launch(await getLaunchOptions());
  try {
    const studio: ScreenshotStudio = { root, site, url, browser, course: await readSceneCourse(root) };
    if (!words.includes('--publish')) return await takeAll(studio, chosen.value);
    await publishScreenshots(studio, allScenes);
    return 0;
  } finally {
    await browser.close();
    await close();
    rmSync(site, { recursive: true, force: true });
  }
}

/** Photographs the scenes. If one of them fails, it is reported, and the others continue. Returns the exit code. */
async function takeAll(studio: ScreenshotStudio, chosen: readonly ScreenshotScene[]): Promise<number> {
  const folder = join(studio.root, 'screens');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  const missing: string[] = [];
  for (const scene of chosen) {
    try {
      await withOpenScene(studio, scene, (page) => takeForms(page, scene.name, folder));
    } catch (error) {
      missing.push(scene.name);
      console.error(`${scene.name}:`, error);
    }
  }
  writeAlbumPage(folder);
  console.log(`${chosen.length - missing.length} screens, in screens/index.html`);
  if (missing.length > 0) console.error(`Without ${missing.join(', ')}.`);
  return missing.length > 0 ? 1 : 0;
}

/** Photographs the visible part, and also the whole page if it is longer. */
async function takeForms(page: Page, name: string, folder: string): Promise<void> {
  for (const form of displayVariants) {
    const { width, height } = form;
    await applyDisplayVariant(page, form);
    const whole = await page.evaluate(wholeSize);
    if (whole.width > width) console.warn(`${name} is ${whole.width} px wide on a screen of ${width} px`);
    const take = (file: string) => page.screenshot({ path: join(folder, file), animations: 'disabled', caret: 'hide' });
    await take(`${name}-${form.name}.png`);
    if (whole.height <= height) continue;
    // The screen becomes as high as the page, so that the fixed bars are at the end and hide nothing.
    await page.setViewportSize({ width, height: whole.height });
    await page.evaluate(wholeSize);
    await take(`${name}-${form.name}-whole.png`);
  }
}

/** Runs in the page, and waits until the page has adapted to its new size. */
async function wholeSize(): Promise<{ readonly width: number; readonly height: number }> {
  const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
  // In the first frame the page reacts to its new size, and in the second one the result is painted.
  await frame();
  await frame();
  const { scrollWidth, scrollHeight } = document.documentElement;
  return { width: scrollWidth, height: scrollHeight };
}

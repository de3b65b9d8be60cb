import { mkdirSync, writeFileSync } from 'node:fs';
import { startRound } from '#tests/e2e/support/puzzle-player.ts';
import { join } from 'node:path';
import { findCourseFolder } from '#authoring/course-folder.ts';
import type { Page } from '@playwright/test';
import { boardAction, waitingMessages } from '#tests/e2e/support/board.ts';
import { displayVariants, applyDisplayVariant } from './display-variants.ts';
import { toPalettePng } from './palette-png.ts';
import type { ScreenshotScene } from './scene.ts';
import { withOpenScene, type ScreenshotStudio } from './studio.ts';

/** The middle of a Raft election, which shows more of the timeline than the first puzzle does. */
const election: ScreenshotScene = {
  name: 'puzzle-election',
  path: 'puzzles/one-vote-each/',
  act: async (page) => {
    await startRound(page);
    for (const server of ['A', 'C']) await boardAction(page, `${server} times out`).click();
    await waitingMessages(page).and(page.locator('[data-lane="1"]')).first().click();
  },
  readyText: /becomes leader in term 1/,
};

/** The pictures that the manifest and the README show. */
const published = [
  { file: 'phone.png', scene: 'today', form: 'phone-light', pixelRatio: 2 },
  { file: 'lesson.png', scene: 'step-table-missed', form: 'phone-light', pixelRatio: 2 },
  { file: 'puzzle.png', scene: election.name, form: 'phone-light', pixelRatio: 2 },
  { file: 'concept.png', scene: 'concept', form: 'phone-light', pixelRatio: 2 },
  { file: 'card.png', scene: 'review-figure', form: 'phone-light', pixelRatio: 2 },
  { file: 'laptop.png', scene: 'step-answered', form: 'wide-light', pixelRatio: 1 },
  { file: 'wide.png', scene: 'today', form: 'wide-light', pixelRatio: 1 },
] as const;

/** Renews these pictures, with small files because they are stored in the repository. */
export async function publishScreenshots(studio: ScreenshotStudio, scenes: readonly ScreenshotScene[]): Promise<void> {
  const folder = join(findCourseFolder(studio.root), 'screenshots');
  mkdirSync(folder, { recursive: true });
  for (const { file, scene: name, form: formName, pixelRatio } of published) {
    const scene = [...scenes, election].find((each) => each.name === name);
    const form = displayVariants.find((each) => each.name === formName);
    if (!scene || !form) throw new Error(`There is no scene ${name} in the form ${formName}.`);
    const take = async (page: Page) => {
      await applyDisplayVariant(page, form);
      await page.waitForLoadState('networkidle');
      // Today only loads the course path once the window is wide.
      if (name === 'today' && !form.isTouch) await page.getByRole('navigation', { name: 'Your path' }).waitFor();
      const png = await page.screenshot({ animations: 'disabled', caret: 'hide' });
      const small = toPalettePng(png);
      writeFileSync(join(folder, file), small);
      console.log(`${join(folder, file)}: ${(small.length / 1024).toFixed(0)} KB`);
    };
    await withOpenScene(studio, scene, take, pixelRatio);
  }
}

/** Checks every screen, in every important state, for learners who use a screen reader or large text. */
import type { Browser, Page } from '@playwright/test';
import { matchRoute } from '#view/app/routes.ts';
import { hashText } from '#base/random.ts';
import type { ServedSite } from '#build/serve.mjs';
import { backupScenes } from '#tools/screenshots/backup-scenes.ts';
import { designScenes } from '#tools/screenshots/design-scenes.ts';
import { displayVariants, type DisplayVariant } from '#tools/screenshots/display-variants.ts';
import { learnerScenes } from '#tools/screenshots/learner-scenes.ts';
import { otherScenes } from '#tools/screenshots/other-scenes.ts';
import { practiceScenes } from '#tools/screenshots/practice-scenes.ts';
import { readingScenes } from '#tools/screenshots/reading-scenes.ts';
import type { SceneCourse, ScreenshotScene } from '#tools/screenshots/scene.ts';
import { withOpenScene, type ScreenshotStudio } from '#tools/screenshots/studio.ts';
import { readSceneCourse } from '#tools/screenshots/studied-weeks.ts';
import { syncScenes } from '#tools/screenshots/sync-scenes.ts';
import { tabScenes } from '#tools/screenshots/tab-scenes.ts';
import { boardScenes } from '#tools/screenshots/board-scenes.ts';
import { labScenes } from '#tools/screenshots/lab-scenes.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { sampleCases } from '#tests/support/sweep.ts';
import { expect, test } from '../e2e/support/app-test.ts';
import { findAxeViolations } from '../e2e/support/axe.ts';
import { thisVersion } from '../e2e/support/builds.ts';
import { findHorizontalOverflow, resizeViewport } from '../e2e/support/overflow.ts';
import { tagWalkCases } from '../e2e/support/walk.ts';

/**
 * The scenes share most of their parts, so they take turns between the sizes and themes. A whole sweep looks at every
 * scene in all four forms.
 */
function formsOf(scene: ScreenshotScene): readonly DisplayVariant[] {
  return sampleCases(displayVariants, 1, hashText(scene.name));
}

// This scene would replace the version that the server offers to all tests, and `update.spec.ts` covers it.
const scenes = [
  ...tabScenes,
  ...readingScenes,
  ...practiceScenes,
  ...labScenes,
  ...boardScenes,
  ...designScenes,
  ...learnerScenes,
  ...otherScenes,
  ...backupScenes,
  ...syncScenes,
].filter(({ name }) => name !== 'new-version');

/** The scenes of one route show the same screen in different states. */
const screenOf = ({ path }: ScreenshotScene): string =>
  matchRoute(`/${path.replace(/[?#].*/, '')}`)?.route.path ?? 'no page';

for (const [scene, details] of tagWalkCases(scenes, (each) => [screenOf(each)])) {
  test(
    `axe finds no violations in ${scene.name}, and it does not scroll sideways`,
    details,
    async ({ browser, site }) => {
      await withOpenScene(await studioOf(browser, site), scene, async (page) => {
        await expectNoViolations(page, scene);
        await expectNoOverflow(page, scene);
      });
    },
  );
}

let course: Promise<SceneCourse> | undefined;

const studioOf = async (browser: Browser, site: ServedSite): Promise<ScreenshotStudio> => ({
  root: repositoryRoot,
  site: thisVersion.outDir,
  url: site.url,
  browser,
  course: await (course ??= readSceneCourse(repositoryRoot)),
});

/**
 * The settings for text that change a layout the most: the default, the largest text, and the widest spacing besides.
 */
const readings = [{ text: 'normal' }, { text: 'larger' }, { text: 'larger', lines: 'wide', letters: 'wide' }] as const;

async function expectNoOverflow(page: Page, scene: ScreenshotScene): Promise<void> {
  // A wide page gets its narrow layout first, so that only the last few pixels are left to adapt to.
  await resizeViewport(page, 360, 740);
  await resizeViewport(page, 320, 568);
  for (const reading of readings) {
    await page.evaluate((look) => Object.assign(document.documentElement.dataset, look), reading);
    expect
      .soft(await findHorizontalOverflow(page), `${scene.name} at 320 px, ${Object.values(reading).join(' ')}`)
      .toEqual([]);
  }
}

async function expectNoViolations(page: Page, scene: ScreenshotScene): Promise<void> {
  for (const { name, width, height, colorScheme } of formsOf(scene)) {
    await resizeViewport(page, width, height);
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    expect.soft(await findAxeViolations(page, { resultTypes: ['violations'] }), `${scene.name} ${name}`).toEqual([]);
  }
}

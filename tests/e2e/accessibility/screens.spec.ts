/** Checks every screen, in every important state, for learners who use a screen reader or large text. */
import type { Browser, Page } from '@playwright/test';
import { assert } from '#base/assert.ts';
import { hashText } from '#base/random.ts';
import type { ServedSite } from '#build/hosting/serve.mjs';
import { backupScenes } from '#tools/screenshots/backup-scenes.ts';
import { designScenes } from '#tools/screenshots/design-scenes.ts';
import { displayVariants, type DisplayVariant } from '#tools/screenshots/display-variants.ts';
import { learnerScenes } from '#tools/screenshots/learner-scenes.ts';
import { otherScenes } from '#tools/screenshots/other-scenes.ts';
import { practiceScenes } from '#tools/screenshots/practice-scenes.ts';
import { caseScenes } from '#tools/screenshots/case-scenes.ts';
import { quizScenes } from '#tools/screenshots/quiz-scenes.ts';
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
import { expect, test } from '#tests/e2e/support/app-test.ts';
import { findAxeViolations } from '#tests/e2e/support/axe.ts';
import { thisVersion } from '#tests/e2e/support/builds.ts';
import { findHorizontalOverflow, resizeViewport } from '#tests/e2e/support/overflow.ts';
import { tagWalkCases } from '#tests/e2e/support/walk.ts';
import { waitForLayout } from '#tests/e2e/support/frames.ts';

/**
 * Returns the sizes and themes to test a scene in. Scenes share most of their components, so each one normally gets a
 * single variant. A full sweep tests every scene in all four.
 */
function pickDisplayVariants(scene: ScreenshotScene): readonly DisplayVariant[] {
  return sampleCases(displayVariants, 1, hashText(scene.name));
}

// The `new-version` scene is left out, because it would replace the version that the server offers to all tests.
// `update.spec.ts` covers it instead.
const scenes = [
  ...tabScenes,
  ...readingScenes,
  ...practiceScenes,
  ...quizScenes,
  ...caseScenes,
  ...labScenes,
  ...boardScenes,
  ...designScenes,
  ...learnerScenes,
  ...otherScenes,
  ...backupScenes,
  ...syncScenes,
].filter(({ name }) => name !== 'new-version');

/** The long suite only checks these main screens. */
const SAMPLED_SCENES = ['today', 'learn', 'step-missed', 'review-back', 'you'];
assert(
  SAMPLED_SCENES.every((name) => scenes.some((scene) => scene.name === name)),
  'every sampled scene exists',
);

for (const [scene, details] of tagWalkCases(scenes, ({ name }) => (SAMPLED_SCENES.includes(name) ? [name] : []))) {
  test(
    `axe finds no violations in ${scene.name}, and it doesn’t scroll horizontally`,
    details,
    async ({ browser, site }) => {
      await withOpenScene(await createStudio(browser, site), scene, async (page) => {
        await expectNoViolations(page, scene);
        await expectNoOverflow(page, scene);
      });
    },
  );
}

let cachedCourse: Promise<SceneCourse> | undefined;

const createStudio = async (browser: Browser, site: ServedSite): Promise<ScreenshotStudio> => ({
  root: repositoryRoot,
  siteFolder: thisVersion.outDir,
  url: site.url,
  browser,
  course: await (cachedCourse ??= readSceneCourse(repositoryRoot)),
});

/**
 * The text settings that affect the layout most: the default, the largest text, and the largest text with the widest
 * spacing.
 */
const textSettings = [
  { text: 'normal' },
  { text: 'larger' },
  { text: 'larger', lines: 'wide', letters: 'wide' },
] as const;

async function expectNoOverflow(page: Page, scene: ScreenshotScene): Promise<void> {
  // Switch to the narrow layout first, so that the page only has the last few pixels left to adapt to.
  await resizeViewport(page, 360, 740);
  await resizeViewport(page, 320, 568);
  for (const textSetting of textSettings) {
    await page.evaluate((attributes) => Object.assign(document.documentElement.dataset, attributes), textSetting);
    await waitForLayout(page);
    expect
      .soft(await findHorizontalOverflow(page), `${scene.name} at 320 px, ${Object.values(textSetting).join(' ')}`)
      .toEqual([]);
  }
}

async function expectNoViolations(page: Page, scene: ScreenshotScene): Promise<void> {
  for (const { name, width, height, colorScheme } of pickDisplayVariants(scene)) {
    await resizeViewport(page, width, height);
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    expect.soft(await findAxeViolations(page, { resultTypes: ['violations'] }), `${scene.name} ${name}`).toEqual([]);
  }
}

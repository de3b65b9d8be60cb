/** Checks every screen, in every important state, for learners who use a screen reader or large text. */
import type { Browser, Page } from '@playwright/test';
import { matchRoute } from '#view/app/routes.ts';
import { hashText } from '#base/random.ts';
import type { ServedSite } from '#build/serve.mjs';
import { backupScenes } from '#tools/screenshots/backup-scenes.ts';
import { designScenes } from '#tools/screenshots/design-scenes.ts';
import { forms, type Form } from '#tools/screenshots/display-variants.ts';
import { learnerScenes } from '#tools/screenshots/learner-scenes.ts';
import { otherScenes } from '#tools/screenshots/other-scenes.ts';
import { practiceScenes } from '#tools/screenshots/practice-scenes.ts';
import { readingScenes } from '#tools/screenshots/reading-scenes.ts';
import type { Course, Scene } from '#tools/screenshots/scene.ts';
import { inScene, type Studio } from '#tools/screenshots/studio.ts';
import { readCourse } from '#tools/screenshots/studied-weeks.ts';
import { syncScenes } from '#tools/screenshots/sync-scenes.ts';
import { tabScenes } from '#tools/screenshots/tab-scenes.ts';
import { boardScenes } from '#tools/screenshots/board-scenes.ts';
import { labScenes } from '#tools/screenshots/lab-scenes.ts';
import { root } from '#tests/support/built-site.ts';
import { sampleOf } from '#tests/support/sweep.ts';
import { expect, test } from '../e2e/support/app-test.ts';
import { violationsOn } from '../e2e/support/axe.ts';
import { thisVersion } from '../e2e/support/builds.ts';
import { overflow, resize } from '../e2e/support/overflow.ts';
import { walk } from '../e2e/support/walk.ts';

/**
 * The scenes share most of their parts, so they take turns between the sizes and themes. A whole sweep looks at every
 * scene in all four forms.
 */
function formsOf(scene: Scene): readonly Form[] {
  return sampleOf(forms, 1, hashText(scene.name));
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
const screenOf = ({ path }: Scene): string => matchRoute(`/${path.replace(/[?#].*/, '')}`)?.route.path ?? 'no page';

for (const [scene, details] of walk(scenes, (each) => [screenOf(each)])) {
  test(
    `axe finds no violations in ${scene.name}, and it does not scroll sideways`,
    details,
    async ({ browser, site }) => {
      await inScene(await studioOf(browser, site), scene, async (page) => {
        await expectNoViolations(page, scene);
        await expectNoOverflow(page, scene);
      });
    },
  );
}

let course: Promise<Course> | undefined;

const studioOf = async (browser: Browser, site: ServedSite): Promise<Studio> => ({
  root,
  site: thisVersion.outDir,
  url: site.url,
  browser,
  course: await (course ??= readCourse(root)),
});

/**
 * The settings for text that change a layout the most: the default, the largest text, and the widest spacing besides.
 */
const readings = [{ text: 'normal' }, { text: 'larger' }, { text: 'larger', lines: 'wide', letters: 'wide' }] as const;

async function expectNoOverflow(page: Page, scene: Scene): Promise<void> {
  // A wide page gets its narrow layout first, so that only the last few pixels are left to adapt to.
  await resize(page, 360, 740);
  await resize(page, 320, 568);
  for (const reading of readings) {
    await page.evaluate((look) => Object.assign(document.documentElement.dataset, look), reading);
    expect.soft(await overflow(page), `${scene.name} at 320 px, ${Object.values(reading).join(' ')}`).toEqual([]);
  }
}

async function expectNoViolations(page: Page, scene: Scene): Promise<void> {
  for (const { name, width, height, colorScheme } of formsOf(scene)) {
    await resize(page, width, height);
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    expect.soft(await violationsOn(page, { resultTypes: ['violations'] }), `${scene.name} ${name}`).toEqual([]);
  }
}

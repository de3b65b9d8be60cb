/**
 * Visits every route, and checks that pages respect the content security policy, load nothing from other hosts and no
 * code that they don't need, fit the narrowest phone, and don't animate if the learner prefers reduced motion.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { thisVersion } from '../support/builds.ts';
import { gradeCard, openReview } from '../support/learner.ts';
import { findHorizontalOverflow } from '../support/overflow.ts';
import { routeGroups } from '../support/routes.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';
import { allowServiceWorker } from '#tests/e2e/support/hold-service-worker.ts';
import { collectPageErrors } from '#tests/e2e/support/page-errors.ts';

test.beforeEach(({ context }) => allowServiceWorker(context));

/** Collects the file names of all scripts that the page requests from now on, but not the service worker's requests. */
function collectRequestedScripts(page: Page): Set<string> {
  const names = new Set<string>();
  page.on('request', (request) => {
    if (request.resourceType() === 'script') names.add(request.url().replace(/.*\//, ''));
  });
  return names;
}

/** Returns the chunks that contain zod, which are recognised by a string that appears nowhere else. */
function findZodChunks(): readonly string[] {
  const folder = join(thisVersion.outDir, 'assets');
  const chunks = readdirSync(folder).filter((name) => name.endsWith('.js'));
  return chunks.filter((name) => readFileSync(join(folder, name), 'utf8').includes('unrecognized_keys'));
}

/**
 * Records every animation and transition that starts, because polling could miss a short one. Returns a function that
 * lists the elements that have been animated.
 */
async function watchMotion(page: Page): Promise<() => Promise<readonly string[]>> {
  await page.addInitScript(() => {
    const moved: Element[] = [];
    Reflect.set(window, 'moved', moved);
    for (const kind of ['animationstart', 'transitionrun']) {
      document.addEventListener(kind, ({ target }) => moved.push(target as Element));
    }
  });
  return () =>
    page.evaluate(() => {
      const animatingElements = document.getAnimations().map(({ effect }) => (effect as KeyframeEffect | null)?.target);
      return [...Reflect.get(window, 'moved'), ...animatingElements].map((element) =>
        String(element?.outerHTML.slice(0, 80)),
      );
    });
}

async function visitPaths(
  page: Page,
  siteUrl: string,
  paths: readonly string[],
  checkPage?: (path: string) => Promise<void>,
): Promise<void> {
  await page.setViewportSize({ width: 320, height: 568 });
  const errors = await collectPageErrors(page, siteUrl);
  const scripts = collectRequestedScripts(page);
  for (const path of paths) {
    await open(page, path);
    await expect(page.locator('main h1')).toBeVisible();
    await page.waitForLoadState('networkidle');
    expect.soft(await findHorizontalOverflow(page), path).toEqual([]);
    await checkPage?.(path);
  }
  // One of the URLs doesn't exist, and browsers log its 404 status to the console.
  expect(errors.filter((message) => !message.includes('status of 404'))).toEqual([]);
  expect(scripts.size).toBeGreaterThan(paths.length / 2);
  const zodChunks = findZodChunks();
  expect(zodChunks).not.toEqual([]);
  expect(zodChunks.filter((name) => scripts.has(name))).toEqual([]);
}

for (const [{ name, paths }, details] of routeGroups) {
  test(
    `on a first visit, none of ${name} violates the policy, logs an error, contacts another host or is too wide`,
    details,
    ({ page, site }) => visitPaths(page, site.url, paths),
  );

  test(
    `after three weeks of study, ${name} pass the same checks, and nothing animates with reduced motion`,
    details,
    async ({ page, site }) => {
      await seedStudiedWeeks(page, site.url);
      const tab = await page.context().newPage();
      await tab.emulateMedia({ reducedMotion: 'reduce' });
      const listAnimatedElements = await watchMotion(tab);
      await visitPaths(tab, site.url, paths, async (path) =>
        expect.soft(await listAnimatedElements(), path).toEqual([]),
      );

      await openReview(tab);
      await gradeCard(tab, 'Good');
      await tab.getByRole('button', { name: 'Card options' }).click();
      await tab.getByRole('button', { name: 'Edit' }).click();
      await expect(tab.getByRole('dialog')).toBeVisible();
      expect(await listAnimatedElements()).toEqual([]);
    },
  );
}

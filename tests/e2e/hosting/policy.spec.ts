/**
 * Visits every route. Pages respect the security policy, load nothing from other hosts and no code that they do not
 * need, fit the narrowest phone, and keep still for a learner who prefers reduced motion.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { matchRoute, routes } from '#view/app/routes.ts';
import { expect, open, test } from '../support/app-test.ts';
import { thisVersion } from '../support/builds.ts';
import { gradeCard, openReview } from '../support/learner.ts';
import { findHorizontalOverflow } from '../support/overflow.ts';
import { routePaths } from '../support/routes.ts';
import { restoreStudiedWeeks, seedStudiedWeeks } from '../support/studied-weeks.ts';
import { allowServiceWorker } from '#tests/e2e/support/hold-service-worker.ts';
import { collectPageErrors } from '#tests/e2e/support/page-errors.ts';

test.beforeEach(({ context }) => allowServiceWorker(context));

/**
 * Collects the names of all scripts that the page requests from now on, but not those that the service worker requests.
 */
function scriptsAskedBy(page: Page): Set<string> {
  const names = new Set<string>();
  page.on('request', (request) => {
    if (request.resourceType() === 'script') names.add(request.url().replace(/.*\//, ''));
  });
  return names;
}

/** The chunks that contain zod. They are recognized by a word that appears nowhere else. */
function chunksWithZod(): readonly string[] {
  const folder = join(thisVersion.outDir, 'assets');
  const chunks = readdirSync(folder).filter((name) => name.endsWith('.js'));
  return chunks.filter((name) => readFileSync(join(folder, name), 'utf8').includes('unrecognized_keys'));
}

/** Records every animation and transition that starts, because a look from time to time could miss a short one. */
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
      const moving = document.getAnimations().map(({ effect }) => (effect as KeyframeEffect | null)?.target);
      return [...Reflect.get(window, 'moved'), ...moving].map((element) => String(element?.outerHTML.slice(0, 80)));
    });
}

test('the end-to-end tests visit every route of the app', () => {
  const walked = routePaths.map((address) => matchRoute(`/${address.replace(/\?.*/, '')}`)?.route.path);
  expect(new Set(walked)).toEqual(new Set([...routes.map(({ path }) => path), undefined]));
});

async function visitEveryRoute(page: Page, site: string, look?: (address: string) => Promise<void>): Promise<void> {
  await page.setViewportSize({ width: 320, height: 568 });
  const trouble = await collectPageErrors(page, site);
  const scripts = scriptsAskedBy(page);
  for (const address of routePaths) {
    await open(page, address);
    await expect(page.locator('main h1')).toBeVisible();
    await page.waitForLoadState('networkidle');
    expect.soft(await findHorizontalOverflow(page), address).toEqual([]);
    await look?.(address);
  }
  // The list contains an address that does not exist, and browsers report its status 404 on the console.
  expect(trouble.filter((words) => !words.includes('status of 404'))).toEqual([]);
  expect(scripts.size).toBeGreaterThan(routePaths.length / 2);
  expect(chunksWithZod().filter((name) => scripts.has(name))).toEqual([]);
}

test('on a first visit, no page violates the policy, logs an error, contacts another host or is too wide', ({
  page,
  site,
}) => visitEveryRoute(page, site.url));

test('nor does one after three weeks of study, and nothing moves if the learner prefers that', async ({
  page,
  site,
}) => {
  await seedStudiedWeeks(page, site.url);
  const tab = await page.context().newPage();
  await tab.emulateMedia({ reducedMotion: 'reduce' });
  const moved = await watchMotion(tab);
  await visitEveryRoute(tab, site.url, async (address) => expect.soft(await moved(), address).toEqual([]));

  await openReview(tab);
  await gradeCard(tab, 'Good');
  await tab.getByRole('button', { name: 'Card options' }).click();
  await tab.getByRole('button', { name: 'Edit' }).click();
  await expect(tab.getByRole('dialog')).toBeVisible();
  expect(await moved()).toEqual([]);
});

test('the code that checks a backup is loaded when a backup is restored', async ({ page, site }) => {
  const scripts = scriptsAskedBy(page);
  await restoreStudiedWeeks(page, site.url);
  expect(chunksWithZod().some((name) => scripts.has(name))).toBe(true);
});

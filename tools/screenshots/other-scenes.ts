import type { Page } from '@playwright/test';
import { noExtraStudy, clickButton, type SceneHost, type ScreenshotScene } from './scene.ts';

async function triggerUpdate(page: Page, { publishNewVersion }: SceneHost): Promise<void> {
  await page.evaluate(() => navigator.serviceWorker.ready);
  publishNewVersion();
  await page.evaluate(async () => (await navigator.serviceWorker.ready).update());
}

/**
 * Scenes for concepts, reference pages, design reviews, search, settings, sources, the not-found page and the update
 * prompt. `study: noExtraStudy` is a learner who has done the standard three weeks of study. Without `study`, it's a
 * first visit.
 */
export const otherScenes: readonly ScreenshotScene[] = [
  { name: 'concepts', path: 'concepts/', study: noExtraStudy, readyText: 'Partial failure' },
  { name: 'concept', path: 'concepts/partial-failure/', study: noExtraStudy, readyText: 'In progress' },
  {
    name: 'concept-memory',
    path: 'concepts/partial-failure/',
    study: noExtraStudy,
    act: (page) => page.locator('summary', { hasText: /^Cards/ }).click(),
    readyText: 'A card is learned once',
  },
  { name: 'concept-first-visit', path: 'concepts/distributed-lock/', readyText: 'Start the lesson' },
  { name: 'concept-without-cards', path: 'concepts/fencing-token/', readyText: 'Often confused with' },
  { name: 'reference', path: 'reference/raft/', readyText: 'currentTerm' },
  { name: 'design-reviews', path: 'questions/review/', study: noExtraStudy, readyText: 'Checkout of the web shop' },
  {
    name: 'design-review',
    path: 'questions/review/',
    study: noExtraStudy,
    act: (page) => page.getByRole('button', { name: /^Checkout of the web shop/ }).click(),
    readyText: 'Which system?',
  },
  {
    name: 'design-review-with-findings',
    path: 'design/lock/',
    act: async (page) => {
      for (const name of ['Show the answers', 'Add to a design review', 'A new design review']) {
        await page.getByRole('button', { name }).click();
      }
      await page.getByRole('link', { name: 'Open the design review' }).click();
    },
    readyText: /\d open risks/,
  },
  { name: 'search-empty', path: 'search/', readyText: 'Search the whole course' },
  { name: 'search', path: 'search/?q=why+was+a+customer+charged+twice', readyText: /\d+ results/ },
  { name: 'search-nothing', path: 'search/?q=blockchain', readyText: /Nothing found/ },
  { name: 'settings', path: 'you/settings/', study: noExtraStudy, readyText: /^Deadline/ },
  {
    name: 'settings-date-too-soon',
    path: 'you/settings/',
    study: noExtraStudy,
    act: async (page) => {
      await page.getByText('Deadline', { exact: true }).click();
      const field = page.getByLabel('Ready by');
      await field.fill((await field.getAttribute('min')) ?? '');
    },
    readyText: /^This is the last study day/,
  },
  {
    name: 'settings-delete',
    path: 'you/settings/',
    study: noExtraStudy,
    act: async (page) => {
      // These elements appear late and move the button, so wait for them.
      await page.getByLabel('New cards per day').waitFor();
      await page.getByText(/ready for offline use/i).waitFor();
      await clickButton(page, 'Delete everything…');
    },
    readyText: 'Delete everything?',
  },
  { name: 'sources', path: 'you/sources/', readyText: 'Sources' },
  { name: 'not-found', path: 'no-such-page/', readyText: /not|no/i },
  {
    name: 'new-version',
    path: '',
    study: noExtraStudy,
    act: triggerUpdate,
    hasServiceWorker: true,
    readyText: 'Update now',
  },
];

/**
 * Builds complete sites with `COURSE` from the unedited courses of earlier releases, and tests the content that they
 * wrote in earlier formats.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serve } from '#build/serve.mjs';
import type { TrackIndex } from '#content/compiled.ts';
import { releases } from '#tests/released/samples.ts';
import { buildSite } from '#tests/support/built-site.ts';
import { ensureCommitCourse, FIRST_RELEASE, isGitHistoryMissing } from '#tests/support/other-commits.ts';
import { clickButton } from '#tools/screenshots/scene.ts';
import { expect, waitForInstall, open, test as appTest } from '../e2e/support/app-test.ts';
import { readShippedContent } from '../e2e/support/course.ts';
import { expectAnnounced } from '#tests/e2e/support/announcements.ts';
import { pressWithKeyboard } from '../e2e/support/keyboard.ts';
import { readSection, recallAll } from '../e2e/support/learner.ts';
import { playOutage } from '../e2e/support/outage.ts';
import { openPuzzle, startRound, expectMoves } from '../e2e/support/puzzle-player.ts';
import { otherCoursesTag } from '../e2e/support/release-tags.ts';
import { readStoredRows } from '#tests/e2e/support/database.ts';

/** In this release, design advice has steps, and there are recorded runs that followed those steps. */
const RELEASE_WITH_ADVICE_STEPS = '37c2a1b7';

let siteFolder = '';

const test = appTest.extend({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of what a fixture needs from here
  baseURL: async ({}, use) => {
    const server = await serve({ root: siteFolder, noStore: true });
    await use(server.url);
    await server.close();
  },
});

function serveReleasedCourse(release: string): void {
  // Run all of a course's tests in one worker, because each worker would have to build the site again.
  test.describe.configure({ mode: 'default' });
  test.skip(isGitHistoryMissing(release), `The history does not have ${release}.`);
  test.beforeAll(() => {
    siteFolder = mkdtempSync(join(tmpdir(), 'released-course-'));
    buildSite({ outDir: siteFolder, course: ensureCommitCourse(release), id: '' });
  });
  test.afterAll(() => rmSync(siteFolder, { recursive: true, force: true }));
}

test.describe(`the course of ${FIRST_RELEASE}`, otherCoursesTag, () => {
  serveReleasedCourse(FIRST_RELEASE);

  test('a section can be read to its end, with a figure that quotes reworded moves', ({ page }) =>
    readSection(page, 'learn/5.1/kubernetes-as-an-example/'));

  test('its articles can all be finished offline with the primary button, without optional downloads', async ({
    page,
    context,
  }) => {
    await open(page, 'learn/');
    await waitForInstall(page);
    await context.setOffline(true);
    await page.evaluate(async () => {
      for (const name of await caches.keys()) if (name.includes('optional')) await caches.delete(name);
    });
    const { modules } = readShippedContent<TrackIndex>('track', 'content', siteFolder);
    const paths = modules.flatMap(({ id, sections }) => sections.map((section) => `learn/${id}/${section.id}/`));
    expect(paths.length).toBeGreaterThan(20);
    for (const path of paths) {
      await open(page, path);
      await page.locator('[data-article] [data-primary]').click();
      await recallAll(page);
    }
    const readSections = (await readStoredRows(page, 'section')).filter(({ isRead }) => isRead);
    expect(readSections).toHaveLength(paths.length);
  });

  test('a puzzle can be solved, by moves and by a claim without a reason', async ({ page }) => {
    const buttonNamed = (name: string) => page.getByRole('button', { name, exact: true });
    const claimImpossible = async () => {
      await buttonNamed('Impossible').click();
      await buttonNamed('It’s impossible').click();
    };
    const moves = page.getByRole('group', { name: 'Possible moves' });
    const playMoves = async (...sentences: readonly string[]) => {
      for (const [moveCount, name] of sentences.entries()) {
        await expectMoves(page, moveCount);
        await pressWithKeyboard(page, moves.getByRole('button', { name }));
      }
      await expect(page.getByRole('heading', { name: 'Solved' })).toBeFocused();
    };
    const pay = 'Customer pays 20';
    const deliverFirstTry = '(try 1) reaches Shop';
    const timeOut = 'times out';
    const deliverSecondTry = '(try 2) reaches Shop';

    await openPuzzle(page, 'puzzles/charged-twice/');
    await expect(page.getByRole('region', { name: 'Goal' })).toContainText('The shop has charged 0 times');
    await claimImpossible();
    await expectAnnounced(page, 'It can be done.');
    await playMoves(pay, deliverFirstTry, timeOut, deliverSecondTry);
    await page.getByText('Replay and proof').click();
    await expect(page.getByText('The customer has waited long enough.')).toBeVisible();

    await buttonNamed('Next round').click();
    await startRound(page);
    await claimImpossible();
    await expect(page.getByRole('heading', { name: 'Correct: it’s impossible' })).toBeFocused();

    await buttonNamed('Next round').click();
    await startRound(page);
    await playMoves(pay, deliverFirstTry, timeOut, 'Shop crashes', 'Shop restarts', deliverSecondTry);
  });
});

test.describe(`the course of ${RELEASE_WITH_ADVICE_STEPS}`, otherCoursesTag, () => {
  serveReleasedCourse(RELEASE_WITH_ADVICE_STEPS);

  test('its advice shows its cost, requirements and sources, but neither its steps nor their recorded runs', async ({
    page,
  }) => {
    await open(page, 'learn/records/');
    await page.getByRole('heading', { name: 'etcd' }).click();
    await expect(page.locator('a[href$="/records/cut-leader/"]')).toBeVisible();
    await expect(page.locator('a[href$="/records/redis-wait-for-failover/"]')).toHaveCount(0);

    await open(page, 'learn/records/redis-wait-for-failover/');
    await expect(page.getByRole('heading', { name: 'This run was removed' })).toBeVisible();
    await page.getByRole('link', { name: 'Test your design' }).click();
    await expect(page).toHaveURL(/\/design\/redis\//);
    await clickButton(page, 'Show the answers');
    const advice = page.locator('[role=group] > details[open]');
    await expect(advice).toContainText(/only under the model’s assumptions.*Cost.*Requirements/);
    await expect(advice.getByRole('link', { name: /^Redis: / }).first()).toHaveAttribute(
      'href',
      /^https:\/\/redis\.io\//,
    );
    await expect(page.locator('main')).not.toContainText(
      /Tried on|On a running system|sleep 1|only after the failover/,
    );
  });

  for (const [form, path] of [
    ['told in frames', 'outages/zalando-2019/'],
    ['written as an incident of a design model', 'design/incidents/twilio-2013/'],
  ] as const) {
    test(`its outage that is ${form} can be finished`, async ({ page }) => {
      await open(page, path);
      await playOutage(page);
      await page.getByRole('link', { name: 'All outages' }).click();
      await expect(page.getByRole('link', { name: /✓ finished/ })).toHaveCount(1);
    });
  }
});

for (const release of releases.filter((commit) => commit !== FIRST_RELEASE && commit !== RELEASE_WITH_ADVICE_STEPS)) {
  test.describe(`the course of ${release}`, otherCoursesTag, () => {
    serveReleasedCourse(release);

    test('its first section can be read to the end', ({ page }) => readSection(page));
  });
}

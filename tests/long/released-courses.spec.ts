/** Builds whole sites with `COURSE` from the unedited courses of earlier releases, and uses what they wrote in an earlier format. */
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
import { pressWithKeyboard as pressByKey } from '../e2e/support/keyboard.ts';
import { readSection, recallAll } from '../e2e/support/learner.ts';
import { playOutage } from '../e2e/support/outage.ts';
import { openPuzzle, startRound, expectMoves } from '../e2e/support/puzzle-player.ts';
import { otherCoursesTag } from '../e2e/support/release-tags.ts';
import { readStoredRows } from '#tests/e2e/support/database.ts';

/** Its advice has steps, and records that followed them. */
const RELEASE_WITH_STEPS = '37c2a1b7';

let site = '';

const test = appTest.extend({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of what a fixture needs from here
  baseURL: async ({}, use) => {
    const served = await serve({ root: site, noStore: true });
    await use(served.url);
    await served.close();
  },
});

function serveCourseOf(release: string): void {
  // The tests of a course share one worker, because each worker would build the site again.
  test.describe.configure({ mode: 'default' });
  test.skip(isGitHistoryMissing(release), `The history does not have ${release}.`);
  test.beforeAll(() => {
    site = mkdtempSync(join(tmpdir(), 'released-course-'));
    buildSite({ outDir: site, course: ensureCommitCourse(release), id: '' });
  });
  test.afterAll(() => rmSync(site, { recursive: true, force: true }));
}

test.describe(`the course of ${FIRST_RELEASE}`, otherCoursesTag, () => {
  serveCourseOf(FIRST_RELEASE);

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
    const { modules } = readShippedContent<TrackIndex>('track', 'content', site);
    const paths = modules.flatMap(({ id, sections }) => sections.map((section) => `learn/${id}/${section.id}/`));
    expect(paths.length).toBeGreaterThan(20);
    for (const path of paths) {
      await open(page, path);
      await page.locator('[data-article] [data-primary]').click();
      await recallAll(page);
    }
    const read = (await readStoredRows(page, 'section')).filter(({ isRead }) => isRead);
    expect(read).toHaveLength(paths.length);
  });

  test('a puzzle can be solved, by moves and by a claim without a reason', async ({ page }) => {
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const claim = async () => {
      await button('Impossible').click();
      await button('It’s impossible').click();
    };
    const moves = page.getByRole('group', { name: 'Possible moves' });
    const play = async (...sentences: readonly string[]) => {
      for (const [made, name] of sentences.entries()) {
        await expectMoves(page, made);
        await pressByKey(page, moves.getByRole('button', { name }));
      }
      await expect(page.getByRole('heading', { name: 'Solved' })).toBeFocused();
    };
    const pay = 'Customer pays 20';
    const first = '(try 1) reaches Shop';
    const retry = 'times out';
    const second = '(try 2) reaches Shop';

    await openPuzzle(page, 'puzzles/charged-twice/');
    await expect(page.getByRole('region', { name: 'Goal' })).toContainText('The shop has charged 0 times');
    await claim();
    await expectAnnounced(page, 'It can be done.');
    await play(pay, first, retry, second);
    await page.getByText('Replay and proof').click();
    await expect(page.getByText('The customer has waited long enough.')).toBeVisible();

    await button('Next round').click();
    await startRound(page);
    await claim();
    await expect(page.getByRole('heading', { name: 'Correct: it’s impossible' })).toBeFocused();

    await button('Next round').click();
    await startRound(page);
    await play(pay, first, retry, 'Shop crashes', 'Shop restarts', second);
  });
});

test.describe(`the course of ${RELEASE_WITH_STEPS}`, otherCoursesTag, () => {
  serveCourseOf(RELEASE_WITH_STEPS);

  test('its advice has its price, its conditions and its sources, but no steps and no runs of them', async ({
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

  for (const [form, address] of [
    ['told in frames', 'outages/zalando-2019/'],
    ['written as an incident of a design model', 'design/incidents/twilio-2013/'],
  ] as const) {
    test(`its outage that is ${form} can be finished`, async ({ page }) => {
      await open(page, address);
      await playOutage(page);
      await page.getByRole('link', { name: 'All outages' }).click();
      await expect(page.getByRole('link', { name: /✓ finished/ })).toHaveCount(1);
    });
  }
});

for (const release of releases.filter((each) => each !== FIRST_RELEASE && each !== RELEASE_WITH_STEPS)) {
  test.describe(`the course of ${release}`, otherCoursesTag, () => {
    serveCourseOf(release);

    test('its first section can be read to the end', ({ page }) => readSection(page));
  });
}

/**
 * Builds a copy of the small example course with `COURSE`, and checks that the result is an independent site that
 * works.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { computeBuildId } from '#build/content/build-id.ts';
import { serve } from '#build/hosting/serve.mjs';
import type { CheckBank } from '#content/compiled.ts';
import { buildSite, repositoryRoot } from '#tests/support/built-site.ts';
import { expect, waitForInstall, morningAfter, open, test as appTest } from '#tests/e2e/support/app-test.ts';
import { answerItem } from '#tests/e2e/support/check-taker.ts';
import { gradeCard, openReview, readSection, waitForSection } from '#tests/e2e/support/learner.ts';
import { readStoredRows } from '#tests/e2e/support/database.ts';
import { listFiles } from '#build/hosting/list-files.mjs';

/**
 * Terms that are specific to the real course. "Server" and "network" aren't listed on their own, because the app also
 * has to mention its own server and network.
 */
const COURSE_TERMS_PATTERN =
  /distributed|\braft\b|paxos|etcd|kubernetes|zookeeper|postgres|\bredis\b|consensus|replica|lineari[sz]|lamport|gossip|idempoten|\bleaders?\b|real servers|five (tracks|foundations)|six questions|(one|another) machine|(play|are|be) the network|any protocol|\b(a|the|this) cluster\b/gi;

let tempFolder = '';
const getSiteFolder = () => join(tempFolder, 'site');
const listSiteFiles = () => listFiles(getSiteFolder());
const readSiteFile = (file: string) => readFileSync(join(getSiteFolder(), file), 'utf8');

const test = appTest.extend({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of what a fixture needs from here
  baseURL: async ({}, use) => {
    const server = await serve({ root: getSiteFolder(), noStore: true });
    await use(server.url);
    await server.close();
  },
});

function mergeIntoJsonFile(file: string, properties: object): void {
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), ...properties }));
}

/** Returns the headings that have no text, or that are the only text in their `section` or `details` element. */
const findEmptyHeadings = (page: Page): Promise<string[]> =>
  page
    .locator('main :is(h2, h3)')
    .evaluateAll((headings) =>
      headings
        .filter((heading) =>
          ['', heading.closest('section, details')?.textContent.trim()].includes(heading.textContent.trim()),
        )
        .map((heading) => heading.outerHTML),
    );

async function passCheck(page: Page): Promise<void> {
  const bank = JSON.parse(
    readSiteFile(listSiteFiles().find((file) => file.startsWith('content/check-1.1'))!),
  ) as CheckBank;
  await open(page, 'check/1.1/');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect.poll(() => readStoredRows(page, 'check')).toHaveLength(1);
  const [attempt] = await readStoredRows(page, 'check');
  for (const id of attempt!.items) {
    await expect(page.locator('[data-answered=false] h1')).toBeVisible();
    await answerItem(
      page,
      bank.items.find((item) => item.id === id)!,
      true,
      'Sure',
    );
    await page.getByRole('button', { name: /^(Next|See results)$/ }).click();
  }
  await expect.poll(() => readStoredRows(page, 'check')).toMatchObject([{ result: { passed: true } }]);
}

test.describe.configure({ mode: 'default' });

test.beforeAll(() => {
  tempFolder = mkdtempSync(join(tmpdir(), 'another-course-'));
  const course = join(tempFolder, 'course');
  cpSync(join(repositoryRoot, 'examples/moon'), course, { recursive: true });
  mergeIntoJsonFile(join(course, 'track.json'), {
    appName: 'Moon',
    hues: [{ id: 'rust', light: '#8a3b12', dark: '#f0a57a' }],
  });
  mergeIntoJsonFile(join(course, 'modules/1.1/module.json'), { hue: 'rust' });
  // With an empty ID, the build computes its own.
  buildSite({ outDir: getSiteFolder(), course, id: '' });
});

test.afterAll(() => rmSync(tempFolder, { recursive: true, force: true }));

test('no page, script or file name mentions distributed systems', () => {
  const matches = listSiteFiles().flatMap((file) => {
    const content = /\.(png|wasm|woff2)$/.test(file) ? '' : readSiteFile(file);
    // The libraries' licences say how software may be distributed.
    const licensed = file === 'licences.txt' ? content.replaceAll(/distributed/gi, '') : content;
    // Any course may have recorded runs, so the scripts keep their label.
    const text = `${file}\n${file.endsWith('.js') ? licensed.replaceAll('Recorded on real servers', '') : licensed}`;
    return [...text.matchAll(COURSE_TERMS_PATTERN)].map(
      ({ 0: word, index }) => `${file}: “${word}” in …${text.slice(Math.max(0, index - 50), index + 50)}…`,
    );
  });
  expect(matches, 'Move these words into content/, or drop their import with import.meta.env.WITHOUT_LAB').toEqual([]);
});

test('the site has its own name and version, and has neither the real course’s screenshots nor its lab', () => {
  expect(JSON.parse(readSiteFile('manifest.webmanifest'))).toMatchObject({ name: 'Moon', screenshots: [] });
  expect(readSiteFile('index.html')).toContain('<title>Quorum: the Moon, offline</title>');
  expect(JSON.parse(readSiteFile('version.json'))).not.toMatchObject({ id: computeBuildId(repositoryRoot) });
  const realCoursePathPattern = /^(screenshots|lab|puzzles|reference|learn\/records|practise\/drills)\//;
  expect(listSiteFiles().filter((file) => realCoursePathPattern.test(file))).toEqual([]);
});

test('no link is broken, and every page loads without an error or an empty heading', async ({ page }) => {
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(`${page.url()}: ${message}`));
  const paths = listSiteFiles().flatMap((file) => /^(.*)index\.html$/.exec(file)?.[1] ?? []);
  const validPaths = new Set([...paths, ...listSiteFiles()]);
  for (const path of paths) {
    await open(page, path);
    await expect(page.locator('main h1'), path).not.toHaveText(/Page not found|Not on this device/);
    const links = await page
      .locator('a[href^="/"]')
      .evaluateAll((anchors: HTMLAnchorElement[]) => anchors.map((link) => link.pathname));
    expect(
      links.filter((link) => !validPaths.has(link.slice(1))),
      `dead links on /${path}`,
    ).toEqual([]);
    await expect.poll(() => findEmptyHeadings(page), `empty headings on /${path}`).toEqual([]);
  }
  expect(errors).toEqual([]);
});

test('no screen offers a feature that the course doesn’t have', async ({ page }) => {
  await open(page, 'cards/?all');
  // Wait for the concept menu, which appears once the cards have loaded. Until then, these filters are missing in every
  // course.
  await expect(page.locator('option', { hasText: 'Any concept' })).toBeAttached();
  await expect.soft(page.locator('main')).not.toContainText(/Core|Go deeper|Any tag/);
  await open(page, 'you/settings/');
  await page.getByRole('button', { name: 'Delete everything…' }).click();
  await expect(page.getByRole('dialog')).toContainText('written answers');
  await expect.soft(page.locator('main')).not.toContainText(/design reviews|puzzles/i);
  await open(page, 'you/sources/');
  await expect(page.locator('main')).toContainText('MIT licence');
  await expect.soft(page.locator('main')).not.toContainText('The sources');
  await expect.soft(page.getByRole('navigation', { name: 'Source types' })).toHaveCount(0);
  await readSection(page, 'learn/1.1/changing-shape/');
  await page.locator('[data-summary] summary', { hasText: 'Go deeper' }).click();
  await expect(page.getByRole('link', { name: /^Read as one page/ })).toHaveText('Read as one page');
});

test('a learner sees the course’s own counts and colour, reads a section, then reviews a card and passes the check offline', async ({
  page,
  context,
}) => {
  await open(page, 'practise/');
  await expect(page.locator('main li a b')).toHaveText([
    'Key concepts',
    'Flashcards',
    'Checks and quizzes',
    'Questions to ask',
  ]);
  await open(page, 'learn/');
  await page.getByText('About this course').click();
  await expect(page.getByText(/^1 module · about \d minutes$/)).toBeVisible();
  await expect(page.locator('summary h2')).toHaveText(['About this course']);
  await open(page, '');
  await expect(page.getByText('Quorum is a course on the Moon')).toBeVisible();
  await expect(page.getByText(/^Module 1.1 · \d min/)).toHaveCSS('color', 'rgb(138, 59, 18)');
  await page.getByRole('link', { name: 'Start the course' }).click();
  await waitForSection(page);
  await readSection(page, 'learn/1.1/changing-shape/');
  await waitForInstall(page);
  await context.setOffline(true);
  await context.clock.setFixedTime(morningAfter(3));
  await openReview(page);
  await gradeCard(page, 'Good');
  await passCheck(page);
  await open(page, 'you/finished/');
  await expect(page.getByRole('heading', { name: 'You’ve finished the course' })).toBeVisible();
  await expect(page.locator('main').getByText(/read every section.*every check/)).toBeVisible();
  expect(await findEmptyHeadings(page)).toEqual([]);
});

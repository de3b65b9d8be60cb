/** The byte budgets of the built site. If one is exceeded, the message lists the size of each file. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { formatSizeTable } from '#build/report-bytes.ts';
import { measureSiteBytes, sumGzipBytes, type FileSize } from '#build/site-bytes.ts';
import type { DeeperContent } from '#content/compiled.ts';
import { distFolder } from '#tests/support/built-site.ts';

const site = measureSiteBytes(distFolder);
const kilobyte = 1024;

function check(what: string, weights: readonly FileSize[], limitBytes: number): void {
  const total = sumGzipBytes(weights);
  expect(
    total,
    `${what}: ${total} bytes where ${limitBytes} are allowed\n${formatSizeTable(weights)}`,
  ).toBeLessThanOrEqual(limitBytes);
}

test('the first route starts with at most 32 KB of JavaScript', () => {
  check('the first route', site.listStartupScripts('index.html'), 32 * kilobyte);
});

test('the script that runs before the first paint has at most 1.6 KB', () => {
  check('boot.js', [site.bootScript], 1.6 * kilobyte);
});

test('the review route loads at most 58 KB for its first card, including the store', () => {
  const start = site.listStartupScripts('review/index.html');
  expect(start.some(({ file }) => site.read(file).includes('indexedDB'))).toBe(true);
  check('the review route', start, 58 * kilobyte);
});

test('every chunk that all learners download is at most 58 KB', () => {
  const chunks = site.chunks.filter(({ file }) => !site.onDemand.some((other) => other.file === file));
  const heaviest = chunks.toSorted((a, b) => b.gzipBytes - a.gzipBytes)[0];
  expect(heaviest?.gzipBytes, formatSizeTable(site.chunks)).toBeLessThanOrEqual(58 * kilobyte);
});

test('the service worker has at most 20 KB, including its list of files', () => {
  check('sw.js', [site.serviceWorker], 20 * kilobyte);
});

test('the app and the core course take at most 1.8 MB on the device, and 2.4 MB with everything optional', () => {
  check('the precache', site.precache, 1.8 * 1024 * kilobyte);
  check('everything that is kept', [...site.precache, ...site.optional], 2.4 * 1024 * kilobyte);
});

test('only the pages that show recorded runs, deeper sections, design models or outages wait for these optional files', () => {
  expect(
    site.optional
      .map(({ file }) => file)
      .filter(
        (file) =>
          !/^(content\/optional\/(records|deeper|designs|outages)-|assets\/(design-(engine|patterns|databases)|hash-ring|qr-scanner|sync-worker)-|fallbacks\.js$)/.test(
            file,
          ),
      ),
  ).toEqual([]);
  const waitingFor = (file: string) =>
    site.pages.filter((page) => site.read(page).includes(`content/optional/${file}`));
  const showsRecord = (page: string) =>
    page.startsWith('learn/records/') || /<p class="kicker">Seen on/.test(site.read(page));
  expect(waitingFor('records-').filter((page) => !showsRecord(page))).toEqual([]);
  expect(waitingFor('designs-').filter((page) => !page.startsWith('design/'))).toEqual([]);
  expect(waitingFor('outages-').filter((page) => !/^(outages|design\/incidents)\//.test(page))).toEqual([]);
  const deeper = readdirSync(join(distFolder, 'content/optional'))
    .filter((file) => file.startsWith('deeper-'))
    .flatMap((file) => (JSON.parse(site.read(`content/optional/${file}`)) as DeeperContent).sections)
    .flatMap(({ module, id }) => [`learn/${module}/${id}/index.html`, `learn/${module}/${id}/summary/index.html`]);
  expect(waitingFor('deeper-').toSorted()).toEqual(deeper.toSorted());
});

test('no page loads zod at the start, because only importing a backup needs it', () => {
  const withZod = new Set(
    site.pages.flatMap((page) => site.listStartupScripts(page).filter(({ file }) => site.read(file).includes('_zod'))),
  );
  expect([...withZod].map(({ file }) => file)).toEqual([]);
});

test('the only web font is fetched with the first formula, and no page waits for a stylesheet', () => {
  const fonts = site.files.filter((file) => /\.(woff2?|ttf|otf)$/.test(file));
  expect(fonts).toEqual([expect.stringContaining('stix-two-math')]);
  expect(site.onDemand.map(({ file }) => file)).toContain(fonts[0]);
  expect(site.files.filter((file) => file.endsWith('.css')).toSorted()).toEqual([
    expect.stringMatching(/^assets\/daily-/),
    expect.stringMatching(/^assets\/style-/),
  ]);
  expect(site.pages.filter((page) => site.read(page).includes('rel="stylesheet"'))).toEqual([]);
  expect(site.pages.filter((page) => site.read(page).includes('@font-face'))).toEqual([]);
});

test('only the design pages start with the code of the design models, and no model’s code is shipped twice', () => {
  const isOfDesign = ({ file }: FileSize) => /design-(engine|patterns|databases)-/.test(file);
  const others = site.pages.filter((page) => !page.startsWith('design/'));
  expect(others.filter((page) => site.listStartupScripts(page).some(isOfDesign))).toEqual([]);
  const patterns = site.chunks.find(({ file }) => file.includes('design-patterns-'))?.file ?? '';
  expect(site.importsOf(patterns).static.join()).toContain('assets/protocols-');
  const worker = site.chunks.find(({ file }) => file.includes('design-search-'))?.file ?? '';
  expect(site.importsOf(worker).static.join()).toContain('assets/design-engine-');
});

test('the worker of an import shares the large parsers with the pages, and loads nothing that starts the app', () => {
  const worker = site.precache.find(({ file }) => file.includes('import-worker-'))?.file ?? '';
  const needed = new Set([worker]);
  for (const file of needed) for (const next of site.importsOf(file).static) needed.add(next);
  expect([...needed].join()).toContain('assets/markdown-it-');
  expect([...needed].filter((file) => /assets\/(shell|review|today)-/.test(file))).toEqual([]);
});

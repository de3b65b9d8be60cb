/** The size budgets for the built site. If one is exceeded, the failure message lists each file's size. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { measureSiteBytes, sumGzipBytes, type FileSize } from '#tools/bench/site-bytes.ts';
import type { DeeperContent } from '#content/compiled.ts';
import { distFolder } from '#tests/support/built-site.ts';

const site = measureSiteBytes(distFolder);
const KILOBYTE = 1024;

const formatSizeTable = (sizes: readonly FileSize[]): string =>
  sizes
    .toSorted((a, b) => b.gzipBytes - a.gzipBytes)
    .map(({ file, gzipBytes }) => `${String(gzipBytes).padStart(7)}  ${file}`)
    .join('\n');

function expectWithinBudget(label: string, sizes: readonly FileSize[], limitBytes: number): void {
  const totalBytes = sumGzipBytes(sizes);
  expect(
    totalBytes,
    `${label}: ${totalBytes} bytes where ${limitBytes} are allowed\n${formatSizeTable(sizes)}`,
  ).toBeLessThanOrEqual(limitBytes);
}

test('the first route starts with at most 38 KB of JavaScript', () => {
  expectWithinBudget('the first route', site.listStartupScripts('index.html'), 38 * KILOBYTE);
});

test('the script that runs before the first paint is at most 2 KB', () => {
  expectWithinBudget('boot.js', [site.bootScript], 2 * KILOBYTE);
});

test('the review route loads at most 70 KB for its first card, including the store', () => {
  const startupScripts = site.listStartupScripts('review/index.html');
  expect(startupScripts.some(({ file }) => site.read(file).includes('indexedDB'))).toBe(true);
  expectWithinBudget('the review route', startupScripts, 70 * KILOBYTE);
});

test('every chunk that all learners download is at most 66 KB', () => {
  const chunks = site.chunks.filter(({ file }) => !site.onDemand.some((onDemandFile) => onDemandFile.file === file));
  const largestChunk = chunks.toSorted((a, b) => b.gzipBytes - a.gzipBytes)[0];
  expect(largestChunk?.gzipBytes, formatSizeTable(site.chunks)).toBeLessThanOrEqual(66 * KILOBYTE);
});

test('the service worker is at most 22 KB, including its precache list', () => {
  expectWithinBudget('sw.js', [site.serviceWorker], 22 * KILOBYTE);
});

test('the app and the core course take at most 2.2 MB on the device, and 2.8 MB with everything optional', () => {
  expectWithinBudget('the precache', site.precache, 2.2 * 1024 * KILOBYTE);
  expectWithinBudget('everything that is kept', [...site.precache, ...site.optional], 2.8 * 1024 * KILOBYTE);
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
  const listPagesLoading = (filePrefix: string) =>
    site.pages.filter((page) => site.read(page).includes(`content/optional/${filePrefix}`));
  const showsRecord = (page: string) =>
    page.startsWith('learn/records/') || /<p class="kicker">Seen on/.test(site.read(page));
  expect(listPagesLoading('records-').filter((page) => !showsRecord(page))).toEqual([]);
  expect(listPagesLoading('designs-').filter((page) => !page.startsWith('design/'))).toEqual([]);
  expect(listPagesLoading('outages-').filter((page) => !page.startsWith('outages/'))).toEqual([]);
  const deeperPages = readdirSync(join(distFolder, 'content/optional'))
    .filter((file) => file.startsWith('deeper-'))
    .flatMap((file) => (JSON.parse(site.read(`content/optional/${file}`)) as DeeperContent).sections)
    .flatMap(({ module, id }) => [`learn/${module}/${id}/index.html`, `learn/${module}/${id}/summary/index.html`]);
  expect(listPagesLoading('deeper-').toSorted()).toEqual(deeperPages.toSorted());
});

test('no page loads zod at startup, because it’s only needed to import a backup', () => {
  const zodChunks = new Set(
    site.pages.flatMap((page) => site.listStartupScripts(page).filter(({ file }) => site.read(file).includes('_zod'))),
  );
  expect([...zodChunks].map(({ file }) => file)).toEqual([]);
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

test('only the design pages load the design models at startup, and no model’s code is shipped twice', () => {
  const isDesignChunk = ({ file }: FileSize) => /design-(engine|patterns|databases)-/.test(file);
  const otherPages = site.pages.filter((page) => !page.startsWith('design/'));
  expect(otherPages.filter((page) => site.listStartupScripts(page).some(isDesignChunk))).toEqual([]);
  const patternsChunk = site.chunks.find(({ file }) => file.includes('design-patterns-'))?.file ?? '';
  expect(site.listChunkImports(patternsChunk).static.join()).toContain('assets/protocols-');
  const workerChunk = site.chunks.find(({ file }) => file.includes('design-search-'))?.file ?? '';
  expect(site.listChunkImports(workerChunk).static.join()).toContain('assets/design-engine-');
});

test('the import worker shares the large parsers with the pages, and loads nothing that starts the app', () => {
  const workerChunk = site.precache.find(({ file }) => file.includes('import-worker-'))?.file ?? '';
  const loadedChunks = new Set([workerChunk]);
  for (const file of loadedChunks) {
    for (const importedChunk of site.listChunkImports(file).static) loadedChunks.add(importedChunk);
  }
  expect([...loadedChunks].join()).toContain('assets/markdown-it-');
  expect([...loadedChunks].filter((file) => /assets\/(shell|review|today)-/.test(file))).toEqual([]);
});

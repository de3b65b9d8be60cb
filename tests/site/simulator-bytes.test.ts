/** Checks the size of the simulator's search code, excluding protocols, and which pages load it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { build, type Rolldown } from 'vite';
import { measureSiteBytes, type SiteBytes } from '#tools/bench/site-bytes.ts';
import { distFolder, repositoryRoot } from '#tests/support/built-site.ts';

/**
 * A virtual module that exports everything a search needs, plus the extras that protocols and figures need: a checker
 * and the timed schedule.
 */
const entryCode = [
  `export { searchInSlices } from '#simulation/simulator/search.ts';`,
  `export { systemOf } from '#simulation/simulator/system.ts';`,
  `export { moveSentence } from '#simulation/simulator/sentence.ts';`,
  `export { brokenInvariant } from '#simulation/simulator/checkers/invariants.ts';`,
  `export { linearizable } from '#simulation/simulator/checkers/linearizable.ts';`,
  `export { schedule } from '#simulation/simulator/schedule.ts';`,
].join('\n');

const entryPath = join(repositoryRoot, 'src/parts.ts');

/** Bundles the virtual module, and returns the minified code. */
async function bundleSimulator(): Promise<string> {
  const { output } = (await build({
    root: repositoryRoot,
    configFile: false,
    logLevel: 'error',
    plugins: [
      {
        name: 'parts',
        resolveId: (id) => (id === entryPath ? id : null),
        load: (id) => (id === entryPath ? entryCode : null),
      },
    ],
    build: {
      write: false,
      target: 'es2022',
      rolldownOptions: {
        input: entryPath,
        preserveEntrySignatures: 'strict',
      },
    },
  })) as Rolldown.RolldownOutput;
  expect(output.map(({ fileName }) => fileName)).toHaveLength(1);
  return output[0].code;
}

test('the simulator, its search and its checkers total at most 14 KB', async () => {
  const code = await bundleSimulator();
  expect(code).toContain('duplicate');
  const { length } = gzipSync(code, { level: 9 });
  expect(length, `${length} bytes`).toBeLessThanOrEqual(14 * 1024);
});

/** Returns a chunk and everything that it transitively imports, statically or dynamically. */
function collectReachableChunks(
  site: SiteBytes,
  chunk: string,
  visitedChunks = new Set<string>(),
): ReadonlySet<string> {
  if (visitedChunks.has(chunk)) return visitedChunks;
  visitedChunks.add(chunk);
  const { static: staticImports, dynamic: dynamicImports } = site.listChunkImports(chunk);
  for (const importedChunk of [...staticImports, ...dynamicImports]) {
    collectReachableChunks(site, importedChunk, visitedChunks);
  }
  return visitedChunks;
}

test('the search worker works offline, shares its code with the pages, and doesn’t load the app shell', () => {
  const site = measureSiteBytes(distFolder);
  const precachedFiles = new Set(site.precache.map(({ file }) => file));
  const workerChunk = site.chunks.find(({ file }) => /^assets\/search-worker-.{8}\.js$/.test(file))?.file ?? '';
  const loadedChunks = [...collectReachableChunks(site, workerChunk)];
  expect(loadedChunks.filter((file) => !precachedFiles.has(file))).toEqual([]);
  for (const chunkName of ['simulator', 'protocols']) {
    const copies = site.chunks.map(({ file }) => file).filter((file) => file.startsWith(`assets/${chunkName}-`));
    expect(copies).toHaveLength(1);
    expect(loadedChunks).toContain(copies[0]);
  }
  const [shellChunk] = site.chunks.filter(({ file }) => file.startsWith('assets/shell-'));
  expect(shellChunk).toBeDefined();
  expect(loadedChunks).not.toContain(shellChunk?.file);
});

test('only the lab, the puzzles and the design models load the simulator at startup', () => {
  const site = measureSiteBytes(distFolder);
  const isSimulatorChunk = ({ file }: { readonly file: string }) => /\/(simulator|protocols)-/.test(file);
  expect(site.chunks.some(isSimulatorChunk)).toBe(true);
  const isSimulatorPage = (page: string) => /^(puzzles\/.+|design\/.+|lab)\/index\.html$/.test(page);
  expect(
    site.pages.filter((page) => !isSimulatorPage(page) && site.listStartupScripts(page).some(isSimulatorChunk)),
  ).toEqual([]);
});

test('the drills include the design models’ runs, but don’t load the models themselves', () => {
  const site = measureSiteBytes(distFolder);
  const drillsChunk = site.chunks.find(({ file }) => file.startsWith('assets/build-drill-'))?.file ?? '';
  const readCode = (files: readonly string[]) =>
    files.map((file) => readFileSync(join(distFolder, file), 'utf8')).join();
  // Only follow static imports from here, because a shared chunk's lazy imports belong to other screens.
  const withStaticImports = (chunk: string): readonly string[] => [
    chunk,
    ...site.listChunkImports(chunk).static.flatMap(withStaticImports),
  ];
  const loadedCode = readCode([drillsChunk, ...site.listChunkImports(drillsChunk).dynamic].flatMap(withStaticImports));
  expect(loadedCode).toContain('The failover tool promotes B');
  // Every model gives its questions an `effect` and no drill does, so that key identifies a model's code.
  const modelCodePattern = /effect:[`"']/;
  expect(readCode(site.chunks.map(({ file }) => file))).toMatch(modelCodePattern);
  expect(modelCodePattern.test(loadedCode)).toBe(false);
});

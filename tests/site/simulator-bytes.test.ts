/** The size of a search without its protocol, and the pages that load it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { build, type Rolldown } from 'vite';
import { measureSiteBytes, type SiteBytes } from '#build/site-bytes.ts';
import { distFolder, repositoryRoot } from '#tests/support/built-site.ts';

/**
 * Everything that a search consists of, and what protocols and figures need besides: a checker and the timed schedule.
 */
const parts = [
  `export { searchInSlices } from '#simulation/simulator/search.ts';`,
  `export { systemOf } from '#simulation/simulator/system.ts';`,
  `export { moveSentence } from '#simulation/simulator/sentence.ts';`,
  `export { brokenInvariant } from '#simulation/simulator/checkers/invariants.ts';`,
  `export { linearizable } from '#simulation/simulator/checkers/linearizable.ts';`,
  `export { schedule } from '#simulation/simulator/schedule.ts';`,
].join('\n');

const entry = join(repositoryRoot, 'src/parts.ts');

/** Returns the minified code. */
async function bundled(): Promise<string> {
  const { output } = (await build({
    root: repositoryRoot,
    configFile: false,
    logLevel: 'error',
    plugins: [
      {
        name: 'parts',
        resolveId: (id) => (id === entry ? id : null),
        load: (id) => (id === entry ? parts : null),
      },
    ],
    build: {
      write: false,
      target: 'es2022',
      rolldownOptions: {
        input: entry,
        preserveEntrySignatures: 'strict',
      },
    },
  })) as Rolldown.RolldownOutput;
  expect(output.map(({ fileName }) => fileName)).toHaveLength(1);
  return output[0].code;
}

test('the simulator, its search and its checkers have at most 14 KB', async () => {
  const code = await bundled();
  expect(code).toContain('duplicate');
  const { length } = gzipSync(code, { level: 9 });
  expect(length, `${length} bytes`).toBeLessThanOrEqual(14 * 1024);
});

/** A chunk and everything that it imports, statically or dynamically. */
function closureOf(site: SiteBytes, chunk: string, found = new Set<string>()): ReadonlySet<string> {
  if (found.has(chunk)) return found;
  found.add(chunk);
  const { static: atOnce, dynamic: later } = site.importsOf(chunk);
  for (const imported of [...atOnce, ...later]) closureOf(site, imported, found);
  return found;
}

test('a search works offline, shares its code with the pages, and does not load the code of the page itself', () => {
  const site = measureSiteBytes(distFolder);
  const kept = new Set(site.precache.map(({ file }) => file));
  const worker = site.chunks.find(({ file }) => /^assets\/search-worker-.{8}\.js$/.test(file))?.file ?? '';
  const needed = [...closureOf(site, worker)];
  expect(needed.filter((file) => !kept.has(file))).toEqual([]);
  for (const part of ['simulator', 'protocols']) {
    const copies = site.chunks.map(({ file }) => file).filter((file) => file.startsWith(`assets/${part}-`));
    expect(copies).toHaveLength(1);
    expect(needed).toContain(copies[0]);
  }
  const [shell] = site.chunks.filter(({ file }) => file.startsWith('assets/shell-'));
  expect(shell).toBeDefined();
  expect(needed).not.toContain(shell?.file);
});

test('only the lab, the puzzles and the design models load code of the simulator at the start', () => {
  const site = measureSiteBytes(distFolder);
  const isOfSimulator = ({ file }: { readonly file: string }) => /\/(simulator|protocols|protocol-search)-/.test(file);
  expect(site.chunks.some(isOfSimulator)).toBe(true);
  const isPlayed = (page: string) => /^(puzzles\/.+|design\/.+|lab)\/index\.html$/.test(page);
  expect(site.pages.filter((page) => !isPlayed(page) && site.listStartupScripts(page).some(isOfSimulator))).toEqual([]);
});

test('the drills hold the runs of the design models, and load none of the models', () => {
  const site = measureSiteBytes(distFolder);
  const drills = site.chunks.find(({ file }) => file.startsWith('assets/build-drill-'))?.file ?? '';
  const codeOf = (files: readonly string[]) => files.map((file) => readFileSync(join(distFolder, file), 'utf8')).join();
  // A shared chunk can open other screens later, which is none of the drills' doing.
  const withStaticImports = (chunk: string): readonly string[] => [
    chunk,
    ...site.importsOf(chunk).static.flatMap(withStaticImports),
  ];
  const loaded = codeOf([drills, ...site.importsOf(drills).dynamic].flatMap(withStaticImports));
  expect(loaded).toContain('The failover tool promotes B');
  // Every model names the question by its effect, which no drill does.
  const isOfModel = /effect:[`"']/;
  expect(codeOf(site.chunks.map(({ file }) => file))).toMatch(isOfModel);
  expect(isOfModel.test(loaded)).toBe(false);
});

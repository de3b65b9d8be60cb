// Vitest has its own config, because `vite.config.ts` loads the whole content pipeline before it starts.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { pureLayers } from './tools/import-rules/import-rules.ts';

// A test file's name says what kind of test it is, as docs/testing.md explains.
const isolatedTests = ['tests/**/*.isolated.test.{ts,tsx}'];
const slowTests = ['tests/**/*.slow.test.{ts,tsx}', 'tests/long/**/*.test.{ts,tsx}'];
const releaseTests = ['tests/**/*.release.test.{ts,tsx}'];
const guideTests = ['tests/docs/how-to.release.test.ts'];
const addedModuleTests = ['tests/docs/added-module.release.test.ts'];
const siteTests = ['tests/site/**/*.test.ts'];
const pureTests = [`tests/{${pureLayers.join(',')},authoring}/**/*.test.{ts,tsx}`];

// A sweep is a test file that tries many seeds or searches many states. The files in these two lists therefore belong
// to the long run, although `npm test -- changed` still runs those that a change affects.
const pureSweeps = [
  'tests/simulation/{lab,protocols}/**/*.test.ts',
  'tests/authoring/queue/*.test.ts',
  'tests/study/planner/day-properties.test.ts',
  'tests/study/progress/writing/writing-properties.test.ts',
  'tests/simulation/simulator/{properties,search}.test.ts',
];
const sweeps = [
  'tests/optional/lab/screens/{lab-model,what-ifs}.test.ts',
  'tests/optional/design/screens/tool/build-saved-config.test.ts',
  'tests/view/screens/puzzles/describe-last-move.test.ts',
  'tests/device/storage/merge-events.test.ts',
  'tests/optional/sync/worker/{github,schedules}.test.ts',
  'tests/device/workers/{protocol-search,read-package}.test.ts',
];

const testFiles = readdirSync(join(import.meta.dirname, 'tests'), { recursive: true, encoding: 'utf8' })
  .map((file) => `tests/${file.replaceAll('\\', '/')}`)
  .filter((file) => /\.test\.tsx?$/.test(file))
  .map((file) => ({ file, text: readFileSync(join(import.meta.dirname, file), 'utf8') }));
const findFilesMatching = (pattern: RegExp) =>
  testFiles.filter(({ text }) => pattern.test(text)).map(({ file }) => file);

/**
 * Vitest restarts its worker process whenever the next file has a different environment, so these files run together.
 */
const domTests = findFilesMatching(/^\/\/ @vitest-environment /m);
/**
 * These files usually rerun only a sample of their proofs. The `release` project runs them again with all the proofs.
 */
const sampledProofTests = findFilesMatching(/^import .*\bsampleUntilRelease\b.*'#tests\//m);

/** The path prefixes of the optional features' tests. Most of them mirror the features' paths in `src`. */
const optionalFeaturePrefixes = [
  'tests/optional/',
  'tests/device/services/cards/import',
  'tests/view/screens/cards/import',
  'tests/released/design-',
];
const toolingPattern = /^tests\/(architecture|build|docs|support|tools|authoring\/[^/]+)\//;
/** Tests of the tooling and the optional features are in the `rest` group, and all others are in `core`. */
const getTestGroup = (file: string) =>
  toolingPattern.test(file) || optionalFeaturePrefixes.some((prefix) => file.startsWith(prefix)) ? 'rest' : 'core';

/**
 * `npm test` selects the `core` group, and `npm run test:long` selects `rest`. Without a group, no files are excluded.
 */
const selectedGroup = process.env['TEST_GROUP'];
const otherGroupTests = selectedGroup
  ? testFiles.map(({ file }) => file).filter((file) => getTestGroup(file) !== selectedGroup)
  : [];

const HALF_AN_HOUR_MS = 1_800_000;
const commonSetupFile = 'tests/support/every-test.ts';

/** Builds a project whose files share a process, because starting one for each file takes longer than most tests do. */
const buildSharedProject = (name: string, include: string[], exclude: string[]) => ({
  name,
  include,
  exclude: [...isolatedTests, ...slowTests, ...releaseTests, ...siteTests, ...otherGroupTests, ...exclude],
  isolate: false,
  setupFiles: ['tests/support/clean-slate.ts', commonSetupFile],
  provide: { isPure: name.startsWith('pure') },
  // Only inlined packages are reloaded for each file. `fake-indexeddb` holds the databases, and `idb` caches their
  // classes.
  server: { deps: { inline: ['fake-indexeddb', 'idb'] } },
});

/**
 * Newer versions of Node have their own `localStorage`, which shadows the test page's. Node 20 doesn't support this
 * flag.
 */
const disableNodeStorageArgs = 'localStorage' in globalThis ? ['--no-experimental-webstorage'] : [];

export default defineConfig({
  test: {
    execArgv: disableNodeStorageArgs,
    // Use every core, because nothing else runs at the same time and a small machine only has two.
    maxWorkers: '100%',
    // The timeouts are generous because the machine may be busy, and these tests don't measure speed. One test in a
    // full sweep can take minutes.
    testTimeout: process.env['WHOLE_SWEEPS'] === '1' ? HALF_AN_HOUR_MS : 120_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 20_000 } },
    // Caches transformed modules for later runs, keyed by a hash of their source.
    experimental: { fsModuleCache: true, fsModuleCachePath: join(import.meta.dirname, '.cache/vitest') },
    projects: [
      { extends: true, test: buildSharedProject('pure', pureTests, [...pureSweeps, ...domTests]) },
      {
        extends: true,
        test: buildSharedProject('shared', ['tests/**/*.test.{ts,tsx}'], [...pureTests, ...sweeps, ...domTests]),
      },
      { extends: true, test: buildSharedProject('page', domTests, []) },
      { extends: true, test: buildSharedProject('pure-sweeps', pureSweeps, domTests) },
      { extends: true, test: buildSharedProject('sweeps', sweeps, domTests) },
      {
        extends: true,
        test: { name: 'isolated', include: isolatedTests, exclude: otherGroupTests, setupFiles: commonSetupFile },
      },
      {
        extends: true,
        test: { ...buildSharedProject('long', slowTests, []), exclude: releaseTests, testTimeout: HALF_AN_HOUR_MS },
      },
      {
        extends: true,
        test: {
          name: 'release',
          include: [...releaseTests, ...sampledProofTests],
          exclude: [...guideTests, ...addedModuleTests],
          env: { ALL_PROOFS: '1' },
          setupFiles: commonSetupFile,
          testTimeout: HALF_AN_HOUR_MS,
        },
      },
      { extends: true, test: { name: 'guides', include: guideTests, testTimeout: HALF_AN_HOUR_MS } },
      { extends: true, test: { name: 'added-module', include: addedModuleTests, testTimeout: HALF_AN_HOUR_MS } },
      {
        extends: true,
        // These tests measure what a learner downloads. The site is built first if it's missing or stale.
        test: { name: 'site', include: siteTests, isolate: false, globalSetup: 'tests/support/built-site.ts' },
      },
    ],
  },
});

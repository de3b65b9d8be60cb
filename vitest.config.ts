// Vitest has a configuration of its own, because `vite.config.ts` loads the whole content pipeline before it starts.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { optionalFeatureRules, pureLayers } from './tools/import-rules/import-rules.ts';

// The name of a test file says what kind it is, as docs/testing.md explains.
const isolated = ['tests/**/*.isolated.test.{ts,tsx}'];
const slow = ['tests/**/*.slow.test.{ts,tsx}', 'tests/long/**/*.test.{ts,tsx}'];
const release = ['tests/**/*.release.test.{ts,tsx}'];
const guides = ['tests/docs/how-to.release.test.ts'];
const addedModule = ['tests/docs/added-module.release.test.ts'];
const site = ['tests/site/**/*.test.ts'];
const pure = [`tests/{${pureLayers.join(',')},authoring}/**/*.test.{ts,tsx}`];

// These files try many seeds or search many states, so they belong to the long run. `npm test -- changed` still runs
// those that a change affects.
const pureSweeps = [
  'tests/simulation/{lab,protocols}/**/*.test.ts',
  'tests/authoring/queue/*.test.ts',
  'tests/study/planner/day-properties.test.ts',
  'tests/study/progress/writing/writing-properties.test.ts',
  'tests/simulation/simulator/{laws,search}.test.ts',
];
const sweeps = [
  'tests/view/screens/lab/{lab-model,what-ifs}.test.ts',
  'tests/view/screens/design/build-saved-config.test.ts',
  'tests/view/screens/puzzles/describe-last-move.test.ts',
  'tests/device/storage/merge-events.test.ts',
  'tests/device/sync/{github,schedules}.test.ts',
  'tests/device/workers/{protocol-search,read-package}.test.ts',
];

const testFiles = readdirSync(join(import.meta.dirname, 'tests'), { recursive: true, encoding: 'utf8' })
  .map((file) => `tests/${file.replaceAll('\\', '/')}`)
  .filter((file) => /\.test\.tsx?$/.test(file))
  .map((file) => ({ file, text: readFileSync(join(import.meta.dirname, file), 'utf8') }));
const filesWith = (pattern: RegExp) => testFiles.filter(({ text }) => pattern.test(text)).map(({ file }) => file);

/** Vitest replaces its process whenever the next file has another environment, so these files run one after the other. */
const withPage = filesWith(/^\/\/ @vitest-environment /m);
/** These files repeat a sample of their proofs for a submission, and all of them for a release. */
const withSampledProofs = filesWith(/^import .*\bsampleUntilRelease\b.*'#tests\//m);

/** How the paths of the optional features' tests begin. Most of them mirror the features' paths in `src`. */
const optionalFeatures = [
  ...Object.values(optionalFeatureRules).flatMap(({ paths }) =>
    paths.map((path) => path.replace(/^src/, 'tests').replace(/\.ts$/, '.')),
  ),
  'tests/device/services/cards/import',
  'tests/view/screens/cards/import',
  'tests/released/design-',
];
const tooling = /^tests\/(architecture|build|docs|support|tools|authoring\/[^/]+)\//;
const groupOf = (file: string) =>
  tooling.test(file) || optionalFeatures.some((start) => file.startsWith(start)) ? 'rest' : 'core';

/** `npm test` asks for the core, and `npm run test:long` for the rest. Without a group, no file is left out. */
const group = process.env['TEST_GROUP'];
const otherGroup = group ? testFiles.map(({ file }) => file).filter((file) => groupOf(file) !== group) : [];

const HALF_AN_HOUR_MS = 1_800_000;
const everyTest = 'tests/support/every-test.ts';

/** Starting a process for each file takes longer than most tests, so most files share theirs. */
const sharing = (name: string, include: string[], exclude: string[]) => ({
  name,
  include,
  exclude: [...isolated, ...slow, ...release, ...site, ...otherGroup, ...exclude],
  isolate: false,
  setupFiles: ['tests/support/clean-slate.ts', everyTest],
  provide: { isPure: name.startsWith('pure') },
  // Only inlined packages are loaded anew for each file. One of these keeps the databases, and the other their classes.
  server: { deps: { inline: ['fake-indexeddb', 'idb'] } },
});

/** A newer Node has a `localStorage` of its own, which hides that of a test's page. Node 20 does not know this flag. */
const withoutNodesStorage = 'localStorage' in globalThis ? ['--no-experimental-webstorage'] : [];

export default defineConfig({
  test: {
    execArgv: withoutNodesStorage,
    // Both of a small machine's cores: nothing else runs meanwhile.
    maxWorkers: '100%',
    // A machine may be busy: nothing here is about how fast it is. One test of a whole sweep can take minutes.
    testTimeout: process.env['WHOLE_SWEEPS'] === '1' ? HALF_AN_HOUR_MS : 120_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 20_000 } },
    // Keeps the transformed modules for later runs, under a hash of their text.
    experimental: { fsModuleCache: true, fsModuleCachePath: join(import.meta.dirname, '.cache/vitest') },
    projects: [
      { extends: true, test: sharing('pure', pure, [...pureSweeps, ...withPage]) },
      { extends: true, test: sharing('shared', ['tests/**/*.test.{ts,tsx}'], [...pure, ...sweeps, ...withPage]) },
      { extends: true, test: sharing('page', withPage, []) },
      { extends: true, test: sharing('pure-sweeps', pureSweeps, withPage) },
      { extends: true, test: sharing('sweeps', sweeps, withPage) },
      { extends: true, test: { name: 'isolated', include: isolated, exclude: otherGroup, setupFiles: everyTest } },
      { extends: true, test: { ...sharing('long', slow, []), exclude: release, testTimeout: HALF_AN_HOUR_MS } },
      {
        extends: true,
        test: {
          name: 'release',
          include: [...release, ...withSampledProofs],
          exclude: [...guides, ...addedModule],
          env: { ALL_PROOFS: '1' },
          setupFiles: everyTest,
          testTimeout: HALF_AN_HOUR_MS,
        },
      },
      { extends: true, test: { name: 'guides', include: guides, testTimeout: HALF_AN_HOUR_MS } },
      { extends: true, test: { name: 'added-module', include: addedModule, testTimeout: HALF_AN_HOUR_MS } },
      {
        extends: true,
        // Measures what a learner is sent, which is built first where it is missing or stale.
        test: { name: 'site', include: site, isolate: false, globalSetup: 'tests/support/built-site.ts' },
      },
    ],
  },
});

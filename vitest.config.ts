// Vitest has its own config, because `vite.config.ts` loads the whole content pipeline before it starts.
import { join } from 'node:path';
import { normalizePath } from 'vite';
import { configDefaults, defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { vitestFailureReporter } from './tests/support/failure-reporter.ts';
import { pureLayers } from './tools/import-rules/import-rules.ts';

type TestOptions = NonNullable<TestProjectInlineConfiguration['test']>;

// A test's suffix decides its project. Without one, its folder does (docs/testing.md).
const optionalFolders = ['tests/optional'];
const toolingFolders = ['tests/{architecture,build,docs,support,tools}', 'tests/authoring/*'];
const protocolsFolder = 'tests/simulation/protocols';
const siteFolder = 'tests/site';

const restFiles = [...optionalFolders, ...toolingFolders].map((folder) => `${folder}/**/*.test.*`);
const guideFiles = 'tests/docs/*.release.test.ts';
const suffixedFiles = '**/*.{isolated,slow,proof,release}.test.*';

const HALF_AN_HOUR_MS = 1_800_000;
const fromRoot = (path: string): string => normalizePath(join(import.meta.dirname, path));

/**
 * Node loads these itself, so they stay loaded when Vitest resets its modules between files. Reloading them takes longer
 * than many tests do, and they only cache the results of pure functions, which can't affect a test.
 * The design tool's rules aren't listed, because a test mocks one of them.
 */
const statelessModules = [
  ...pureLayers.map((layer) => `src/${layer}/`),
  ...['card-files', 'lab'].map((feature) => `src/optional/${feature}/rules/`),
  'authoring/',
  'build/bundle/import-graph.ts',
  'tests/support/pinned-course.ts',
].map((path) => new RegExp(`^${fromRoot(path).replaceAll(/\W/g, '\\$&')}`));

/** Vitest can't see a module's imports if Node loads it, but `--changed`, `related` and watch mode follow them. */
const isPlainRun = process.argv.includes('run') && !process.argv.some((arg) => arg.startsWith('--changed'));

const ownProcess: TestOptions = { setupFiles: 'tests/support/every-test.ts' };
const releaseOptions: TestOptions = { ...ownProcess, testTimeout: HALF_AN_HOUR_MS };
/** Most files share a process, because starting one for each file takes longer than most tests do. */
const sharedProcess: TestOptions = {
  isolate: false,
  setupFiles: ['tests/support/clean-slate.ts', 'tests/support/every-test.ts'],
};

/** Defines `name` for the `.ts` files, which run in plain Node, and `name-dom` for the `.tsx` files. */
function defineProjects(
  name: string,
  include: string[],
  exclude: string[],
  options: TestOptions,
): TestProjectInlineConfiguration[] {
  return [
    { extends: true, test: { ...options, name, include, exclude: [...exclude, '**/*.tsx'] } },
    {
      extends: true,
      test: { ...options, name: `${name}-dom`, include, exclude: [...exclude, '**/*.ts'], environment: 'happy-dom' },
    },
  ];
}

export default defineConfig(({ mode }) => ({
  test: {
    // Node has its own `localStorage`, which shadows the test page's.
    execArgv: ['--no-experimental-webstorage'],
    // Use every core, because nothing else runs at the same time and a small machine only has two.
    maxWorkers: '100%',
    // The timeouts are generous because the machine may be busy, and these tests don't measure speed. One test in a
    // full sweep can take minutes.
    testTimeout: process.env['WHOLE_SWEEPS'] === '1' ? HALF_AN_HOUR_MS : 120_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 20_000 } },
    reporters: [...configDefaults.reporters, vitestFailureReporter],
    // `--changed` follows imports, so it can't tell which tests read these files from disk.
    forceRerunTriggers: ['{content,examples,public,tests/golden,tests/released/samples}/**', '*.{json,ts}'].map(
      fromRoot,
    ),
    // In a shared process, only inlined packages are reloaded for each file. `fake-indexeddb` holds the databases, and
    // `idb` caches their classes. This can't be set per project, because all projects share one Vite server.
    server: { deps: { inline: ['fake-indexeddb', 'idb'], external: isPlainRun ? statelessModules : [] } },
    projects: [
      ...defineProjects(
        'core',
        ['tests/**/*.test.*'],
        [suffixedFiles, ...restFiles, `${protocolsFolder}/**`, `${siteFolder}/**`],
        sharedProcess,
      ),
      ...defineProjects('core-isolated', ['tests/**/*.isolated.test.*'], [], ownProcess),
      ...defineProjects('rest', restFiles, [suffixedFiles], sharedProcess),
      ...defineProjects('protocols', [`${protocolsFolder}/**/*.test.*`], [suffixedFiles], sharedProcess),
      ...defineProjects('slow', ['tests/**/*.slow.test.*'], [], { ...sharedProcess, testTimeout: HALF_AN_HOUR_MS }),
      ...defineProjects('proofs', ['tests/**/*.proof.test.*'], [], {
        ...sharedProcess,
        testTimeout: HALF_AN_HOUR_MS,
        env: { SAMPLED_PROOFS: mode === 'sample' ? '1' : '' },
      }),
      ...defineProjects('release', ['tests/**/*.release.test.*'], [guideFiles], releaseOptions),
      { extends: true, test: { ...releaseOptions, name: 'guides', include: [guideFiles] } },
      {
        extends: true,
        // These tests measure what a learner downloads. The site is built first if it's missing or stale.
        test: {
          name: 'site',
          include: [`${siteFolder}/**/*.test.ts`],
          isolate: false,
          globalSetup: 'tests/support/built-site.ts',
        },
      },
    ],
  },
}));

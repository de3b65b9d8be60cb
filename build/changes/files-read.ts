/** Imports don't reveal which files a module reads from disk, so they're listed here by hand. */

const COURSE = ['content/'];
const SAMPLES = ['tests/released/samples/'];
/** For modules that only touch temporary folders, built sites and installed programs. */
const NOTHING: readonly string[] = [];
/** The empty prefix matches every path. */
const EVERYTHING = [''];

/** Modules and the files they read are both given as path prefixes. The first entry that matches a module wins. */
const readsByModule: readonly (readonly [module: string, reads: readonly string[]])[] = [
  ['authoring/', COURSE],
  ['build/commands/', NOTHING],
  ['build/hosting/', NOTHING],
  ['build/serve.mjs', NOTHING],
  ['build/', [...COURSE, 'public/', 'index.html']],
  ['tools/', NOTHING],
  ['tests/authoring/course-on-disk.ts', NOTHING],
  ['tests/authoring/editor-schemas.release.test.ts', [...COURSE, 'authoring/', 'build/', 'src/content/']],
  ['tests/authoring/lint/hues.test.ts', ['src/view/ui/styles/']],
  ['tests/authoring/operating-advice.test.ts', COURSE],
  ['tests/authoring/parse/read-content.test.ts', NOTHING],
  ['tests/authoring/release/release-content.release.test.ts', NOTHING],
  ['tests/authoring/small-course.test.ts', ['examples/']],
  ['tests/authoring/write-content.test.ts', COURSE],
  ['tests/build/browsers.test.ts', ['public/', 'src/device/fallbacks/']],
  ['tests/build/changed.test.ts', NOTHING],
  ['tests/build/command-line.test.ts', NOTHING],
  ['tests/build/content-plugin.test.ts', NOTHING],
  ['tests/build/export-site.test.ts', NOTHING],
  ['tests/build/precache-list.test.ts', NOTHING],
  ['tests/build/run-steps.test.ts', ['tests/e2e/support/release-tags.ts']],
  ['tests/build/serve.test.ts', NOTHING],
  ['tests/build/served-site.test.ts', NOTHING],
  [
    'tests/build/setup.test.ts',
    ['build/commands/', 'tests/support/', 'README.md', 'CONTRIBUTING.md', 'docs/hosting.md'],
  ],
  ['tests/build/workflows.test.ts', ['.github/', '.ci/']],
  ['tests/content/figures/figure-eight.test.ts', COURSE],
  ['tests/optional/design/rules/outage-configs.test.ts', COURSE],
  ['tests/optional/design/rules/revisions.test.ts', [...SAMPLES, 'tests/optional/design/rules/revisions/']],
  ['tests/optional/design/rules/configs.ts', COURSE],
  ['tests/study/drills/catalog.test.ts', ['tests/study/drills/families/']],
  ['tests/optional/lab/rules/narration.test.ts', COURSE],
  ['tests/simulation/puzzles/games/latency-map.test.ts', COURSE],
  ['tests/released/', [...COURSE, ...SAMPLES]],
  ['tests/optional/lab/screens/what-ifs.test.ts', COURSE],
  ['tests/support/boot-script.ts', ['public/']],
  ['tests/support/browser-profile.ts', NOTHING],
  ['tests/support/built-site.ts', NOTHING],
  ['tests/support/chromium.mjs', NOTHING],
  ['tests/support/engines.mjs', NOTHING],
  ['tests/support/pinned-course.ts', [...COURSE, 'tests/support/pinned-ids.txt']],
  ['tests/support/programs.mjs', NOTHING],
  ['tests/support/protocol-runs.ts', ['tests/golden/']],
  ['tests/support/public-questions.ts', ['tests/view/screens/search/questions/']],
  ['tests/optional/sync/support/', NOTHING],
  ['tests/view/ui/contrast.test.ts', ['src/view/ui/styles/']],
];

/**
 * Returns the path prefixes that a module may read from disk. An unlisted module is assumed to read everything, so
 * forgetting an entry only makes its tests run more often. The architecture and docs tests are deliberately unlisted.
 */
export const getPathsReadBy = (modulePath: string): readonly string[] =>
  readsByModule.find(([prefix]) => modulePath.startsWith(prefix))?.[1] ?? EVERYTHING;

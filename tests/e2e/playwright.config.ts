import { defineConfig, devices, type Project } from '@playwright/test';
import { ensureHeadlessChromium } from '#tests/support/chromium.ts';
import { limitWaits, setupProjects, sharedConfig, withOwnOutput } from './shared-config.ts';

const isRoot = process.getuid?.() === 0;

const journeys: Project = {
  testMatch: 'tests/e2e/**/*.spec.ts',
  testIgnore: '*.{quick,walk,release}.spec.ts',
  dependencies: ['sites'],
  ...limitWaits(60_000),
};

// oxlint-disable-next-line no-default-export -- Playwright asks for one
export default defineConfig({
  ...sharedConfig,
  // A test's suffix decides its suite, and in the release suite its folder decides its step (docs/testing.md).
  projects: [
    ...setupProjects,
    { name: 'quick', testMatch: 'tests/e2e/**/*.quick.spec.ts', ...limitWaits(60_000) },
    { ...journeys, name: 'journeys' },
    // The release suite runs the cases that the long suite's samples leave out.
    { ...journeys, name: 'unsampled', grep: /@unsampled/ },
    { name: 'walks', testMatch: 'tests/e2e/**/*.walk.spec.ts' },
    {
      name: 'release',
      testMatch: 'tests/e2e/**/*.release.spec.ts',
      testIgnore: ['tests/e2e/last-release/**', 'tests/e2e/orca/**'],
      dependencies: ['sites'],
    },
    {
      name: 'last-release',
      testMatch: 'tests/e2e/last-release/*.release.spec.ts',
      dependencies: ['sites', 'last-release-sites'],
    },
    // Only one Orca can run at a time.
    { name: 'screen-reader', testMatch: 'tests/e2e/orca/*.release.spec.ts', workers: 1 },
  ].map(withOwnOutput),
  // Each worker starts its own server on its own port. Browsers often wait, so two cores keep three workers busy.
  workers: 3,
  fullyParallel: true,
  use: {
    ...sharedConfig.use,
    ...devices['Pixel 7'],
    // Study days depend on the local time, so the tests need a fixed time zone.
    locale: 'en-GB',
    timezoneId: 'Europe/Berlin',
    // Any installed Chromium will do. Playwright downloads its own only if there is none.
    launchOptions: { executablePath: await ensureHeadlessChromium(), args: isRoot ? ['--no-sandbox'] : [] },
    // Tracing every test would take longer than most of the tests. Run a failed test with `--trace on` to get a trace.
    trace: 'off',
  },
});

import { defineConfig, devices } from '@playwright/test';
import { ensureHeadlessChromium } from '#tests/support/chromium.mjs';

const isRoot = process.getuid?.() === 0;

// oxlint-disable-next-line no-default-export -- Playwright asks for one
export default defineConfig({
  testDir: '.',
  testMatch: '**/*.spec.ts',
  // `npm test` runs the learning loop, and `npm run test:long` the others, except for what is tagged for a release.
  projects: [
    { name: 'loop', testMatch: 'learning-loop.spec.ts' },
    { name: 'rest', testIgnore: 'learning-loop.spec.ts' },
    // These have more to compute, and other work may hold them up for much longer than the short tests.
    { name: 'long', testDir: '../long', expect: { timeout: 120_000 }, use: { actionTimeout: 120_000 } },
  ],
  outputDir: '../../node_modules/.cache/playwright',
  // Each worker starts its own server on its own port, and a small machine can handle two of them.
  workers: 2,
  fullyParallel: true,
  // Generous, because the machine may be busy with other work. Tests that pass do not take any longer.
  timeout: 600_000,
  expect: { timeout: 60_000 },
  forbidOnly: Boolean(process.env['CI']),
  reporter: [['list'], ['../support/reporters/failure-list.ts'], ['../support/reporters/playwright-times.ts']],
  globalSetup: './build-first.ts',
  use: {
    ...devices['Pixel 7'],
    // Study days depend on the local time, so the tests need a fixed time zone.
    locale: 'en-GB',
    timezoneId: 'Europe/Berlin',
    // Any installed Chromium will do. Playwright downloads its own only if there is none.
    launchOptions: { executablePath: await ensureHeadlessChromium(), args: isRoot ? ['--no-sandbox'] : [] },
    // If an element does not appear in this time, the test fails and says what it was looking for.
    actionTimeout: 60_000,
    // Tracing every test would take longer than most of the tests. Run a failed test with `--trace on` to get a trace.
    trace: 'off',
  },
});

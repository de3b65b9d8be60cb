import { defineConfig, devices } from '@playwright/test';
import { ensureHeadlessChromium } from '#tests/support/chromium.mjs';

const isRoot = process.getuid?.() === 0;

// oxlint-disable-next-line no-default-export -- Playwright asks for one
export default defineConfig({
  testDir: '.',
  testMatch: '**/*.spec.ts',
  // `npm test` runs the learning loop. `npm run test:long` runs the other projects, except tests tagged for a release.
  projects: [
    { name: 'loop', testMatch: 'learning-loop.spec.ts' },
    { name: 'rest', testIgnore: 'learning-loop.spec.ts' },
    // These tests compute more, so other work on the machine can delay them much longer than the short tests.
    { name: 'long', testDir: '../long', expect: { timeout: 120_000 }, use: { actionTimeout: 120_000 } },
  ],
  outputDir: '../../node_modules/.cache/playwright',
  // Each worker starts its own server on its own port, and a small machine can handle two of them.
  workers: 2,
  fullyParallel: true,
  // Generous, because the machine may be busy with other work. A long timeout doesn't slow down passing tests.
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
    // If an element doesn't appear within this time, the test fails and says what it was looking for.
    actionTimeout: 60_000,
    // Tracing every test would take longer than most of the tests. Run a failed test with `--trace on` to get a trace.
    trace: 'off',
  },
});

import { defineConfig } from '@playwright/test';
import type { EngineOptions } from './engine-test.ts';

// oxlint-disable-next-line no-default-export -- Playwright asks for one
export default defineConfig<EngineOptions>({
  testDir: '.',
  outputDir: '../../node_modules/.cache/playwright-engines',
  // Run one test at a time, because each browser starts several processes.
  workers: 1,
  // The timeouts are generous because the machine may be busy with other work. That doesn't slow down passing tests.
  timeout: 300_000,
  expect: { timeout: 60_000, toPass: { timeout: 60_000 } },
  forbidOnly: Boolean(process.env['CI']),
  reporter: [['list'], ['../support/reporters/failure-list.ts'], ['../support/reporters/playwright-times.ts']],
  globalSetup: '../e2e/build-first.ts',
  projects: [
    { name: 'chromium', use: { engine: 'chromium' } },
    { name: 'webkit', use: { engine: 'webkit' } },
    { name: 'firefox', use: { engine: 'firefox' } },
  ],
});

import { defineConfig } from '@playwright/test';
import type { EngineOptions } from './engine-test.ts';

// oxlint-disable-next-line no-default-export -- Playwright asks for one
export default defineConfig<EngineOptions>({
  testDir: '.',
  outputDir: '../../node_modules/.cache/playwright-engines',
  // One at a time, because each browser starts several processes.
  workers: 1,
  // Generous, because the machine may be busy with other work. Tests that pass do not take any longer.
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

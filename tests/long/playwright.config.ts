import { defineConfig } from '@playwright/test';
import endToEnd from '../e2e/playwright.config.ts';

// oxlint-disable-next-line no-default-export -- Playwright asks for one
export default defineConfig({
  ...endToEnd,
  testDir: '.',
  projects: [{ name: 'long' }],
  globalSetup: '../e2e/build-first.ts',
  // Other work may run at the same time, and can hold up a page for much longer than in the short tests.
  expect: { timeout: 120_000 },
  use: { ...endToEnd.use, actionTimeout: 120_000 },
});

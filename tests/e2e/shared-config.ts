/** What the configs for Chromium and for the other engines have in common. */
import { join } from 'node:path';
import type { PlaywrightTestConfig, Project } from '@playwright/test';
import { repositoryRoot } from '#tests/support/built-site.ts';

/** Limits each wait, so that a broken selector fails long before its test times out, and says what it was looking for. */
export const limitWaits = (timeout: number): Pick<Project, 'expect' | 'use'> => ({
  expect: { timeout, toPass: { timeout } },
  use: { actionTimeout: timeout, navigationTimeout: timeout },
});

export const sharedConfig: PlaywrightTestConfig = {
  testDir: join(repositoryRoot, 'tests'),
  globalSetup: join(import.meta.dirname, 'global-setup.ts'),
  // The timeouts are generous because the machine may be busy with other work. That doesn't slow down passing tests.
  timeout: 600_000,
  ...limitWaits(120_000),
  // A selector that many tests share would make each of them wait.
  maxFailures: 10,
  forbidOnly: Boolean(process.env['CI']),
  reporter: [['list'], [join(repositoryRoot, 'tests/support/failure-reporter.ts')]],
};

export const setupProjects: readonly Project[] = [
  { name: 'sites', testMatch: 'tests/e2e/sites.setup.ts' },
  { name: 'last-release-sites', testMatch: 'tests/e2e/last-release/sites.setup.ts' },
];

/** Playwright empties a project's output folder when it starts, so each one has its own and a later step keeps it. */
export const withOwnOutput = <AnyProject extends Project>(project: AnyProject): AnyProject => ({
  ...project,
  outputDir: join(repositoryRoot, `node_modules/.cache/playwright/${project.name}`),
});

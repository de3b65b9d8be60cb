import { defineConfig, type Project } from '@playwright/test';
import { setupProjects, sharedConfig, withOwnOutput } from '../e2e/shared-config.ts';
import type { EngineOptions } from './engine-test.ts';

const WALKS = 'tests/engines/**/*.walk.spec.ts';
/** The long suite runs these in WebKit, and the release suite runs them in the other engines. */
const WEBKIT_JOURNEYS = 'tests/engines/**/*.webkit.spec.ts';
const everyTest: Project = { testMatch: 'tests/engines/**/*.spec.ts', dependencies: ['sites', 'last-release-sites'] };

const projects: Project<EngineOptions>[] = [
  ...setupProjects,
  { name: 'webkit-journeys', use: { engine: 'webkit' }, testMatch: WEBKIT_JOURNEYS },
  { name: 'webkit-walks', use: { engine: 'webkit' }, testMatch: WALKS },
  { ...everyTest, name: 'webkit', use: { engine: 'webkit' }, testIgnore: [WALKS, WEBKIT_JOURNEYS] },
  { ...everyTest, name: 'firefox', use: { engine: 'firefox' }, testIgnore: WALKS },
  { ...everyTest, name: 'chromium', use: { engine: 'chromium' }, testIgnore: WALKS },
];

// oxlint-disable-next-line no-default-export -- Playwright asks for one
export default defineConfig<EngineOptions>({
  ...sharedConfig,
  projects: projects.map(withOwnOutput),
  // The first test in an engine may have to install it, and apt-get can't run twice at once.
  workers: 1,
  expect: { ...sharedConfig.expect, toPass: { timeout: 60_000 } },
});

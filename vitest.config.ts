// Vitest has a configuration of its own, because `vite.config.ts` loads the whole content pipeline before it starts.
import { defineConfig } from 'vitest/config';
import { cssNames } from './build/css-names.ts';
import { pureFolders } from './tools/import-rules/import-rules.ts';

/** These tests change nothing outside their own file, so all of them can run without a fresh environment for each. */
const pureTests = [...pureFolders, 'authoring'].map((folder) => `tests/${folder}/**/*.test.ts`);

export default defineConfig({
  define: { 'import.meta.env.BUILD_ID': JSON.stringify('development') },
  css: { modules: { generateScopedName: cssNames(import.meta.dirname, true) } },
  test: {
    // Both of a small machine's cores: nothing else runs meanwhile.
    maxWorkers: '100%',
    // A machine may be busy: nothing here is about how fast it is.
    testTimeout: 120_000,
    hookTimeout: 120_000,
    projects: [
      {
        extends: true,
        test: {
          name: 'source',
          setupFiles: 'tests/support/every-test.ts',
          include: ['tests/**/*.test.{ts,tsx}'],
          exclude: [...pureTests, 'tests/site/**', 'tests/e2e/**', 'tests/long/**'],
        },
      },
      {
        extends: true,
        test: { name: 'pure', isolate: false, setupFiles: 'tests/support/every-test.ts', include: pureTests },
      },
      {
        extends: true,
        // Run by `npm run test:long`.
        test: {
          name: 'long',
          testTimeout: 600_000,
          include: ['tests/long/**/*.test.ts', 'tests/drills/families/*.test.ts'],
          env: { DRILL_SEEDS: '10000' },
        },
      },
      {
        extends: true,
        // Measures what a learner is sent, which is built first where it is missing or stale.
        test: { name: 'site', include: ['tests/site/**/*.test.ts'], globalSetup: 'tests/support/built-site.ts' },
      },
    ],
  },
});

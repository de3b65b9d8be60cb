import { test as setUp } from '@playwright/test';
import { isLastReleaseMissing } from '#tests/support/other-commits.ts';
import { lastRelease } from '../support/builds.ts';

setUp('build the last release', () => {
  // Reading a build's `outDir` is what builds it.
  if (!isLastReleaseMissing()) void lastRelease.outDir;
});

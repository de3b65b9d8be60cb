/** Installs and builds what many tests share before they start, so that two workers never do the same job. */
import { test as setUp } from '@playwright/test';
import { ensureChromium } from '#tests/support/chromium.ts';
import {
  moonVersion,
  newerDatabaseVersion,
  nextVersion,
  nextVersionInSubfolder,
  thisVersionInSubfolder,
  type SiteBuild,
} from './support/builds.ts';

/** Reading a build's `outDir` is what builds it. */
const build = (...sites: readonly SiteBuild[]): void => sites.forEach(({ outDir }) => outDir);

setUp('build the package and the next version', () =>
  build(thisVersionInSubfolder, nextVersion, nextVersionInSubfolder),
);
setUp('build a newer database and the example course', () => build(newerDatabaseVersion, moonVersion));
setUp('install the whole browser, for the tests that start it themselves', async () => void (await ensureChromium()));

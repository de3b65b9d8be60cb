/** Checks how an engine lays out every step picture and claim board, and saves a screenshot of each. */
import { writeFile } from 'node:fs/promises';
import type { EngineDevice } from '../device.ts';
import { test } from '../engine-test.ts';
import { listClaimCases, moduleIds, listStepCases } from './cases.ts';
import { type SaveScreenshot, checkStep, checkClaim } from './check-pictures.ts';

const createScreenshotSaver =
  ({ screenshot }: EngineDevice): SaveScreenshot =>
  async (name) =>
    writeFile(test.info().outputPath(`${name}.png`), await screenshot());

for (const module of moduleIds) {
  test(`every step of ${module} is drawn correctly, with its targets in place`, async ({ site, newDevice }) => {
    test.slow();
    const device = await newDevice();
    for (const step of listStepCases(module)) {
      await checkStep(device.screen, site.url, step, createScreenshotSaver(device));
    }
  });

  test(`every claim of ${module} has its targets in place`, async ({ site, newDevice }) => {
    test.slow();
    const device = await newDevice();
    for (const claim of await listClaimCases(module)) {
      await checkClaim(device.screen, site.url, claim, createScreenshotSaver(device));
    }
  });
}

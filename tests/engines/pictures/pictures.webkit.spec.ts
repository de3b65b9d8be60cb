/** Checks how an engine lays out one step picture and one claim board of each kind. */
import { pickCoveringSample } from '../../e2e/support/walk.ts';
import { test } from '../engine-test.ts';
import { listClaimCases, moduleIds, listStepCases } from './cases.ts';
import { type SaveScreenshot, checkStep, checkClaim } from './check-pictures.ts';

const skipScreenshot: SaveScreenshot = () => Promise.resolve();
test('one picture of each kind is drawn correctly, with its targets in place', async ({ site, newDevice }) => {
  const { screen } = await newDevice();
  const claims = (await Promise.all(moduleIds.map(listClaimCases))).flat();
  for (const step of pickCoveringSample(moduleIds.flatMap(listStepCases), ({ kinds }) => kinds)) {
    await checkStep(screen, site.url, step, skipScreenshot);
  }
  for (const claim of pickCoveringSample(claims, ({ kinds }) => kinds)) {
    await checkClaim(screen, site.url, claim, skipScreenshot);
  }
});

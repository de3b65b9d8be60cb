import { isLastReleaseMissing } from '#tests/support/other-commits.ts';
import { lastRelease, thisVersion } from '../support/builds.ts';
import { serveReplaceable, type ReplaceableSite } from '../support/replaceable-site.ts';
import { test } from '../support/update-test.ts';
import { expectChunksToSurviveTakeover } from '#tests/e2e/support/takeover.ts';

test.skip(isLastReleaseMissing(), 'The history does not have the release.');

let site: ReplaceableSite;
test.beforeEach(async () => {
  site = await serveReplaceable(lastRelease);
});
test.afterEach(() => site.close());

test('a page of the last release keeps its chunks if the new worker takes over before the page is idle', ({ page }) =>
  expectChunksToSurviveTakeover(page, site, lastRelease, thisVersion));

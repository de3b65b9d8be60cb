/** Opens the pages of the concepts and of the recorded runs on the narrowest phone. */
import { records } from '#tests/support/records.ts';
import { expect, open } from '../e2e/support/app-test.ts';
import { conceptPages } from '../e2e/support/course.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { overflow } from '../e2e/support/overflow.ts';
import { keysOf, walk } from '../e2e/support/walk.ts';

test.use({ viewport: { width: 320, height: 568 } });

for (const [{ id, name }, details] of walk(conceptPages().concepts, keysOf)) {
  test(`the concept ${id} does not scroll sideways`, details, async ({ page }) => {
    await open(page, `concepts/${id}/`);
    await expect(page.getByRole('heading', { level: 1, name, exact: true })).toBeVisible();
    await page.evaluate(() => document.querySelectorAll('details').forEach((fold) => (fold.open = true)));
    expect(await overflow(page)).toEqual([]);
  });
}

for (const [{ id }, details] of walk(records, (run) => [run.system, ...[run, ...run.steps].flatMap(keysOf)])) {
  test(`the recorded run ${id} does not scroll sideways`, details, async ({ page }) => {
    await open(page, `learn/records/${id}/`);
    await expect(page.getByText(/^Seen on /).first()).toBeVisible();
    expect(await overflow(page)).toEqual([]);
  });
}

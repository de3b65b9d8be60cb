/** Opens the concept pages and recorded runs on the narrowest phone. */
import { recordedRuns } from '#tests/support/records.ts';
import { expect, open } from '#tests/e2e/support/app-test.ts';
import { readConceptPages } from '#tests/e2e/support/course.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { findHorizontalOverflow } from '#tests/e2e/support/overflow.ts';
import { listContentKeys, tagWalkCases } from '#tests/e2e/support/walk.ts';

test.use({ viewport: { width: 320, height: 568 } });

for (const [{ id, name }, details] of tagWalkCases(readConceptPages().concepts, listContentKeys)) {
  test(`the concept ${id} doesn’t scroll horizontally`, details, async ({ page }) => {
    await open(page, `concepts/${id}/`);
    await expect(page.getByRole('heading', { level: 1, name, exact: true })).toBeVisible();
    await page.evaluate(() => document.querySelectorAll('details').forEach((disclosure) => (disclosure.open = true)));
    expect(await findHorizontalOverflow(page)).toEqual([]);
  });
}

for (const [{ id }, details] of tagWalkCases(recordedRuns, (run) => [
  run.system,
  ...[run, ...run.steps].flatMap(listContentKeys),
])) {
  test(`the recorded run ${id} doesn’t scroll horizontally`, details, async ({ page }) => {
    await open(page, `learn/records/${id}/`);
    await expect(page.getByText(/^Seen on /).first()).toBeVisible();
    expect(await findHorizontalOverflow(page)).toEqual([]);
  });
}

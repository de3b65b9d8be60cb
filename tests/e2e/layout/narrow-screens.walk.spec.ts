/** Opens the concept pages and recorded runs on the narrowest phone. */
import { recordedRuns } from '#tests/support/records.ts';
import { expect, open } from '#tests/e2e/support/app-test.ts';
import { readConceptPages } from '#tests/e2e/support/course.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { findHorizontalOverflow } from '#tests/e2e/support/overflow.ts';

test.use({ viewport: { width: 320, height: 568 } });

const { concepts } = readConceptPages();
for (const cases of [concepts, recordedRuns]) expect(cases).not.toEqual([]);

for (const { id, name } of concepts) {
  test(`the concept ${id} doesn’t scroll horizontally`, async ({ page }) => {
    await open(page, `concepts/${id}/`);
    await expect(page.getByRole('heading', { level: 1, name, exact: true })).toBeVisible();
    await page.evaluate(() => document.querySelectorAll('details').forEach((disclosure) => (disclosure.open = true)));
    expect(await findHorizontalOverflow(page)).toEqual([]);
  });
}

for (const { id } of recordedRuns) {
  test(`the recorded run ${id} doesn’t scroll horizontally`, async ({ page }) => {
    await open(page, `learn/records/${id}/`);
    await expect(page.getByText(/^Seen on /).first()).toBeVisible();
    expect(await findHorizontalOverflow(page)).toEqual([]);
  });
}

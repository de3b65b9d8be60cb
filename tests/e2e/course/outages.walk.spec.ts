/** Walks through every stage of every outage on two small phones. */
import { readdirSync, readFileSync } from 'node:fs';
import { assert } from '#base/assert.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { expect, open, test } from '../support/app-test.ts';
import { findOutageLayoutIssues, playOutage } from '../support/outage.ts';
import { test as sharedTabTest } from '#tests/e2e/support/shared-tab-test.ts';

test.use({ reducedMotion: 'reduce' });

const outagesFolder = `${repositoryRoot}/content/distributed-systems/outages`;
const outages = readdirSync(outagesFolder).map((name): { id: string } =>
  JSON.parse(readFileSync(`${outagesFolder}/${name}`, 'utf8')),
);
assert(outages.length > 0, 'the course has outages');

for (const { id } of outages) {
  sharedTabTest(`every stage of ${id} fits a phone, with nothing overlapping`, async ({ page }) => {
    const allIssues: string[] = [];
    for (const width of [360, 320]) {
      await page.setViewportSize({ width, height: 740 });
      await open(page, `outages/${id}/?width=${width}`);
      await playOutage(page, async (state) => {
        const issues = await findOutageLayoutIssues(page, { mayScroll: width < 360 });
        allIssues.push(...issues.map((issue) => `${width} px, ${state}: ${issue}`));
      });
    }
    expect(allIssues).toEqual([]);
    await page.getByRole('link', { name: 'All outages' }).click();
    await expect(page.getByRole('link', { name: /✓ finished/ })).toHaveAttribute('href', new RegExp(`/${id}/$`));
  });
}

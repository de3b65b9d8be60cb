import { expect, test } from 'vitest';
import { measureSiteBytes } from '#tools/bench/site-bytes.ts';
import { distFolder } from '#tests/support/built-site.ts';

const site = measureSiteBytes(distFolder);

test.each([
  ['concepts/fencing-token', 0, 'Section: '],
  ['reference/raft', 1, 'C votes for B'],
  ['learn/records', 4, 'ZooKeeper'],
])('%s reuses %i of the course’s drawings', (path, count, caption) => {
  const page = site.read(`${path}/index.html`);
  expect(page.match(/viewBox="0 0 (160|320) 100"/g) ?? []).toHaveLength(count);
  expect(page).toContain(caption);
});

import { expect, test } from 'vitest';
import { measureSiteBytes } from '#tools/bench/site-bytes.ts';
import { distFolder } from '#tests/support/built-site.ts';
import { recordedRuns } from '#tests/support/records.ts';

const site = measureSiteBytes(distFolder);

test('every run has its warning in the prerendered page', () => {
  expect(recordedRuns).not.toEqual([]);
  for (const { id } of recordedRuns) {
    expect(site.read(`learn/records/${id}/index.html`), id).toContain('This was recorded on scratch servers.');
  }
});

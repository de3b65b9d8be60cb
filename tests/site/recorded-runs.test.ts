import { expect, test } from 'vitest';
import { readContent } from '#authoring/parse/read-content.ts';
import { measureSiteBytes } from '#build/bundle/site-bytes.ts';
import { distFolder } from '#tests/support/built-site.ts';
import { recordedRuns } from '#tests/support/records.ts';

const site = measureSiteBytes(distFolder);

test('the page of every released run that has been removed says so, and links to a design model', () => {
  const removedIds = readContent(process.cwd())
    .filter(({ path }) => path.includes('/designs/'))
    .flatMap(({ text }): string[] => JSON.parse(text).removedRecords ?? []);
  expect(removedIds.length).toBeGreaterThan(20);
  for (const id of removedIds) {
    const page = site.read(`learn/records/${id}/index.html`);
    expect(page, id).toContain('This run was removed');
    const [, model] = /href="\/(design\/\w+\/)[^>]*>Test your design/.exec(page) ?? [];
    expect(site.pages, id).toContain(`${model}index.html`);
  }
});

test('every remaining run has its warning in the prerendered page', () => {
  expect(recordedRuns).not.toEqual([]);
  for (const { id } of recordedRuns) {
    expect(site.read(`learn/records/${id}/index.html`), id).toContain('This was recorded on scratch servers.');
  }
});

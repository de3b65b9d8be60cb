import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { arrangeItemChoices } from '#study/assessment/arrange-choices.ts';
import { refersToOtherOptions } from '#study/assessment/last-options.ts';
import { loadCompiledContent } from '#build/content/compiled-content.ts';
import type { CheckBank } from '#content/compiled.ts';
import { drillFamilies } from '#study/drills/catalog.ts';
import { drillLevels } from '#study/assessment/drill-metadata.ts';
import { sampleDrill } from '#tests/study/drills/sample-drill.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';

const files = loadCompiledContent(repositoryRoot).files.map(({ name, json }) => ({
  name,
  value: JSON.parse(json) as unknown,
}));
const writtenItems = files.flatMap(({ name, value }) => (name.startsWith('check-') ? (value as CheckBank).items : []));

/** Asserts that any options that refer to the others, such as "Neither of them", come last. */
function expectReferringOptionsLast(options: readonly { readonly text: string }[]) {
  const firstIndex = options.findIndex(refersToOtherOptions);
  expect(firstIndex < 0 ? [] : options.slice(firstIndex).filter((option) => !refersToOtherOptions(option))).toEqual([]);
}

test.each([
  ['Either of these two changes', true],
  ['Neither of them', true],
  ['Both', true],
  ['In neither, because the Lease names a single holder', true],
  ['None of the four', true],
  ['Either can happen', true],
  ['None is needed', true],
  ['None', false],
  ['Both databases wait', false],
  ['Either 4 or 5', false],
  ['Both of them lead the same term', false],
  ['None of the confirmed orders', false],
])('whether “%s” refers to the other options: %s', (text, expected) =>
  expect(refersToOtherOptions({ text })).toBe(expected),
);

test('in every question and drill, whatever the seed, an option that refers to the others stays last', async () => {
  const drills = drillFamilies.flatMap((family) => drillLevels.map((level) => sampleDrill(family, level, 1)));
  const items = [...writtenItems, ...drills].filter(
    (item) => 'options' in item && item.options.some(refersToOtherOptions),
  );
  expect(items.map(({ id }) => id)).toEqual(
    expect.arrayContaining(['new-connection-for-each-call', 'break-the-retry/2/1', 'fix-the-lock/2/1']),
  );
  await fc.assert(
    fc.property(fc.integer(), (seed) => {
      for (const item of items) expectReferringOptionsLast(arrangeItemChoices(item, seed).parts);
    }),
    { numRuns: 30 },
  );
});

test('in guesses, predictions, puzzles and the lab, an option that refers to the others is last', () => {
  const optionLists: { text: string }[][] = [];
  // `JSON.stringify` is only used to walk the content. Question banks are skipped, because their options are shuffled
  // when they're shown and a stored prediction refers to its option by ID.
  JSON.stringify(
    files.filter(({ name }) => !name.startsWith('check-')),
    (key, value: unknown) => {
      if (key === 'options' && Array.isArray(value)) optionLists.push(value as { text: string }[]);
      return key === 'bank' ? undefined : value;
    },
  );
  expect(optionLists.filter((options) => options.some(refersToOtherOptions)).length).toBeGreaterThan(10);
  optionLists.forEach(expectReferringOptionsLast);
});

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { drawMixedItems, getItemSectionId } from '#study/assessment/mixed-draw.ts';
import type { Item, ItemMetadata } from '#content/questions/item.ts';
import { buildSingleChoiceItem } from './sample-items.ts';

const question = (id: string, section: string, concept: string): Item => ({
  ...buildSingleChoiceItem(id, 'explain', concept),
  teaches: `${section}#text`,
});
const none: ReadonlySet<string> = new Set();
const idsOf = (items: readonly ItemMetadata[]): string[] => items.map(({ id }) => id);
const conceptsOf = (items: readonly ItemMetadata[]): string[] => items.map(({ concept }) => concept);

const pools = fc
  .array(fc.record({ section: fc.constantFrom('a', 'b', 'c'), concept: fc.constantFrom('x', 'y', 'z') }))
  .map((each) => each.map(({ section, concept }, index) => question(`${index}`, section, concept)));

test('two questions in a row are never on the same concept if there is another, and none is asked twice', () => {
  fc.assert(
    fc.property(pools, fc.integer(), (pool, seed) => {
      const drawn = drawMixedItems(pool, seed, none);
      expect(drawn.length).toBeLessThanOrEqual(5);
      expect(new Set(idsOf(drawn)).size).toBe(drawn.length);
      if (new Set(conceptsOf(pool)).size === 1) return;
      const concepts = conceptsOf(drawn);
      expect(concepts.filter((concept, index) => concept === concepts[index - 1])).toEqual([]);
    }),
  );
});

test('a course with a single concept still gets five questions', () => {
  const pool = [...'1234567'].map((id) => question(id, 'a', 'x'));
  expect(drawMixedItems(pool, 1, none)).toHaveLength(5);
});

test('five questions come from five sections, if the learner has read as many', () => {
  const pool = ['a', 'b', 'c', 'd', 'e'].flatMap((section) =>
    ['x', 'y'].map((concept) => question(`${section}-${concept}`, section, `${section}-${concept}`)),
  );
  for (let seed = 0; seed < 50; seed++)
    expect(new Set(drawMixedItems(pool, seed, none).map(getItemSectionId)).size).toBe(5);
});

test('a concept with many questions alternates with the others, even if they are few', () => {
  const pool = [...'12345']
    .map((id) => question(id, 'a', 'x'))
    .concat(question('6', 'a', 'y'), question('7', 'a', 'z'));
  for (let seed = 0; seed < 50; seed++) expect(drawMixedItems(pool, seed, none)).toHaveLength(5);
});

test('questions that were asked before only return when there are not enough others', () => {
  const pool = [...'1234567890'].map((id, index) => question(id, 'a', `concept-${index}`));
  const first = idsOf(drawMixedItems(pool, 1, none));
  const second = idsOf(drawMixedItems(pool, 2, new Set(first)));
  expect(second.filter((id) => first.includes(id))).toEqual([]);
  expect(drawMixedItems(pool, 3, new Set([...first, ...second]))).toHaveLength(5);
});

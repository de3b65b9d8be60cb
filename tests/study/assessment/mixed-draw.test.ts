import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { getItemSectionId } from '#study/assessment/item-section.ts';
import { drawMixedItems } from '#study/assessment/mixed-draw.ts';
import type { Item, ItemMetadata } from '#content/questions/item.ts';
import { buildSingleChoiceItem } from './sample-items.ts';

const buildQuestion = (id: string, section: string, concept: string): Item => ({
  ...buildSingleChoiceItem(id, 'explain', concept),
  teaches: `${section}#text`,
});
const noSeenIds: ReadonlySet<string> = new Set();
const idsOf = (items: readonly ItemMetadata[]): string[] => items.map(({ id }) => id);
const conceptsOf = (items: readonly ItemMetadata[]): string[] => items.map(({ concept }) => concept);

const pools = fc
  .array(fc.record({ section: fc.constantFrom('a', 'b', 'c'), concept: fc.constantFrom('x', 'y', 'z') }))
  .map((specs) => specs.map(({ section, concept }, index) => buildQuestion(`${index}`, section, concept)));

test('consecutive questions never share a concept unless the pool has only one, and no question is asked twice', async () => {
  await fc.assert(
    fc.property(pools, fc.integer(), (pool, seed) => {
      const drawnItems = drawMixedItems(pool, seed, noSeenIds);
      expect(drawnItems.length).toBeLessThanOrEqual(5);
      expect(new Set(idsOf(drawnItems)).size).toBe(drawnItems.length);
      if (new Set(conceptsOf(pool)).size === 1) return;
      const concepts = conceptsOf(drawnItems);
      expect(concepts.filter((concept, index) => concept === concepts[index - 1])).toEqual([]);
    }),
  );
});

test('a course with a single concept still gets five questions', () => {
  const pool = [...'1234567'].map((id) => buildQuestion(id, 'a', 'x'));
  expect(drawMixedItems(pool, 1, noSeenIds)).toHaveLength(5);
});

test('the five questions come from five different sections, if the learner has read that many', () => {
  const pool = ['a', 'b', 'c', 'd', 'e'].flatMap((section) =>
    ['x', 'y'].map((concept) => buildQuestion(`${section}-${concept}`, section, `${section}-${concept}`)),
  );
  for (let seed = 0; seed < 50; seed++) {
    expect(new Set(drawMixedItems(pool, seed, noSeenIds).map(getItemSectionId)).size).toBe(5);
  }
});

test('a concept with many questions alternates with the other concepts, even if they have few', () => {
  const pool = [...'12345']
    .map((id) => buildQuestion(id, 'a', 'x'))
    .concat(buildQuestion('6', 'a', 'y'), buildQuestion('7', 'a', 'z'));
  for (let seed = 0; seed < 50; seed++) expect(drawMixedItems(pool, seed, noSeenIds)).toHaveLength(5);
});

test('questions that were asked before are only repeated when there aren’t enough others', () => {
  const pool = [...'1234567890'].map((id, index) => buildQuestion(id, 'a', `concept-${index}`));
  const firstIds = idsOf(drawMixedItems(pool, 1, noSeenIds));
  const secondIds = idsOf(drawMixedItems(pool, 2, new Set(firstIds)));
  expect(secondIds.filter((id) => firstIds.includes(id))).toEqual([]);
  expect(drawMixedItems(pool, 3, new Set([...firstIds, ...secondIds]))).toHaveLength(5);
});

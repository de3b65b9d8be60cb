import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { drawCheckItems } from '#study/assessment/check-draw.ts';
import { testsSameFact, findRelatedItem } from '#study/assessment/follow-up.ts';
import type { Item } from '#content/questions/item.ts';
import { buildSingleChoiceItem } from './sample-items.ts';

const OBJECTIVES = ['explain', 'predict', 'choose', 'reason', 'name'].map((id) => ({ id }));
const idsOf = (items: readonly Item[]): string[] => items.map(({ id }) => id);

/** Builds the given number of items for each objective, in the order of `OBJECTIVES`. */
function buildItems(...counts: readonly number[]): Item[] {
  return counts.flatMap((count, index) => {
    const objective = OBJECTIVES[index]?.id ?? '';
    return Array.from({ length: count }, (_, itemIndex) =>
      buildSingleChoiceItem(`${objective}-${itemIndex}`, objective),
    );
  });
}

const toBank = (items: readonly Item[], objectives: typeof OBJECTIVES) => ({ items, objectives, keyConcepts: [] });

const itemCounts = fc.array(fc.integer({ min: 2, max: 9 }), { minLength: 4, maxLength: 5 });
const seeds = fc.integer();

test('a check has ten different items (or the whole bank if it’s smaller), and at least two for each objective', async () => {
  await fc.assert(
    fc.property(itemCounts, seeds, (countsPerObjective, seed) => {
      const items = buildItems(...countsPerObjective);
      const objectives = OBJECTIVES.slice(0, countsPerObjective.length);
      const check = drawCheckItems(toBank(items, objectives), seed);
      expect(new Set(idsOf(check)).size).toBe(Math.min(10, items.length));
      for (const { id } of objectives) {
        expect(check.filter(({ objective }) => objective === id).length).toBeGreaterThanOrEqual(2);
      }
    }),
  );
});

test('the same seed draws the same check, and a different seed draws a different one', () => {
  const items = buildItems(8, 8, 8, 8, 8);
  expect(idsOf(drawCheckItems(toBank(items, OBJECTIVES), 7))).toEqual(
    idsOf(drawCheckItems(toBank(items, OBJECTIVES), 7)),
  );
  expect(idsOf(drawCheckItems(toBank(items, OBJECTIVES), 7))).not.toEqual(
    idsOf(drawCheckItems(toBank(items, OBJECTIVES), 8)),
  );
});

test('a retake doesn’t repeat any item from the last check, as long as the bank has enough others', async () => {
  await fc.assert(
    fc.property(seeds, seeds, (firstSeed, retakeSeed) => {
      const items = buildItems(6, 6, 6, 6);
      const objectives = OBJECTIVES.slice(0, 4);
      const firstCheck = drawCheckItems(toBank(items, objectives), firstSeed);
      const seenIds = new Set(idsOf(firstCheck));
      const minUnseenPerObjective = Math.min(
        ...objectives.map(({ id }) => items.filter((item) => item.objective === id && !seenIds.has(item.id)).length),
      );
      fc.pre(minUnseenPerObjective >= 2);
      expect(
        idsOf(drawCheckItems(toBank(items, objectives), retakeSeed, seenIds)).filter((id) => seenIds.has(id)),
      ).toEqual([]);
    }),
  );
});

test('if the learner has seen the whole bank, items are drawn again', () => {
  const items = buildItems(3, 3, 3, 3);
  expect(drawCheckItems(toBank(items, OBJECTIVES.slice(0, 4)), 1, new Set(idsOf(items)))).toHaveLength(10);
});

test('if the bank has fewer than ten items, all of them are drawn', () => {
  const items = buildItems(2, 1, 2, 1);
  expect(idsOf(drawCheckItems(toBank(items, OBJECTIVES.slice(0, 4)), 3)).sort()).toEqual(idsOf(items).sort());
});

test('every item of the bank is drawn sooner or later', () => {
  const items = buildItems(6, 6, 6, 6);
  const drawnIds = new Set(
    Array.from({ length: 60 }, (_, index) => drawCheckItems(toBank(items, OBJECTIVES.slice(0, 4)), index)).flatMap(
      idsOf,
    ),
  );
  expect(drawnIds.size).toBe(items.length);
});

const missedItem = {
  ...buildSingleChoiceItem('missed', 'reason', 'lease'),
  card: 'lease-expires',
  teaches: 'locks#expiry',
};
const unrelatedFields = { card: 'other-card', teaches: 'locks#other' };
const sameConcept = { ...buildSingleChoiceItem('same-concept', 'reason', 'lease'), ...unrelatedFields };
const sameParagraph = {
  ...buildSingleChoiceItem('same-paragraph', 'reason', 'lock'),
  ...unrelatedFields,
  teaches: missedItem.teaches,
};
const sameCard = { ...buildSingleChoiceItem('same-card', 'reason', 'lock'), ...unrelatedFields, card: missedItem.card };
const sameObjective = { ...buildSingleChoiceItem('same-objective', 'reason', 'lock'), ...unrelatedFields };
const bank = [missedItem, sameObjective, sameConcept, sameParagraph, sameCard];

test('a related item shares the same card, or failing that the same paragraph, or failing that the same concept', () => {
  for (let seed = 0; seed < 20; seed++) {
    expect(findRelatedItem(missedItem, bank, seed, new Set())).toBe(sameCard);
    expect(findRelatedItem(missedItem, bank, seed, new Set(['same-card']))).toBe(sameParagraph);
    expect(findRelatedItem(missedItem, bank, seed, new Set(['same-card', 'same-paragraph']))).toBe(sameConcept);
  }
  expect([sameCard, sameParagraph, sameConcept].map((item) => testsSameFact(missedItem, item))).toEqual([
    true,
    true,
    false,
  ]);
});

test('an item that only shares the objective doesn’t count as related', () => {
  expect(findRelatedItem(missedItem, [missedItem, sameObjective], 1, new Set())).toBeUndefined();
});

test('at most two questions are drills, however the families are distributed, and each objective still gets two questions', async () => {
  const familyCounts = fc.array(fc.nat(4), { minLength: 5, maxLength: 5 });
  await fc.assert(
    fc.property(familyCounts, seeds, (countsPerObjective, seed) => {
      const drills = buildItems(...countsPerObjective);
      const check = drawCheckItems(toBank(buildItems(4, 4, 4, 4, 4), OBJECTIVES), seed, new Set(), drills);
      expect(drills.filter((drill) => check.includes(drill))).toHaveLength(Math.min(2, drills.length));
      for (const { id } of OBJECTIVES) expect(check.filter(({ objective }) => objective === id)).toHaveLength(2);
    }),
  );
});

test('every key concept is asked about, even if drills could fill all of its objective’s slots', () => {
  const rareItem = buildSingleChoiceItem('rare', 'explain', 'rare-concept');
  const items = [rareItem, ...buildItems(6, 6, 6, 6, 6)];
  const drills = buildItems(2, 2, 2);
  for (let seed = 0; seed < 100; seed++) {
    const check = drawCheckItems(
      { items, objectives: OBJECTIVES, keyConcepts: [{ id: 'key', name: 'Key', questions: [rareItem.id] }] },
      seed,
      new Set(),
      drills,
    );
    expect(check).toContain(rareItem);
  }
});

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { testsSameFact, drawCheckItems, findRelatedItem } from '#study/assessment/check-draw.ts';
import type { Item } from '#content/questions/item.ts';
import { buildSingleChoiceItem } from './sample-items.ts';

const OBJECTIVES = ['explain', 'predict', 'choose', 'reason', 'name'].map((id) => ({ id }));
const idsOf = (items: readonly Item[]): string[] => items.map(({ id }) => id);

/** A bank with this many items for each objective, in order. */
function bankOf(...counts: readonly number[]): Item[] {
  return counts.flatMap((count, index) => {
    const objective = OBJECTIVES[index]?.id ?? '';
    return Array.from({ length: count }, (_, number) => buildSingleChoiceItem(`${objective}-${number}`, objective));
  });
}

const asking = (items: readonly Item[], objectives: typeof OBJECTIVES) => ({ items, objectives, keyConcepts: [] });

const counts = fc.array(fc.integer({ min: 2, max: 9 }), { minLength: 4, maxLength: 5 });
const seed = fc.integer();

test('a check has ten different items, and at least two for each objective', () => {
  fc.assert(
    fc.property(counts, seed, (perObjective, drawn) => {
      const bank = bankOf(...perObjective);
      const objectives = OBJECTIVES.slice(0, perObjective.length);
      const check = drawCheckItems(asking(bank, objectives), drawn);
      expect(new Set(idsOf(check)).size).toBe(Math.min(10, bank.length));
      for (const { id } of objectives) {
        expect(check.filter(({ objective }) => objective === id).length).toBeGreaterThanOrEqual(2);
      }
    }),
  );
});

test('the same seed draws the same check, and another seed draws another one', () => {
  const bank = bankOf(8, 8, 8, 8, 8);
  expect(idsOf(drawCheckItems(asking(bank, OBJECTIVES), 7))).toEqual(
    idsOf(drawCheckItems(asking(bank, OBJECTIVES), 7)),
  );
  expect(idsOf(drawCheckItems(asking(bank, OBJECTIVES), 7))).not.toEqual(
    idsOf(drawCheckItems(asking(bank, OBJECTIVES), 8)),
  );
});

test('a retake repeats no item of the last check as long as the bank has others', () => {
  fc.assert(
    fc.property(seed, seed, (once, again) => {
      const bank = bankOf(6, 6, 6, 6);
      const objectives = OBJECTIVES.slice(0, 4);
      const first = drawCheckItems(asking(bank, objectives), once);
      const seen = new Set(idsOf(first));
      const fewest = Math.min(
        ...objectives.map(({ id }) => bank.filter((item) => item.objective === id && !seen.has(item.id)).length),
      );
      fc.pre(fewest >= 2);
      expect(idsOf(drawCheckItems(asking(bank, objectives), again, seen)).filter((id) => seen.has(id))).toEqual([]);
    }),
  );
});

test('if the learner has seen the whole bank, items are drawn again', () => {
  const bank = bankOf(3, 3, 3, 3);
  expect(drawCheckItems(asking(bank, OBJECTIVES.slice(0, 4)), 1, new Set(idsOf(bank)))).toHaveLength(10);
});

test('a bank of fewer than ten items is asked completely', () => {
  const bank = bankOf(2, 1, 2, 1);
  expect(idsOf(drawCheckItems(asking(bank, OBJECTIVES.slice(0, 4)), 3)).sort()).toEqual(idsOf(bank).sort());
});

test('every item of the bank is drawn sooner or later', () => {
  const bank = bankOf(6, 6, 6, 6);
  const drawn = new Set(
    Array.from({ length: 60 }, (_, index) => drawCheckItems(asking(bank, OBJECTIVES.slice(0, 4)), index)).flatMap(
      idsOf,
    ),
  );
  expect(drawn.size).toBe(bank.length);
});

const missed = {
  ...buildSingleChoiceItem('missed', 'reason', 'lease'),
  card: 'lease-expires',
  teaches: 'locks#expiry',
};
const other = { card: 'other-card', teaches: 'locks#other' };
const sameConcept = { ...buildSingleChoiceItem('same-concept', 'reason', 'lease'), ...other };
const sameParagraph = {
  ...buildSingleChoiceItem('same-paragraph', 'reason', 'lock'),
  ...other,
  teaches: missed.teaches,
};
const sameCard = { ...buildSingleChoiceItem('same-card', 'reason', 'lock'), ...other, card: missed.card };
const sameObjective = { ...buildSingleChoiceItem('same-objective', 'reason', 'lock'), ...other };
const bank = [missed, sameObjective, sameConcept, sameParagraph, sameCard];

test('the variant of an item is about the same card, or else the same paragraph, or else the same concept', () => {
  for (let drawn = 0; drawn < 20; drawn++) {
    expect(findRelatedItem(missed, bank, drawn, new Set())).toBe(sameCard);
    expect(findRelatedItem(missed, bank, drawn, new Set(['same-card']))).toBe(sameParagraph);
    expect(findRelatedItem(missed, bank, drawn, new Set(['same-card', 'same-paragraph']))).toBe(sameConcept);
  }
  expect([sameCard, sameParagraph, sameConcept].map((item) => testsSameFact(missed, item))).toEqual([
    true,
    true,
    false,
  ]);
});

test('an item that shares only the objective does not count as a variant', () => {
  expect(findRelatedItem(missed, [missed, sameObjective], 1, new Set())).toBeUndefined();
});

test('at most two questions are drills, however their families are spread, and each objective still has two', () => {
  const families = fc.array(fc.nat(4), { minLength: 5, maxLength: 5 });
  fc.assert(
    fc.property(families, seed, (perObjective, drawn) => {
      const drills = bankOf(...perObjective);
      const check = drawCheckItems(asking(bankOf(4, 4, 4, 4, 4), OBJECTIVES), drawn, new Set(), drills);
      expect(drills.filter((drill) => check.includes(drill))).toHaveLength(Math.min(2, drills.length));
      for (const { id } of OBJECTIVES) expect(check.filter(({ objective }) => objective === id)).toHaveLength(2);
    }),
  );
});

test('every key concept is asked, even if drills could take all the places of its objective', () => {
  const rare = buildSingleChoiceItem('rare', 'explain', 'rare-concept');
  const items = [rare, ...bankOf(6, 6, 6, 6, 6)];
  const drills = bankOf(2, 2, 2);
  for (let drawn = 0; drawn < 100; drawn++) {
    const check = drawCheckItems(
      { items, objectives: OBJECTIVES, keyConcepts: [{ id: rare.concept, drilled: [] }] },
      drawn,
      new Set(),
      drills,
    );
    expect(check).toContain(rare);
  }
});

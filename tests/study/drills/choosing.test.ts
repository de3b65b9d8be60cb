import { expect, test } from 'vitest';
import { drawMixedItems } from '#study/assessment/mixed-draw.ts';
import type { DrillFamilySummary } from '#content/compiled.ts';
import { findDrillAfterMiss, buildDrillMetadata, parseDrillId } from '#study/assessment/drill-metadata.ts';
import { chooseNextLevel, type DrillAnswer } from '#study/drills/next-level.ts';
import { chooseCardDrill } from '#study/drills/card-drills.ts';
import { validDrillFamily } from '#tests/authoring/fixture.ts';

const family = (id: string): DrillFamilySummary => ({
  ...validDrillFamily(),
  id,
  concept: id,
  teaches: `${id}#rule`,
  cards: [`${id}1`, `${id}2`],
});
const families = [...'abcd'].map(family);

test('the id of a drill gives back its family, level and seed, and other ids give nothing', () => {
  const seed = 2 ** 32 - 1;
  expect(parseDrillId(buildDrillMetadata(family('b'), 3, seed).id, families)).toEqual({
    family: family('b'),
    level: 3,
    seed,
  });
  for (const id of ['a', 'gone/1/1', 'a/4/1', 'a/1/01', 'a/1/1e9']) expect(parseDrillId(id, families)).toBeUndefined();
});

test('after a miss, a drill on the same card comes before one on the same concept', () => {
  const missed = buildDrillMetadata(family('x'), 2, 1);
  expect(findDrillAfterMiss({ ...missed, concept: 'a', card: 'c2' }, families, 7)?.id).toBe('c/1/7');
  expect(findDrillAfterMiss({ ...missed, concept: 'a' }, families, 7)?.id).toBe('a/1/7');
  expect(findDrillAfterMiss(missed, families, 7)).toBeUndefined();
});

test('the second and the fourth of five mixed questions are drills', () => {
  const drills = families.map((each) => buildDrillMetadata(each, 2, 1));
  const written = [...'vwxyz'].map((id) => ({ ...buildDrillMetadata(family(id), 1, 1), id }));
  expect(drawMixedItems(written, 1, new Set(), drills).map((item) => drills.includes(item))).toEqual([
    false,
    true,
    false,
    true,
    false,
  ]);
});

test('the level rises after two right answers in a row, and falls after a miss', () => {
  const answers: DrillAnswer[] = [];
  for (const sign of '-+++++++-+--') answers.push({ level: chooseNextLevel(answers), isRight: sign === '+' });
  expect(answers.map(({ level }) => level).join('')).toBe('111223333221');
});

test.each([
  ['a2', ['card', 'a/1/9', 'card', 'a/2/9', 'card', 'a/3/9', 'card', 'a/3/9']],
  ['a1', ['card', 'card', 'a/1/9', 'card', 'a/2/9', 'card', 'a/3/9', 'card']],
])('every second review of the known card %s is a drill, which gets harder', (card, expected) => {
  const asked = expected.map((_, daysKnown) => chooseCardDrill([{ card, daysKnown }], families, 9)?.id ?? 'card');
  expect(asked).toEqual(expected);
});

test('the one drill of a review stands in for the first card that can have one', () => {
  const due = ['x1', 'a2', 'a1', 'b1', 'c1', 'd1'].map((card) => ({ card, daysKnown: 1 }));
  expect(chooseCardDrill(due, families, 1)?.card).toBe('a2');
});

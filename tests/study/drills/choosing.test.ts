import { expect, test } from 'vitest';
import { drawMixedItems } from '#study/assessment/mixed-draw.ts';
import type { DrillFamilySummary } from '#content/compiled.ts';
import { findDrillAfterMiss, buildDrillMetadata, parseDrillId } from '#study/assessment/drill-metadata.ts';
import { chooseNextLevel, type DrillAnswer } from '#study/drills/next-level.ts';
import { chooseCardDrill } from '#study/drills/card-drills.ts';
import { validDrillFamily } from '#tests/authoring/fixture.ts';

const buildFamily = (id: string): DrillFamilySummary => ({
  ...validDrillFamily(),
  id,
  concept: id,
  teaches: `${id}#rule`,
  cards: [`${id}1`, `${id}2`],
});
const families = [...'abcd'].map(buildFamily);

test('a drill’s ID parses to its family, level and seed, and invalid IDs give undefined', () => {
  const seed = 2 ** 32 - 1;
  expect(parseDrillId(buildDrillMetadata(buildFamily('b'), 3, seed).id, families)).toEqual({
    family: buildFamily('b'),
    level: 3,
    seed,
  });
  for (const id of ['a', 'gone/1/1', 'a/4/1', 'a/1/01', 'a/1/1e9']) expect(parseDrillId(id, families)).toBeUndefined();
});

test('after a miss, a drill on the same card is preferred to one on the same concept', () => {
  const missedItem = buildDrillMetadata(buildFamily('x'), 2, 1);
  expect(findDrillAfterMiss({ ...missedItem, concept: 'a', card: 'c2' }, families, 7)?.id).toBe('c/1/7');
  expect(findDrillAfterMiss({ ...missedItem, concept: 'a' }, families, 7)?.id).toBe('a/1/7');
  expect(findDrillAfterMiss(missedItem, families, 7)).toBeUndefined();
});

test('the second and the fourth of five mixed questions are drills', () => {
  const drills = families.map((family) => buildDrillMetadata(family, 2, 1));
  const writtenItems = [...'vwxyz'].map((id) => ({ ...buildDrillMetadata(buildFamily(id), 1, 1), id }));
  expect(drawMixedItems(writtenItems, 1, new Set(), drills).map((item) => drills.includes(item))).toEqual([
    false,
    true,
    false,
    true,
    false,
  ]);
});

test('the level goes up after two correct answers in a row, and down after a miss', () => {
  const answers: DrillAnswer[] = [];
  // Each `+` is a correct answer, and each `-` is a miss.
  for (const outcome of '-+++++++-+--') answers.push({ level: chooseNextLevel(answers), isRight: outcome === '+' });
  expect(answers.map(({ level }) => level).join('')).toBe('111223333221');
});

// Each row lists what's asked after 0, 1, 2… days known: the card itself, or a drill's ID (`<family>/<level>/<seed>`).
test.each([
  ['a2', ['card', 'a/1/9', 'card', 'a/2/9', 'card', 'a/3/9', 'card', 'a/3/9']],
  ['a1', ['card', 'card', 'a/1/9', 'card', 'a/2/9', 'card', 'a/3/9', 'card']],
])('every second review of the known card %s is a drill, and the drills get harder', (card, expected) => {
  const askedIds = expected.map((_, daysKnown) => chooseCardDrill([{ card, daysKnown }], families, 9)?.id ?? 'card');
  expect(askedIds).toEqual(expected);
});

test('a review’s single drill replaces the first card that can have one', () => {
  const dueCards = ['x1', 'a2', 'a1', 'b1', 'c1', 'd1'].map((card) => ({ card, daysKnown: 1 }));
  expect(chooseCardDrill(dueCards, families, 1)?.card).toBe('a2');
});

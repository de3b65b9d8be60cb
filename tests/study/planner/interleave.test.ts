import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type CardWithConcept, interleaveConcepts } from '#study/planner/interleave.ts';

const CONCEPTS = ['lease', 'lock', 'quorum', 'clock', 'gossip'];
const anyConcept = fc.constantFrom(...CONCEPTS);
const anyCards = fc
  .array(anyConcept, { maxLength: 40 })
  .map((concepts) => concepts.map((name, index) => ({ card: `${name}-${index}`, concept: name })));
const anyLookAlikes = fc
  .array(fc.tuple(anyConcept, anyConcept), { maxLength: 6 })
  .map((pairs) => new Map(CONCEPTS.map((name) => [name, pairs.flatMap(([from, to]) => (from === name ? [to] : []))])));
const anyPreviousConcept = fc.option(anyConcept, { nil: undefined });

/** Builds one card for each letter, with that letter as its concept. */
const buildCards = (letters: string): CardWithConcept[] =>
  [...letters].map((letter, index) => ({ card: `${letter}${index}`, concept: letter }));
const toLetters = (order: readonly CardWithConcept[]): string => order.map((card) => card.concept).join('');

test('interleaving neither loses nor adds a card', async () => {
  await fc.assert(
    fc.property(anyCards, anyLookAlikes, anyPreviousConcept, (cards, lookAlikes, previousConcept) => {
      const listSortedIds = (list: readonly CardWithConcept[]): string[] => list.map(({ card }) => card).sort();
      expect(listSortedIds(interleaveConcepts(cards, lookAlikes, previousConcept))).toEqual(listSortedIds(cards));
    }),
  );
});

test('two cards of the same concept are only adjacent if no other concept is left', async () => {
  await fc.assert(
    fc.property(anyCards, anyLookAlikes, anyPreviousConcept, (cards, lookAlikes, previousConcept) => {
      const order = interleaveConcepts(cards, lookAlikes, previousConcept);
      for (const [index, card] of order.entries()) {
        const precedingConcept = index === 0 ? previousConcept : order[index - 1]?.concept;
        const hasOtherConceptLeft = order.slice(index).some((laterCard) => laterCard.concept !== precedingConcept);
        if (hasOtherConceptLeft) expect(card.concept).not.toBe(precedingConcept);
      }
    }),
    { numRuns: 1000 },
  );
});

test('if no concept has more than half of the cards (rounded up), cards of the same concept are never adjacent', async () => {
  await fc.assert(
    fc.property(anyCards, anyLookAlikes, (cards, lookAlikes) => {
      const largestGroupSize = Math.max(
        0,
        ...CONCEPTS.map((name) => cards.filter((card) => card.concept === name).length),
      );
      fc.pre(largestGroupSize * 2 <= cards.length + 1);
      const order = interleaveConcepts(cards, lookAlikes);
      for (const [index, card] of order.entries()) expect(card.concept).not.toBe(order[index + 1]?.concept);
    }),
    { numRuns: 1000 },
  );
});

test('cards of the same concept keep their order', async () => {
  await fc.assert(
    fc.property(anyCards, anyLookAlikes, anyPreviousConcept, (cards, lookAlikes, previousConcept) => {
      const order = interleaveConcepts(cards, lookAlikes, previousConcept);
      for (const name of CONCEPTS) {
        const listConceptCardIds = (list: readonly CardWithConcept[]): string[] =>
          list.flatMap((card) => (card.concept === name ? [card.card] : []));
        expect(listConceptCardIds(order)).toEqual(listConceptCardIds(cards));
      }
    }),
  );
});

test('cards of look-alike concepts are placed next to each other', () => {
  const lookAlikes = new Map([
    ['a', ['d']],
    ['d', ['a']],
  ]);
  expect(toLetters(interleaveConcepts(buildCards('abcdef'), lookAlikes))).toBe('adbcef');
  expect(toLetters(interleaveConcepts(buildCards('aabbccdd'), lookAlikes))).toBe('adadbcbc');
});

test('without look-alikes, the concepts take turns', () => {
  expect(toLetters(interleaveConcepts(buildCards('aaabbbccc'), new Map()))).toBe('abcabcabc');
});

test('if one concept has four of the seven cards, they are spread over the whole queue', () => {
  expect(
    toLetters(
      interleaveConcepts(
        buildCards('bcdaaaa'),
        new Map([
          ['b', ['c']],
          ['c', ['b']],
        ]),
      ),
    ),
  ).toBe('abacada');
});

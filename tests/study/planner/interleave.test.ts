import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type CardWithConcept, interleaveConcepts } from '#study/planner/interleave.ts';

const CONCEPTS = ['lease', 'lock', 'quorum', 'clock', 'gossip'];
const concept = fc.constantFrom(...CONCEPTS);
const cards = fc
  .array(concept, { maxLength: 40 })
  .map((concepts) => concepts.map((name, index) => ({ card: `${name}-${index}`, concept: name })));
const lookAlikes = fc
  .array(fc.tuple(concept, concept), { maxLength: 6 })
  .map(
    (pairs) => new Map(CONCEPTS.map((name) => [name, pairs.flatMap(([one, other]) => (one === name ? [other] : []))])),
  );
const after = fc.option(concept, { nil: undefined });

const cardsOf = (letters: string): CardWithConcept[] =>
  [...letters].map((letter, index) => ({ card: `${letter}${index}`, concept: letter }));
const lettersOf = (order: readonly CardWithConcept[]): string => order.map((card) => card.concept).join('');

test('mixing neither loses nor adds a card', () => {
  fc.assert(
    fc.property(cards, lookAlikes, after, (given, alike, last) => {
      const names = (list: readonly CardWithConcept[]): string[] => list.map(({ card }) => card).sort();
      expect(names(interleaveConcepts(given, alike, last))).toEqual(names(given));
    }),
  );
});

test('two cards of the same concept follow each other only if no other concept is left', () => {
  fc.assert(
    fc.property(cards, lookAlikes, after, (given, alike, last) => {
      const order = interleaveConcepts(given, alike, last);
      for (const [index, card] of order.entries()) {
        const before = index === 0 ? last : order[index - 1]?.concept;
        const doesAnotherRemain = order.slice(index).some((other) => other.concept !== before);
        if (doesAnotherRemain) expect(card.concept).not.toBe(before);
      }
    }),
    { numRuns: 1000 },
  );
});

test('if no concept has more than half of the cards, its cards never follow each other', () => {
  fc.assert(
    fc.property(cards, lookAlikes, (given, alike) => {
      const most = Math.max(0, ...CONCEPTS.map((name) => given.filter((card) => card.concept === name).length));
      fc.pre(most * 2 <= given.length + 1);
      const order = interleaveConcepts(given, alike);
      for (const [index, card] of order.entries()) expect(card.concept).not.toBe(order[index + 1]?.concept);
    }),
    { numRuns: 1000 },
  );
});

test('cards of the same concept keep their order', () => {
  fc.assert(
    fc.property(cards, lookAlikes, after, (given, alike, last) => {
      const order = interleaveConcepts(given, alike, last);
      for (const name of CONCEPTS) {
        const own = (list: readonly CardWithConcept[]): string[] =>
          list.flatMap((card) => (card.concept === name ? [card.card] : []));
        expect(own(order)).toEqual(own(given));
      }
    }),
  );
});

test('cards of look-alike concepts come right after each other', () => {
  const alike = new Map([
    ['a', ['d']],
    ['d', ['a']],
  ]);
  expect(lettersOf(interleaveConcepts(cardsOf('abcdef'), alike))).toBe('adbcef');
  expect(lettersOf(interleaveConcepts(cardsOf('aabbccdd'), alike))).toBe('adadbcbc');
});

test('without look-alikes, the concepts take turns', () => {
  expect(lettersOf(interleaveConcepts(cardsOf('aaabbbccc'), new Map()))).toBe('abcabcabc');
});

test('if one concept has half of the cards, they are spread over the whole queue', () => {
  expect(
    lettersOf(
      interleaveConcepts(
        cardsOf('bcdaaaa'),
        new Map([
          ['b', ['c']],
          ['c', ['b']],
        ]),
      ),
    ),
  ).toBe('abacada');
});

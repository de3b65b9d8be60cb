import { expect, test } from 'vitest';
import { biggestGains, knownWords } from '#screens/review/review-gains.ts';

type Days = Readonly<Record<string, number>>;

const rows = (days: Days) =>
  new Map(
    Object.entries(days).map(([card, stability]) => [
      card,
      { memory: { stability, difficulty: 5 }, isSuspended: false },
    ]),
  );

/** The first letter of a card is its concept. */
function gains(before: Days, after: Days, fading: readonly string[] = []) {
  const memories = new Map(fading.map((concept) => [concept, { isFading: true as const }]));
  const cards = Object.keys(after).map((id) => ({ id, concept: id.charAt(0) }));
  return biggestGains(cards, new Map(cards.map(({ id }) => [id, 'good'])), rows(before), rows(after), memories).map(
    (gain) => `${gain.concept} ${Math.round(gain.before.days)} ${Math.round(gain.after.days)}`,
  );
}

test('the end of a review names the three concepts that gained most', () => {
  expect(gains({ a1: 1, a2: 4, c: 1, d: 3 }, { a1: 4, a2: 16, b: 2, c: 2, d: 12 })).toEqual([
    'd 3 12',
    'b 0 2',
    'a 2 8',
  ]);
});

test('a concept that is still fading is not named as a gain', () => {
  expect(gains({ a: 1, b: 1 }, { a: 8, b: 4 }, ['a'])).toEqual(['b 1 4']);
});

test('one card does not speak for a whole concept, so it is not named as a gain', () => {
  const cards = ['a1', 'a2', 'a3', 'a4', 'b1', 'b2', 'b3'].map((id) => ({ id, concept: id.charAt(0) }));
  const after = rows({ a1: 8, b1: 3, b2: 3, b3: 3 });
  const found = biggestGains(cards, new Map([...after.keys()].map((id) => [id, 'good'])), rows({}), after, new Map());
  expect(found.map((gain) => gain.concept)).toEqual(['b']);
});

test('it claims no more growth than there was', () => {
  expect(gains({ a: 2, b: 9 }, { a: 2.1, b: 1 })).toEqual([]);
});

test('it says how many cards were known', () => {
  expect(knownWords(['good', 'hard', 'again'])).toBe('You knew 2 of 3 cards on the first try.');
  expect(knownWords(['again'])).toBe('You practised 1 card that you did not know at first.');
});

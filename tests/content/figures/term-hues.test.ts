import { expect, test } from 'vitest';
import { randomFrom } from '#base/random.ts';
import { huesOfTerms } from '#content/figures/term-hues.ts';

test('terms have the colours that the lessons give them', () => {
  expect(huesOfTerms([4, 3, 2, 1, 1])).toEqual({ 1: 'teal', 2: 'amber', 3: 'indigo', 4: 'plum' });
  expect(huesOfTerms([1, 2, 5])).toEqual({ 1: 'teal', 2: 'amber', 5: 'indigo' });
});

test('up to four terms never share a colour, however far apart they are', () => {
  const random = randomFrom(1);
  for (let run = 0; run < 200; run++) {
    const terms = Array.from({ length: 4 }, () => Math.ceil(random() * 20));
    expect(new Set(Object.values(huesOfTerms(terms))).size).toBe(new Set(terms).size);
  }
});

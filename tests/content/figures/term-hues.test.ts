import { expect, test } from 'vitest';
import { createRandom } from '#base/random.ts';
import { assignTermHues } from '#content/figures/term-hues.ts';

test('terms get the same colours as in the lessons', () => {
  expect(assignTermHues([4, 3, 2, 1, 1])).toEqual({ 1: 'teal', 2: 'amber', 3: 'indigo', 4: 'plum' });
  expect(assignTermHues([1, 2, 5])).toEqual({ 1: 'teal', 2: 'amber', 5: 'indigo' });
});

test('up to four terms never share a colour, however far apart they are', () => {
  const random = createRandom(1);
  for (let run = 0; run < 200; run++) {
    const terms = Array.from({ length: 4 }, () => Math.ceil(random() * 20));
    expect(new Set(Object.values(assignTermHues(terms))).size).toBe(new Set(terms).size);
  }
});

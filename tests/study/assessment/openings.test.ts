import fc from 'fast-check';
import { expect, test } from 'vitest';
import { drawMixedItems } from '#study/assessment/mixed-draw.ts';
import { getOpeningWords, separateSameOpenings } from '#study/assessment/openings.ts';
import { buildSingleChoiceItem } from './sample-items.ts';

const prompts = fc
  .array(fc.constantFrom('a', 'b', 'c', 'd'), { maxLength: 10 })
  .map((letters) => letters.map((letter, index) => `The shop ${letter} calls a provider. Question ${index}?`));
const meet = (asked: readonly string[]) =>
  asked.some((prompt, index) => getOpeningWords(prompt) === getOpeningWords(asked[index - 1] ?? ''));

test('questions that open alike are kept apart whenever that is possible, and none is lost', () => {
  fc.assert(
    fc.property(prompts, (asked) => {
      const ordered = separateSameOpenings(asked, (prompt) => prompt);
      const most = Math.max(0, ...asked.map((one) => asked.filter((other) => meet([one, other])).length));
      expect(ordered.toSorted()).toEqual(asked.toSorted());
      expect(meet(ordered)).toBe(2 * most > asked.length + 1);
    }),
  );
});

test('two mixed questions in a row never open alike', () => {
  fc.assert(
    fc.property(prompts, fc.integer(), (asked, seed) => {
      const items = asked.map((prompt) => buildSingleChoiceItem(prompt, 'explain', prompt));
      expect(meet(drawMixedItems(items, seed, new Set(), [], ({ id }) => id).map(({ id }) => id))).toBe(false);
    }),
  );
});

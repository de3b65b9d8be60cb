import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { drawMixedItems } from '#study/assessment/mixed-draw.ts';
import { getOpeningWords, separateSameOpenings } from '#study/assessment/openings.ts';
import { buildSingleChoiceItem } from './sample-items.ts';

const promptLists = fc
  .array(fc.constantFrom('a', 'b', 'c', 'd'), { maxLength: 10 })
  .map((letters) => letters.map((letter, index) => `The shop ${letter} calls a provider. Question ${index}?`));
/** True if any two consecutive prompts start with the same words. */
const hasRepeatedOpening = (prompts: readonly string[]) =>
  prompts.some((prompt, index) => getOpeningWords(prompt) === getOpeningWords(prompts[index - 1] ?? ''));

test('questions with the same opening words are kept apart whenever possible, and none is lost', async () => {
  await fc.assert(
    fc.property(promptLists, (prompts) => {
      const orderedPrompts = separateSameOpenings(prompts, (prompt) => prompt);
      const largestGroupSize = Math.max(
        0,
        ...prompts.map((a) => prompts.filter((b) => hasRepeatedOpening([a, b])).length),
      );
      expect(orderedPrompts.toSorted()).toEqual(prompts.toSorted());
      // A repeat is only unavoidable if there are too few other prompts to separate the largest group.
      expect(hasRepeatedOpening(orderedPrompts)).toBe(2 * largestGroupSize > prompts.length + 1);
    }),
  );
});

test('consecutive mixed questions never start with the same words', async () => {
  await fc.assert(
    fc.property(promptLists, fc.integer(), (prompts, seed) => {
      const items = prompts.map((prompt) => buildSingleChoiceItem(prompt, 'explain', prompt));
      expect(hasRepeatedOpening(drawMixedItems(items, seed, new Set(), [], ({ id }) => id).map(({ id }) => id))).toBe(
        false,
      );
    }),
  );
});

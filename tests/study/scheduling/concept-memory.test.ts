import { expect, test } from 'vitest';
import { selectMeasuredCards } from '#study/scheduling/concept-memory.ts';

test('a concept is measured by its main steps’ cards, unless it only has optional cards', () => {
  const optionalCards = [{ isDeeper: true as const }, { isDeeper: true as const, extraStep: 'section#step' }];
  expect(selectMeasuredCards([{}, ...optionalCards])).toEqual([{}]);
  expect(selectMeasuredCards(optionalCards)).toEqual(optionalCards);
});

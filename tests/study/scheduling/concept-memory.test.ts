import { expect, test } from 'vitest';
import { selectMeasuredCards } from '#study/scheduling/concept-memory.ts';

test('a concept is measured by the cards of main steps, unless it has only optional ones', () => {
  const optional = [{ isDeeper: true as const }, { isDeeper: true as const, extraStep: 'section#step' }];
  expect(selectMeasuredCards([{}, ...optional])).toEqual([{}]);
  expect(selectMeasuredCards(optional)).toEqual(optional);
});

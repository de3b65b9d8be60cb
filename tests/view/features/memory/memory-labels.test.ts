import { expect, test } from 'vitest';
import { formatDayInterval } from '#view/features/memory/memory-labels.ts';

test('the words for a memory say how long it lasts', () => {
  expect([0.3, 1.2, 20, 61].map(formatDayInterval)).toEqual(['a few hours', '1 day', '3 weeks', '2 months']);
});

import { expect, test } from 'vitest';
import { updateDaysKnown } from '#study/scheduling/days-known.ts';
import type { Grade } from '#study/scheduling/memory.ts';

const check = (...days: readonly Grade[][]) =>
  days.reduce(
    (before, grades) => grades.reduce((known, grade, index) => updateDaysKnown(known, grade, index === 0), before),
    0,
  );

test('each day counts once, and the count starts again after a day with Again or Hard', () => {
  expect(check()).toBe(0);
  expect(check(['good', 'good'], ['easy'])).toBe(2);
  expect(check(['good'], ['again', 'good'])).toBe(0);
  expect(check(['good'], ['hard'], ['good'])).toBe(1);
});

import { expect, test } from 'vitest';
import { updateDaysKnown } from '#study/scheduling/days-known.ts';
import type { Grade } from '#study/scheduling/memory.ts';

/** Each argument is one day's grades. Returns the card's number of days known after all of them. */
const countDaysKnown = (...days: readonly Grade[][]) =>
  days.reduce(
    (countBeforeDay, grades) =>
      grades.reduce((count, grade, index) => updateDaysKnown(count, grade, index === 0), countBeforeDay),
    0,
  );

test('each day counts once, and the count restarts after a day with Again or Hard', () => {
  expect(countDaysKnown()).toBe(0);
  expect(countDaysKnown(['good', 'good'], ['easy'])).toBe(2);
  expect(countDaysKnown(['good'], ['again', 'good'])).toBe(0);
  expect(countDaysKnown(['good'], ['hard'], ['good'])).toBe(1);
});

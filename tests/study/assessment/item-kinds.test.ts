import { expect, test } from 'vitest';
import { mark } from '#study/assessment/mark.ts';
import { item as itemSchema } from '#content/questions/item.ts';
import { responseTo } from '#tests/support/responses.ts';
import { samples } from './sample-items.ts';

test.each(Object.values(samples))('the sample of a $kind item is valid content', (item) => {
  const { error } = itemSchema.safeParse(item);
  expect(error?.issues, `mend the sample in src/study/assessment/kinds/${item.kind}.ts`).toBeUndefined();
});

test.each(Object.values(samples))(
  'the right answer to a $kind item is marked right, and the wrong one wrong',
  (item) => {
    for (const isRight of [true, false]) {
      const which = isRight ? 'right' : 'wrong';
      expect(
        mark(item, responseTo(item, isRight)).isRight,
        `in src/study/assessment/kinds/${item.kind}.ts, the ${which} answer to the sample is marked otherwise`,
      ).toBe(isRight);
    }
  },
);

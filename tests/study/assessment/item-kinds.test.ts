import { expect, test } from 'vitest';
import { markResponse } from '#study/assessment/mark.ts';
import { item as itemSchema } from '#content/questions/item.ts';
import { buildItemResponse } from '#tests/support/responses.ts';
import { sampleItems } from './sample-items.ts';

test.each(Object.values(sampleItems))('the sample of a $kind item is valid content', (item) => {
  const { error } = itemSchema.safeParse(item);
  expect(error?.issues, `mend the sample in src/study/assessment/kinds/${item.kind}.ts`).toBeUndefined();
});

test.each(Object.values(sampleItems))(
  'the right answer to a $kind item is marked right, and the wrong one wrong',
  (item) => {
    for (const isRight of [true, false]) {
      const which = isRight ? 'right' : 'wrong';
      expect(
        markResponse(item, buildItemResponse(item, isRight)).isRight,
        `in src/study/assessment/kinds/${item.kind}.ts, the ${which} answer to the sample is marked otherwise`,
      ).toBe(isRight);
    }
  },
);

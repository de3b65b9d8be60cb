import { expect, test } from 'vitest';
import { markResponse } from '#study/assessment/mark.ts';
import { item as itemSchema } from '#content/questions/item.ts';
import { buildItemResponse } from '#tests/support/responses.ts';
import { sampleItems } from './sample-items.ts';

test.each(Object.values(sampleItems))('the sample $kind item is valid content', (item) => {
  const { error } = itemSchema.safeParse(item);
  expect(error?.issues, `fix the sample in src/study/assessment/kinds/${item.kind}.ts`).toBeUndefined();
});

test.each(Object.values(sampleItems))(
  'the correct response to a $kind item is marked correct, and the wrong response is marked wrong',
  (item) => {
    for (const isRight of [true, false]) {
      const label = isRight ? 'right' : 'wrong';
      expect(
        markResponse(item, buildItemResponse(item, isRight)).isRight,
        `in src/study/assessment/kinds/${item.kind}.ts, the ${label} answer to the sample is marked otherwise`,
      ).toBe(isRight);
    }
  },
);

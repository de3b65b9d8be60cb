import { expect, test } from 'vitest';
import { responseToDraft, emptyAnswerDraft } from '#view/features/item/answer-draft.ts';
import { draftToResponse } from '#view/features/item/renderers.ts';
import { sampleItems } from '#tests/study/assessment/sample-items.ts';
import { buildItemResponse } from '#tests/support/responses.ts';

const { multiple, matching, numeric, cloze } = sampleItems;

test.each(Object.values(sampleItems))(
  'an answer to a $kind item can be shown again exactly as it was given',
  (item) => {
    for (const isRight of [true, false]) {
      const response = buildItemResponse(item, isRight);
      expect(draftToResponse(item, responseToDraft(response))).toEqual(response);
    }
  },
);

test.each(Object.values(sampleItems))('a $kind item that the learner has not touched has no answer', (item) => {
  expect(draftToResponse(item, emptyAnswerDraft)).toBeUndefined();
});

test('a multiple-choice answer is complete when the number of chosen options equals the number of correct ones', () => {
  // The sample item has three correct options.
  expect(draftToResponse(multiple, { ...emptyAnswerDraft, chosen: ['right-1', 'wrong-1'] })).toBeUndefined();
  expect(draftToResponse(multiple, { ...emptyAnswerDraft, chosen: ['right-1', 'wrong-1', 'right-2'] })).toBeDefined();
  expect(
    draftToResponse(multiple, { ...emptyAnswerDraft, chosen: ['right-1', 'wrong-1', 'right-2', 'right-3'] }),
  ).toBeUndefined();
});

test('a matching or cloze answer is only complete when every blank is filled', () => {
  expect(draftToResponse(matching, { ...emptyAnswerDraft, pairs: { crash: 'cut' } })).toBeUndefined();
  expect(draftToResponse(cloze, { ...emptyAnswerDraft, pairs: { first: 'right-1' } })).toBeUndefined();
});

test.each(['', 'soon', '1e999'])('"%s" cannot be the answer to a numeric item', (typed) => {
  expect(draftToResponse(numeric, { ...emptyAnswerDraft, typed })).toBeUndefined();
});

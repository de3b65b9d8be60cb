import { expect, test } from 'vitest';
import { draftOf, emptyDraft } from '#view/features/item/answer-draft.ts';
import { responseOf } from '#view/features/item/renderers.ts';
import { samples } from '#tests/study/assessment/sample-items.ts';
import { responseTo } from '#tests/support/responses.ts';

const { multiple, matching, numeric, cloze } = samples;

test.each(Object.values(samples))('an answer to a $kind item can be shown again exactly as it was given', (item) => {
  for (const isRight of [true, false]) {
    const response = responseTo(item, isRight);
    expect(responseOf(item, draftOf(response))).toEqual(response);
  }
});

test.each(Object.values(samples))('a $kind item that the learner has not touched has no answer', (item) => {
  expect(responseOf(item, emptyDraft)).toBeUndefined();
});

test('a multiple choice is complete when as many options are chosen as are right', () => {
  expect(responseOf(multiple, { ...emptyDraft, chosen: ['right-1', 'wrong-1'] })).toBeUndefined();
  expect(responseOf(multiple, { ...emptyDraft, chosen: ['right-1', 'wrong-1', 'right-2'] })).toBeDefined();
  expect(responseOf(multiple, { ...emptyDraft, chosen: ['right-1', 'wrong-1', 'right-2', 'right-3'] })).toBeUndefined();
});

test('a matching or a cloze is complete when every gap is filled', () => {
  expect(responseOf(matching, { ...emptyDraft, pairs: { crash: 'cut' } })).toBeUndefined();
  expect(responseOf(cloze, { ...emptyDraft, pairs: { first: 'right-1' } })).toBeUndefined();
});

test.each(['', 'soon', '1e999'])('"%s" cannot be the answer to a numeric item', (typed) => {
  expect(responseOf(numeric, { ...emptyDraft, typed })).toBeUndefined();
});

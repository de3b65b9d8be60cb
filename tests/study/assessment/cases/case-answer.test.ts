import { expect, test } from 'vitest';
import { APPROVAL, buildCaseResponse } from '#study/assessment/cases/case-answer.ts';
import { markResponse } from '#study/assessment/mark.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';

const { cases, questions } = (await createPinnedContent().cases())!;

test.each([
  ['room-service-separate-books', 'send-order'],
  ['room-service-one-book', APPROVAL],
])('in %s, only %s is right, whichever question goes with it', (caseId, key) => {
  const item = cases.find(({ id }) => id === caseId)!;
  for (const sentence of [...item.sentences.map(({ id }) => id), APPROVAL]) {
    for (const question of questions) {
      const isRight = sentence === key;
      const response = buildCaseResponse({ sentence, question: question.id })!;
      expect(markResponse(item, response)).toEqual({ isRight, score: Number(isRight) });
    }
  }
});

test('a sentence needs a question, and an approval drops one that was picked earlier', () => {
  expect(buildCaseResponse({ sentence: 'send-order' })).toBeUndefined();
  expect(buildCaseResponse({ question: 'any' })).toBeUndefined();
  expect(buildCaseResponse({ sentence: APPROVAL, question: 'any' })?.filled).toEqual({ sentence: APPROVAL });
});

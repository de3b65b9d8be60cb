// @vitest-environment happy-dom
import { render, screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { emptyAnswerDraft } from '#view/features/item/answer-draft.ts';
import { numericRenderer } from '#view/features/item/kinds/numeric.tsx';
import { sampleItems } from '#tests/study/assessment/sample-items.ts';

const item = {
  ...sampleItems.numeric,
  answer: 30,
  tolerance: 1,
  unit: 'million calls',
  traps: [
    { value: 0.1, why: 'That is the count for half a millisecond.' },
    { value: 15, why: 'No halving is needed.' },
  ],
};

function answered(typed: string, unit = item.unit): readonly string[] {
  render(
    <numericRenderer.Answer
      item={{ ...item, unit }}
      shown={{ parts: [], blanks: {} }}
      draft={{ ...emptyAnswerDraft, typed }}
      onChange={() => {}}
      isAnswered
      labelledBy="question"
    />,
  );
  return screen.getAllByRole('listitem').map((entry) => entry.textContent ?? '');
}

test('a wrong number that is no known mistake gets a line of its own, and mistakes that were not made are left out', () => {
  expect(answered('1')).toEqual([
    'Correct: 30 million calls, give or take 1\u00A0Add them.',
    'Wrong: 1 million calls\u00A0',
  ]);
});

test('a known mistake is explained together with the number that the learner typed', () => {
  expect(answered('15.2')).toContain('Wrong: 15.2 million calls\u00A0No halving is needed.');
});

test.each([
  ['rows', '1'],
  ['people', '1'],
  ['ms', '1 ms'],
])('a 1 in %s is shown as “%s”', (unit, words) => {
  expect(answered('1', unit)).toContain(`Wrong: ${words}\u00A0`);
});

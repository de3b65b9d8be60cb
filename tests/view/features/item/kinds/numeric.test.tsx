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
  // A trap is a predictable wrong answer that has its own explanation.
  traps: [
    { value: 0.1, why: 'That is the count for half a millisecond.' },
    { value: 15, why: 'No halving is needed.' },
  ],
};

/** Renders the item with `typed` as its submitted answer, and returns the lines of feedback. */
function renderFeedback(typed: string, unit = item.unit): readonly string[] {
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

test('a wrong number that matches no trap gets its own line, and the other traps aren’t shown', () => {
  expect(renderFeedback('1')).toEqual([
    'Correct: 30 million calls, give or take 1\u00A0Add them.',
    'Wrong: 1 million calls\u00A0',
  ]);
});

test('a number that matches a trap is shown with the trap’s explanation', () => {
  expect(renderFeedback('15.2')).toContain('Wrong: 15.2 million calls\u00A0No halving is needed.');
});

test.each([
  ['rows', '1'],
  ['people', '1'],
  ['ms', '1 ms'],
])('an answer of 1 with the unit %s is shown as “%s”', (unit, expectedText) => {
  expect(renderFeedback('1', unit)).toContain(`Wrong: ${expectedText}\u00A0`);
});

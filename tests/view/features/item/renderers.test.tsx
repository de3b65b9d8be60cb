import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { arrangeItemChoices } from '#study/assessment/arrange-choices.ts';
import type { Item } from '#content/questions/item.ts';
import { responseToDraft, emptyAnswerDraft } from '#view/features/item/answer-draft.ts';
import { getItemRenderer } from '#view/features/item/renderers.ts';
import { sampleItems } from '#tests/study/assessment/sample-items.ts';
import { buildItemResponse } from '#tests/support/responses.ts';

/** Renders the item's answer controls, either unanswered or with a wrong answer, and returns their text. */
function renderItemText(item: Item, isAnswered: boolean): string {
  const { Answer } = getItemRenderer(item);
  const { container } = render(
    <Answer
      item={item}
      shown={arrangeItemChoices(item, 1)}
      draft={isAnswered ? responseToDraft(buildItemResponse(item, false)) : emptyAnswerDraft}
      onChange={() => {}}
      isAnswered={isAnswered}
      labelledBy="question"
    />,
  );
  return container.textContent ?? '';
}

/** Collects every `why` explanation in an item, at any depth. */
function collectReasons(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, child]) => (key === 'why' ? [String(child)] : collectReasons(child)));
}

test.each(Object.values(sampleItems))('a $kind item shows its explanations only after the answer', (item) => {
  const unansweredText = renderItemText(item, false);
  const answeredText = renderItemText(item, true);
  const reasons = collectReasons(item);
  expect(reasons.length, `the sample in src/study/assessment/kinds/${item.kind}.ts gives no reason`).toBeGreaterThan(0);
  for (const reason of reasons) {
    expect(unansweredText, `src/view/features/item/kinds/${item.kind}.tsx shows a reason too early`).not.toContain(
      reason,
    );
    expect(answeredText, `src/view/features/item/kinds/${item.kind}.tsx does not show every reason`).toContain(reason);
  }
});

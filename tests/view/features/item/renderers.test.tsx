// @vitest-environment happy-dom
import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { arrangeItemChoices } from '#study/assessment/arrange-choices.ts';
import type { Item } from '#content/questions/item.ts';
import { responseToDraft, emptyAnswerDraft } from '#view/features/item/answer-draft.ts';
import { getItemRenderer } from '#view/features/item/renderers.ts';
import { sampleItems } from '#tests/study/assessment/sample-items.ts';
import { buildItemResponse } from '#tests/support/responses.ts';

/** The text on the screen, either before the answer or after a wrong one. */
function textOf(item: Item, isAnswered: boolean): string {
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

/** Every explanation that the author wrote, wherever it is in the item. */
function reasonsIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => (key === 'why' ? [String(inner)] : reasonsIn(inner)));
}

test.each(Object.values(sampleItems))('a $kind item shows its explanations only after the answer', (item) => {
  const before = textOf(item, false);
  const after = textOf(item, true);
  const reasons = reasonsIn(item);
  expect(reasons.length, `the sample in src/study/assessment/kinds/${item.kind}.ts gives no reason`).toBeGreaterThan(0);
  for (const reason of reasons) {
    expect(before, `src/view/features/item/kinds/${item.kind}.tsx shows a reason too early`).not.toContain(reason);
    expect(after, `src/view/features/item/kinds/${item.kind}.tsx does not show every reason`).toContain(reason);
  }
});

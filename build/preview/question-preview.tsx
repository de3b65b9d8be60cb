import { useMemo } from 'preact/hooks';
import type { CheckBank } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { buildCheck } from '#study/assessment/assessment.ts';
import { AttemptQuestion } from '#view/screens/attempt/attempt-question.tsx';
import { createAttemptModel } from '#view/screens/attempt/attempt-model.ts';
import { responseToDraft } from '#view/features/item/answer-draft.ts';
import type { Services } from '#device/services/services.ts';
import { buildItemResponse } from '#tests/support/responses.ts';
import { isOpenQuestion } from '#view/screens/attempt/attempt-item.ts';

interface QuestionPreviewProps {
  readonly services: Services;
  readonly bank: CheckBank;
  readonly item: Item;
  /** Whether to show the question answered correctly or incorrectly. If it's omitted, the author can answer. */
  readonly isRight?: boolean | undefined;
}

/** Shows a question as it would appear in a check that has no other questions. */
export function QuestionPreview({ services, bank, item, isRight }: QuestionPreviewProps) {
  const model = useMemo(() => {
    const checkModel = createAttemptModel(services, {
      ...buildCheck({ ...bank, items: [item], drills: [] }),
      items: [item],
    });
    void checkModel.load('').then(() => {
      checkModel.begin();
      if (isRight === undefined) return;
      checkModel.updateDraft(responseToDraft(buildItemResponse(item, isRight)));
      checkModel.answer('sure');
    });
    return checkModel;
  }, []);
  const { open: openItem } = model.state.value;
  return (
    openItem &&
    isOpenQuestion(openItem) && (
      // A check moves focus to each verdict, which would scroll this page, so pre-answered questions are inert.
      <div data-hue={bank.module.hue} inert={isRight !== undefined}>
        <AttemptQuestion model={model} openItem={openItem} onNext={model.next} />
      </div>
    )
  );
}

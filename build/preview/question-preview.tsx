import { useMemo } from 'preact/hooks';
import type { Assessment } from '#study/assessment/assessment.ts';
import { AttemptQuestion } from '#view/screens/attempt/attempt-question.tsx';
import { isOpenCase, isOpenQuestion } from '#view/screens/attempt/attempt-item.ts';
import { createAttemptModel } from '#view/screens/attempt/attempt-model.ts';
import { CaseFlow } from '#view/screens/attempt/case/case-flow.tsx';
import { responseToDraft } from '#view/features/item/answer-draft.ts';
import type { Hue } from '#view/ui/styles/hue.ts';
import type { Services } from '#device/services/services.ts';
import { buildItemResponse } from '#tests/support/responses.ts';

interface QuestionPreviewProps {
  readonly services: Services;
  /** An assessment that has nothing else to ask. */
  readonly assessment: Assessment;
  readonly hue: Hue | undefined;
  /** Whether to show the question answered correctly or incorrectly. If it's omitted, the author can answer. */
  readonly isRight?: boolean | undefined;
}

/** Shows a question or a case as it would appear in an attempt. */
export function QuestionPreview({ services, assessment, hue, isRight }: QuestionPreviewProps) {
  const model = useMemo(() => {
    const attemptModel = createAttemptModel(services, assessment);
    void attemptModel.load('').then(() => {
      attemptModel.begin();
      const { open } = attemptModel.state.value;
      if (isRight === undefined || !open) return;
      attemptModel.updateDraft(responseToDraft(buildItemResponse(open.item, isRight)));
      attemptModel.answer('sure');
    });
    return attemptModel;
  }, []);
  const { open: openItem, attempt } = model.state.value;
  return (
    openItem && (
      // An attempt moves focus to each verdict, which would scroll this page, so pre-answered questions are inert.
      <div data-hue={hue} inert={isRight !== undefined}>
        {isOpenQuestion(openItem) && <AttemptQuestion model={model} openItem={openItem} onNext={model.next} />}
        {isOpenCase(openItem) && attempt && <CaseFlow model={model} attempt={attempt} openCase={openItem} />}
      </div>
    )
  );
}

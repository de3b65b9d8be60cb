import { useMemo } from 'preact/hooks';
import type { Assessment } from '#study/assessment/assessment.ts';
import { OpenItemView } from '#view/screens/attempt/attempt-frame.tsx';
import { createAttemptModel } from '#view/screens/attempt/attempt-model.ts';
import { CaseFlow } from '#view/screens/attempt/case/case-flow.tsx';
import { responseToDraft } from '#view/features/item/answer-draft.ts';
import type { Hue } from '#view/ui/styles/hue.ts';
import { createJournal } from '#device/services/journal/journal.ts';
import { ServicesContext, type Services } from '#device/services/services.ts';
import { fakeRecords } from '#tests/support/fake-records.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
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
export function QuestionPreview({ services: pageServices, assessment, hue, isRight }: QuestionPreviewProps) {
  // Each state has its own log in memory, so that the answers go nowhere and don't affect each other.
  const services = useMemo(() => {
    let tokenCount = 0;
    const newToken = (): string => `preview${++tokenCount}`;
    return { ...pageServices, progress: createMemoryStore(newToken), journal: createJournal(fakeRecords(), newToken) };
  }, []);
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
  const { open: openItem } = model.state.value;
  return (
    openItem && (
      // An attempt moves focus to each verdict, which would scroll this page, so pre-answered questions are inert.
      <div data-hue={hue} inert={isRight !== undefined}>
        <ServicesContext.Provider value={services}>
          <OpenItemView {...{ model, openItem }} Case={CaseFlow} onNext={model.next} />
        </ServicesContext.Provider>
      </div>
    )
  );
}

import { useMemo } from 'preact/hooks';
import type { CheckBank } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { CheckItemView } from '#view/screens/check/check-item-view.tsx';
import { createCheckModel } from '#view/screens/check/check-model.ts';
import { responseToDraft } from '#view/features/item/answer-draft.ts';
import type { Services } from '#device/services/services.ts';
import { buildItemResponse } from '#tests/support/responses.ts';

interface QuestionPreviewProps {
  readonly services: Services;
  readonly bank: CheckBank;
  readonly item: Item;
  /** Whether it was answered rightly. Without it, the author can answer. */
  readonly isRight?: boolean | undefined;
}

/** A question as the check shows it, in a check that asks nothing else. */
export function QuestionPreview({ services, bank, item, isRight }: QuestionPreviewProps) {
  const only = useMemo(() => ({ ...bank, items: [item], drills: [] }), []);
  const model = useMemo(() => {
    const created = createCheckModel(services, only);
    void created.load('').then(() => {
      created.begin();
      if (isRight === undefined) return;
      created.change(responseToDraft(buildItemResponse(item, isRight)));
      created.answer('sure');
    });
    return created;
  }, []);
  const { open } = model.state.value;
  return (
    open && (
      // The check moves the focus to each verdict. Here the page would scroll to it, so what is answered is inert.
      <div data-hue={bank.module.hue} inert={isRight !== undefined}>
        <CheckItemView bank={only} model={model} open={open} onNext={model.next} />
      </div>
    )
  );
}

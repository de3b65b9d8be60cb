import { useMemo } from 'preact/hooks';
import { testsSameFact } from '#study/assessment/check-draw.ts';
import type { CheckBank } from '#content/compiled.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { focusConfidenceButtons, ConfidenceButtons } from '#view/features/item/confidence-buttons.tsx';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';
import { ItemQuestion } from '#view/features/item/item-question.tsx';
import { useCollection } from '#view/features/memory/use-collection.ts';
import { describeCardReturn, describeMissedQuestionReturn } from '#study/planner/return-days.ts';
import { findNextItem } from '#study/assessment/check-attempt.ts';
import type { OpenCheckItem } from './check-item.ts';
import type { CheckModel } from './check-model.ts';

interface ItemViewProps {
  readonly bank: CheckBank;
  readonly model: CheckModel;
  readonly open: OpenCheckItem;
  /** Goes on from a question that has its answer. */
  readonly onNext: () => void;
}

/** One question of the check. When it has been answered, it shows the verdict and the reasons. */
export function CheckItemView({ bank, model, open, onNext }: ItemViewProps) {
  const { given, isVariant } = open;
  const items = model.state.value.attempt?.items ?? [];
  const position = `Question ${items.indexOf(open.item.id) + 1} of ${items.length}`;
  const submit = () => {
    if (isVariant) model.answerVariant();
    else if (model.response.value !== undefined) focusConfidenceButtons();
  };
  useShortcuts(given || isVariant ? { ' ': given ? onNext : submit } : {});
  const comesBack = useComesBack(open);
  return (
    <>
      <ItemQuestion
        open={open}
        comesBack={comesBack}
        kicker={isVariant ? 'Extra question · not scored' : undefined}
        position={position}
        onChange={model.change}
        onSubmit={submit}
      />
      {given ? (
        <Afterwards bank={bank} model={model} open={open} onNext={onNext} />
      ) : (
        <Answering model={model} isVariant={isVariant} />
      )}
    </>
  );
}

/** A question that is opened with its answer may have been missed days ago. An extra question is not saved at all. */
function useComesBack({ item, given, isVariant }: OpenCheckItem): string | null {
  const collection = useCollection();
  const wasAnswered = useMemo(() => given !== null, [item.id]);
  if (!collection || isVariant || given?.isRight !== false) return null;
  return wasAnswered ? describeCardReturn(collection, item.card) : describeMissedQuestionReturn(collection, item.card);
}

/**
 * The buttons that give the answer. The learner answers by saying how sure they are. An extra question does not ask for
 * that, so it has a single button.
 */
function Answering({ model, isVariant }: { readonly model: CheckModel; readonly isVariant: boolean }) {
  const isOff = model.response.value === undefined;
  if (isVariant) {
    return (
      <StudyFooter canScroll>
        <Button variant="go" isDisabled={isOff} onClick={model.answerVariant}>
          Submit
        </Button>
      </StudyFooter>
    );
  }
  return <ConfidenceButtons isDisabled={isOff} onChoose={model.answer} />;
}

/**
 * The ways to go on after an answer: to the paragraph that explains it, to an extra question if the answer was wrong,
 * or to the next question.
 */
function Afterwards({ bank, model, open: { item }, onNext }: ItemViewProps) {
  const { attempt } = model.state.value;
  // This may generate a drill, which is too slow to repeat whenever the log is written.
  const variant = useMemo(model.variant, [item.id]);
  const isLast = attempt !== null && findNextItem(attempt, bank) === undefined;
  return (
    <>
      {variant && (
        <Button onClick={() => model.askVariant(variant)}>
          {testsSameFact(item, variant) ? 'Try another like it' : `Try another on “${bank.concepts[item.concept]}”`}
        </Button>
      )}
      <StudyFooter
        canScroll
        secondary={
          <FooterAction href={href(getParagraphPath(item.teaches, bank.module.id))}>See the lesson</FooterAction>
        }
      >
        <Button variant="go" onClick={onNext}>
          {isLast ? 'See results' : 'Next'}
        </Button>
      </StudyFooter>
    </>
  );
}

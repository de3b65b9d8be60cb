import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Item } from '#content/questions/item.ts';
import { assessmentRules, findItemBank, findNextItem } from '#study/assessment/assessment.ts';
import { testsSameFact } from '#study/assessment/follow-up.ts';
import { isMissWaitingForLesson } from '#study/progress/course/attempt-steps.ts';
import { describeCardReturn, describeMissedQuestionReturn } from '#study/planner/return-days.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { focusConfidenceButtons, ConfidenceButtons } from '#view/features/item/confidence-buttons.tsx';
import { ItemQuestion } from '#view/features/item/item-question.tsx';
import { useCollection } from '#view/features/memory/use-collection.ts';
import { getLessonPath, type OpenAttemptItem } from './attempt-item.ts';
import type { AttemptModel } from './attempt-model.ts';

interface AttemptQuestionProps {
  readonly model: AttemptModel;
  readonly openItem: OpenAttemptItem<Item>;
  /** Called when the learner continues after answering. */
  readonly onNext: () => void;
}

/** Shows one question of an attempt. Once it's been answered, it also shows the verdict and the explanation. */
export function AttemptQuestion(props: AttemptQuestionProps): VNode {
  const { model, openItem, onNext } = props;
  const { given: submittedAnswer, isVariant: isExtraQuestion } = openItem;
  const { assessment, attempt } = model.state.value;
  const rules = assessmentRules[assessment.kind];
  const asksConfidence = rules.asksConfidence && !isExtraQuestion;
  const itemIds = attempt?.items ?? [];
  const questionNumber = itemIds.indexOf(openItem.item.id) + 1;
  const position = `Question ${questionNumber} of ${itemIds.length}`;
  const isDisabled = model.response.value === undefined;
  // If the answer is submitted by choosing a confidence, this only moves the focus to those buttons.
  const submit = (): void => {
    if (isExtraQuestion) model.answerVariant();
    else if (!asksConfidence) model.answer(null);
    else if (model.response.value !== undefined) focusConfidenceButtons();
  };
  useShortcuts(submittedAnswer || !asksConfidence ? { ' ': submittedAnswer ? onNext : submit } : {});
  const kicker = isExtraQuestion ? 'Extra question · not scored' : undefined;
  const finishesSilently = !rules.hasInstantFeedback && questionNumber === itemIds.length;
  return (
    <>
      <ItemQuestion
        openItem={openItem}
        returnTimeText={useReturnDescription(props)}
        kicker={kicker}
        position={position}
        onChange={model.updateDraft}
        onSubmit={submit}
      />
      {submittedAnswer && <AfterAnswerActions {...props} />}
      {!submittedAnswer && asksConfidence && <ConfidenceButtons isDisabled={isDisabled} onChoose={model.answer} />}
      {!submittedAnswer && !asksConfidence && (
        <StudyFooter canScroll>
          <Button variant="go" isDisabled={isDisabled} onClick={submit}>
            {finishesSilently ? 'Submit and see results' : 'Submit'}
          </Button>
        </StudyFooter>
      )}
    </>
  );
}

/**
 * Describes when a missed question will come back in a review, such as "tomorrow". Returns `null` if it wasn't missed,
 * if it won't come back, or while the cards are loading. Extra questions aren't saved, so they never come back.
 */
function useReturnDescription({ model, openItem }: AttemptQuestionProps): string | null {
  const { item, given: submittedAnswer, isVariant: isExtraQuestion } = openItem;
  const collection = useCollection();
  // A question that was already answered when it opened may have been missed days ago, so use its card's schedule. A
  // new miss may not be in the log yet.
  const wasAnsweredOnOpen = useMemo(() => submittedAnswer !== null, [item.id]);
  if (!collection || isExtraQuestion || submittedAnswer?.isRight !== false) return null;
  const { assessment } = model.state.value;
  if (isMissWaitingForLesson(item, assessment, collection.studyRows)) return 'once you’ve read its section';
  return wasAnsweredOnOpen
    ? describeCardReturn(collection, item.card)
    : describeMissedQuestionReturn(collection, item.card);
}

/**
 * The actions after an answer: see the paragraph that explains it, try an extra question if the answer was wrong, or go
 * to the next question.
 */
function AfterAnswerActions({ model, openItem: { item }, onNext }: AttemptQuestionProps): VNode {
  const { assessment, attempt } = model.state.value;
  // Memoised because this may generate a drill, which is too slow to repeat on every write to the log.
  const extraQuestion = useMemo(model.findOfferedVariant, [item.id]);
  const isLast = attempt !== null && findNextItem(attempt, assessment) === undefined;
  return (
    <>
      {extraQuestion && (
        <Button onClick={() => model.askVariant(extraQuestion)}>
          {testsSameFact(item, extraQuestion)
            ? 'Try another like it'
            : `Try another on “${findItemBank(item.id, assessment)?.concepts[item.concept]}”`}
        </Button>
      )}
      <StudyFooter
        canScroll
        secondary={<FooterAction href={href(getLessonPath(item, assessment))}>See the section</FooterAction>}
      >
        <Button variant="go" onClick={onNext}>
          {isLast ? 'See results' : 'Next'}
        </Button>
      </StudyFooter>
    </>
  );
}

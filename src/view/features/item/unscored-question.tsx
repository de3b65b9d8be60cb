import type { ComponentChildren } from 'preact';
import { useId, useState } from 'preact/hooks';
import { arrangeItemChoices } from '#study/assessment/arrange-choices.ts';
import { markResponse } from '#study/assessment/mark.ts';
import { hashText } from '#base/random.ts';
import type { Item } from '#content/questions/item.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { useAnswerClock } from '#view/features/page/answer-clock.ts';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { ItemQuestion } from './item-question.tsx';
import { emptyAnswerDraft } from './answer-draft.ts';
import { draftToResponse } from './renderers.ts';
import type { QuestionProgress } from './open-item.ts';

export interface UnscoredQuestionProps {
  readonly item: Item;
  /** The ID of the module that teaches the item. */
  readonly module: string;
  /** A small heading above the question. */
  readonly kicker: string;
  /** When the question comes back if it's missed, for example "tomorrow". If omitted, the feedback doesn't say. */
  readonly returnTimeText?: string | null;
  /** True while the screen can't accept an answer yet. */
  readonly isSubmitDisabled?: boolean;
  /** A line of muted text under the button. */
  readonly hint?: string;
  /** Extra actions, shown below the question. */
  readonly children?: ComponentChildren;
  /** The saved progress to resume from. */
  readonly initialProgress?: QuestionProgress | undefined;
  /** Called whenever the draft changes or the answer is submitted, so that the screen can save it. */
  readonly onProgressChange?: (progress: QuestionProgress) => void;
  readonly onCorrect?: () => void;
  readonly onMissed?: (elapsedMs: number) => void;
  /** Links to the step that teaches the answer from the start, instead of once the question is answered. */
  readonly isLessonOffered?: boolean;
  /** Called when the learner follows the link to the step that teaches the answer. */
  readonly onLookUp?: () => void;
  /** If set, a Skip button is shown until the question is answered. */
  readonly onSkip?: (() => void) | undefined;
  readonly onNext: () => void;
  readonly onBack?: () => void;
}

/** A question that isn't part of a check. The learner answers it, reads the explanation and continues. */
export function UnscoredQuestion(props: UnscoredQuestionProps) {
  const {
    item,
    kicker,
    returnTimeText,
    isSubmitDisabled,
    hint,
    children,
    initialProgress,
    onProgressChange,
    onCorrect,
    onMissed,
    onNext,
  } = props;
  const { newSeed } = useServices();
  const readClockMs = useAnswerClock();
  const hintId = useId();
  const [askedAtMs] = useState(readClockMs);
  const [progress, setProgress] = useState<QuestionProgress>(
    () => initialProgress ?? { seed: newSeed(), draft: emptyAnswerDraft, given: null },
  );
  const { seed, draft, given: submittedAnswer } = progress;
  const [arrangedChoices] = useState(() => arrangeItemChoices(item, hashText(`${item.id} ${seed}`)));
  const response = isSubmitDisabled ? undefined : draftToResponse(item, draft);
  const updateProgress = (change: Partial<QuestionProgress>) => {
    setProgress({ ...progress, ...change });
    onProgressChange?.({ ...progress, ...change });
  };

  const submitAnswer = () => {
    if (response === undefined) return;
    const mark = markResponse(item, response);
    updateProgress({ given: { response, ...mark, confidence: null } });
    if (mark.isRight) onCorrect?.();
    else onMissed?.(Math.round(readClockMs() - askedAtMs));
  };
  const submitOrContinue = submittedAnswer ? onNext : submitAnswer;
  useShortcuts({ ' ': submitOrContinue });

  return (
    <>
      <ItemQuestion
        openItem={{ item, shown: arrangedChoices, draft, given: submittedAnswer }}
        returnTimeText={returnTimeText}
        kicker={kicker}
        hintId={hint && hintId}
        onChange={(change) => !submittedAnswer && updateProgress({ draft: { ...draft, ...change } })}
        onSubmit={submitAnswer}
      />
      {children}
      <StudyFooter
        canScroll
        onBack={props.onBack}
        hint={hint && <span id={hintId}>{hint}</span>}
        secondary={
          submittedAnswer || props.isLessonOffered ? (
            <FooterAction href={href(getParagraphPath(item.teaches, props.module))} onClick={props.onLookUp}>
              See the section
            </FooterAction>
          ) : (
            props.onSkip && <FooterAction onClick={props.onSkip}>Skip</FooterAction>
          )
        }
      >
        <Button variant="go" isDisabled={!submittedAnswer && response === undefined} onClick={submitOrContinue}>
          {submittedAnswer ? 'Next' : 'Submit'}
        </Button>
      </StudyFooter>
    </>
  );
}

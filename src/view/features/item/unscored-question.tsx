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
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { ItemQuestion } from './item-question.tsx';
import { emptyAnswerDraft } from './answer-draft.ts';
import { draftToResponse } from './renderers.ts';
import type { QuestionProgress } from './open-item.ts';

export interface UnscoredQuestionProps {
  readonly item: Item;
  /** The id of the module that teaches it. */
  readonly module: string;
  readonly kicker: string;
  /** When the question comes back if it is missed. Without it, nothing is promised. */
  readonly comesBack?: string | null;
  /** Whether the screen cannot take an answer yet. */
  readonly isSubmitDisabled?: boolean;
  /** A quiet line under the button. */
  readonly hint?: string;
  /** Further actions, below the question. */
  readonly children?: ComponentChildren;
  /** Where the learner had left the question. */
  readonly restored?: QuestionProgress | undefined;
  readonly onWork?: (work: QuestionProgress) => void;
  readonly onCorrect?: () => void;
  readonly onMissed?: (elapsedMs: number) => void;
  /** The learner leaves for the step that teaches the answer. */
  readonly onLookUp?: () => void;
  /** Offers to leave the question unanswered. */
  readonly onSkip?: (() => void) | undefined;
  readonly onNext: () => void;
  readonly onBack?: () => void;
}

/** A question that is not part of a check. The learner answers it, reads why, and goes on. */
export function UnscoredQuestion(props: UnscoredQuestionProps) {
  const { item, kicker, comesBack, isSubmitDisabled, hint, children, restored, onWork, onCorrect, onMissed, onNext } =
    props;
  const { newSeed, pageAgeMs } = useServices();
  const hintId = useId();
  const [askedAtMs] = useState(pageAgeMs);
  const [work, setWork] = useState<QuestionProgress>(
    () => restored ?? { seed: newSeed(), draft: emptyAnswerDraft, given: null },
  );
  const { seed, draft, given } = work;
  const [shown] = useState(() => arrangeItemChoices(item, hashText(`${item.id} ${seed}`)));
  const response = isSubmitDisabled ? undefined : draftToResponse(item, draft);
  const change = (part: Partial<QuestionProgress>) => {
    setWork({ ...work, ...part });
    onWork?.({ ...work, ...part });
  };

  const answer = () => {
    if (response === undefined) return;
    const marked = markResponse(item, response);
    change({ given: { response, ...marked, confidence: null } });
    if (marked.isRight) onCorrect?.();
    else onMissed?.(Math.round(pageAgeMs() - askedAtMs));
  };
  const goOn = given ? onNext : answer;
  useShortcuts({ ' ': goOn });

  return (
    <>
      <ItemQuestion
        open={{ item, shown, draft, given }}
        comesBack={comesBack}
        kicker={kicker}
        hintId={hint && hintId}
        onChange={(part) => !given && change({ draft: { ...draft, ...part } })}
        onSubmit={answer}
      />
      {children}
      <StudyFooter
        canScroll
        onBack={props.onBack}
        hint={hint && <span id={hintId}>{hint}</span>}
        secondary={
          given ? (
            <FooterAction href={href(getParagraphPath(item.teaches, props.module))} onClick={props.onLookUp}>
              See the lesson
            </FooterAction>
          ) : (
            props.onSkip && <FooterAction onClick={props.onSkip}>Skip</FooterAction>
          )
        }
      >
        <Button variant="go" isDisabled={!given && response === undefined} onClick={goOn}>
          {given ? 'Next' : 'Submit'}
        </Button>
      </StudyFooter>
    </>
  );
}

import type { ComponentChildren } from 'preact';
import { useId, useState } from 'preact/hooks';
import { arrangeParts } from '#study/assessment/arrange-choices.ts';
import { mark } from '#study/assessment/mark.ts';
import { hashText } from '#base/random.ts';
import type { Item } from '#content/questions/item.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FootAction, StudyFoot } from '#view/ui/layout/study-footer.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { pathOfParagraph } from '#view/features/reading/paragraph-path.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { AskedItem } from './item-question.tsx';
import { emptyDraft } from './answer-draft.ts';
import { responseOf } from './renderers.ts';
import type { QuestionWork } from './open-item.ts';

export interface UnscoredQuestionProps {
  readonly item: Item;
  /** The id of the module that teaches it. */
  readonly module: string;
  readonly kicker: string;
  /** When the question comes back if it is missed. Without it, nothing is promised. */
  readonly comesBack?: string | null;
  /** Whether the screen cannot take an answer yet. */
  readonly isWaiting?: boolean;
  /** A quiet line under the button. */
  readonly hint?: string;
  /** Further actions, below the question. */
  readonly children?: ComponentChildren;
  /** Where the learner had left the question. */
  readonly restored?: QuestionWork | undefined;
  readonly onWork?: (work: QuestionWork) => void;
  readonly onRight?: () => void;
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
  const { item, kicker, comesBack, isWaiting, hint, children, restored, onWork, onRight, onMissed, onNext } = props;
  const { newSeed, pageAgeMs } = useServices();
  const hintId = useId();
  const [askedAtMs] = useState(pageAgeMs);
  const [work, setWork] = useState<QuestionWork>(() => restored ?? { seed: newSeed(), draft: emptyDraft, given: null });
  const { seed, draft, given } = work;
  const [shown] = useState(() => arrangeParts(item, hashText(`${item.id} ${seed}`)));
  const response = isWaiting ? undefined : responseOf(item, draft);
  const change = (part: Partial<QuestionWork>) => {
    setWork({ ...work, ...part });
    onWork?.({ ...work, ...part });
  };

  const answer = () => {
    if (response === undefined) return;
    const marked = mark(item, response);
    change({ given: { response, ...marked, confidence: null } });
    if (marked.isRight) onRight?.();
    else onMissed?.(Math.round(pageAgeMs() - askedAtMs));
  };
  const goOn = given ? onNext : answer;
  useShortcuts({ ' ': goOn });

  return (
    <>
      <AskedItem
        open={{ item, shown, draft, given }}
        comesBack={comesBack}
        kicker={kicker}
        hintId={hint && hintId}
        onChange={(part) => !given && change({ draft: { ...draft, ...part } })}
        onSubmit={answer}
      />
      {children}
      <StudyFoot
        canScroll
        onBack={props.onBack}
        hint={hint && <span id={hintId}>{hint}</span>}
        secondary={
          given ? (
            <FootAction href={href(pathOfParagraph(item.teaches, props.module))} onClick={props.onLookUp}>
              See the lesson
            </FootAction>
          ) : (
            props.onSkip && <FootAction onClick={props.onSkip}>Skip</FootAction>
          )
        }
      >
        <Button variant="go" isOff={!given && response === undefined} onClick={goOn}>
          {given ? 'Next' : 'Submit'}
        </Button>
      </StudyFoot>
    </>
  );
}

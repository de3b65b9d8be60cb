import type { VNode } from 'preact';
import { getPlannedReviewDay } from '#study/planner/days-off.ts';
import { isOftenMissed } from '#study/progress/memory/often-missed.ts';
import { describeDue, toStudyDay } from '#study/scheduling/study-day.ts';
import { useServices } from '#device/services/services.ts';
import { describeNextReview } from '#device/services/study/grading.ts';
import { UnscoredQuestion } from '#view/features/item/unscored-question.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import type { QuestionProgress } from '#view/features/item/open-item.ts';
import { canAnswer } from './question-transitions.ts';
import type { QuestionAnswer, ReviewQuestion } from './review-question.ts';
import type { ReviewState } from './review-state.ts';

interface QuestionViewProps {
  readonly question: ReviewQuestion;
  readonly state: ReviewState;
  readonly onAnswer: (isRight: boolean) => unknown;
  readonly onSkip: () => void;
  readonly onNext: () => void;
  readonly onLookUp: () => void;
}

const kickers: Readonly<Record<ReviewQuestion['kind'], string>> = {
  missed: 'A question you missed',
  drill: 'A quiz question in place of a card you know',
};

/** Holds the learner's input for each question, so that it survives a visit to the lesson or an undo. */
const savedWork = new WeakMap<ReviewQuestion, QuestionProgress>();

/** Shows one of a review's questions. Once it's answered, the explanation stays until the learner continues. */
export function QuestionView({ question, state, onAnswer, onSkip, onNext, onLookUp }: QuestionViewProps): VNode {
  const { kind, item, module } = question;
  const answer = state.answers.get(question);
  // Each miss also grades the question's card, so the card's row shows whether repeating it is working.
  const isLessonOffered = kind === 'missed' && isOftenMissed(state.rowsAtStart.get(question.card));
  const today = toStudyDay(useServices().clock.now());
  const nextReviewText =
    state.review && describeDue(getPlannedReviewDay(state.review.collection.settings, today + 1), today);
  return (
    <UnscoredQuestion
      item={item}
      module={module}
      initialProgress={savedWork.get(question)}
      onProgressChange={(work) => savedWork.set(question, work)}
      onLookUp={onLookUp}
      kicker={isLessonOffered ? 'A weak spot' : kickers[kind]}
      returnTimeText={kind === 'missed' ? nextReviewText : null}
      isSubmitDisabled={!canAnswer(state)}
      isLessonOffered={isLessonOffered}
      hint={isLessonOffered && !answer ? 'It may help to see the section first.' : formatHint(answer)}
      onCorrect={() => onAnswer(true)}
      onMissed={() => onAnswer(false)}
      onNext={onNext}
    >
      {!answer && (
        <Button variant="quiet" onClick={onSkip}>
          Show the card instead
        </Button>
      )}
    </UnscoredQuestion>
  );
}

/** Says how the answer will affect, or has affected, the question's card. */
function formatHint(answer: QuestionAnswer | undefined): string {
  if (!answer) return 'Your answer rates this card.';
  if (!answer.grading) return 'Another question you missed is next.';
  const { grade, preview } = answer.grading;
  if (grade === 'good') return `That counts as Good, so the card comes back ${describeNextReview(preview, 'good')}.`;
  return `${answer.isRight ? 'The earlier miss' : 'That'} counts as Again, so the card itself comes back in this review.`;
}

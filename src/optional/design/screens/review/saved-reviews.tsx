import type { Question } from '#content/track.ts';
import { hasWritingConflict, getFieldText, type WritingRow } from '#study/progress/writing/writing.ts';
import { formatReviewName } from '#study/progress/writing/design-review-fields.ts';
import { summariseDesignReview } from '#optional/design/services/review-summary.ts';
import { formatRiskCount } from '#optional/design/services/review-text.ts';
import { useServices } from '#device/services/services.ts';
import { formatDateTime } from '#view/features/formatting/format-date.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { useConfirmDialog } from '#view/ui/controls/confirm-dialog.tsx';
import { ProgressRing } from '#view/ui/drawing/progress-ring.tsx';
import { EmptyState } from '#view/ui/layout/empty-state.tsx';
import { Footer } from '#view/ui/layout/footer.tsx';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import type { DesignReviewModel } from './design-review-model.ts';
import styles from './design-review-screen.module.css';

interface SavedReviewsProps {
  /** Most recently edited first. */
  readonly reviews: readonly WritingRow[];
  readonly model: DesignReviewModel;
  readonly questions: readonly Question[];
}

export function SavedReviews({ reviews, model, questions }: SavedReviewsProps) {
  const { clock } = useServices();
  const [confirmDialog, askToConfirm] = useConfirmDialog();
  const remove = async (review: WritingRow): Promise<void> => {
    if (!(await model.remove(review))) return;
    announce(`Deleted ${formatReviewName(review)}.`);
    // The button that opened the dialog was removed along with its row, so focus the heading instead.
    document.querySelector<HTMLElement>('main h2[tabindex]')?.focus();
  };
  const askToRemove = (review: WritingRow): void =>
    askToConfirm({
      title: `Delete ${formatReviewName(review)}?`,
      text: 'This deletes the design review and its answers, here and on your other devices.',
      action: 'Delete',
      onConfirm: () => void remove(review),
    });
  return (
    <>
      <h2 class={styles.listTitle} tabIndex={-1}>
        Your design reviews
      </h2>
      {reviews.length === 0 ? (
        <EmptyState title="No design reviews yet">
          Pick a system you run or have to approve, and work through the course’s questions.
        </EmptyState>
      ) : (
        <Sheet tone="list">
          {reviews.map((review) => (
            <div key={review.key} class={styles.kept}>
              <ProgressRing nodes={questions.map(({ id }) => ({ isLit: getFieldText(review, id).trim() !== '' }))} />
              <button type="button" data-print="yes" onClick={() => model.open(review)}>
                <span>{formatReviewName(review)}</span>
                <span class="quiet">{formatReviewStatus(review, questions)}</span>
                <span class="quiet">Edited {formatDateTime(review.changedAt, clock.now())}</span>
              </button>
              <IconButton
                icon="cross"
                label={`Delete ${formatReviewName(review)}`}
                onClick={() => askToRemove(review)}
              />
            </div>
          ))}
        </Sheet>
      )}
      <Footer>
        <Button variant="go" onClick={model.startNewReview}>
          New design review
        </Button>
      </Footer>
      {confirmDialog}
    </>
  );
}

/** For example, "2 of 6 answered · 4 open risks · out of date". */
function formatReviewStatus(review: WritingRow, questions: readonly Question[]): string {
  const summary = summariseDesignReview(review, questions);
  return [
    `${summary.questions.filter(({ isAnswered }) => isAnswered).length} of ${questions.length} answered`,
    formatRiskCount(summary),
    ...(summary.setUps.some(({ isOutOfDate }) => isOutOfDate) ? ['out of date'] : []),
    ...(hasWritingConflict(review) ? ['has conflicting versions'] : []),
  ].join(' · ');
}

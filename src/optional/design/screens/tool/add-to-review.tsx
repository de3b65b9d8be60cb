import type { VNode } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { DesignConfig } from '#optional/design/rules/model.ts';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { hasWritingContent, getFieldText, type WritingRow } from '#study/progress/writing/writing.ts';
import { buildSavedDesignConfig } from './build-saved-config.ts';
import type { LoadedDesign } from './load-design.ts';
import { ReplaceConfigChoice } from './replace-config-choice.tsx';
import type { DesignReport } from './use-design-report.ts';
import { formatDateTime } from '#view/features/formatting/format-date.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import {
  countReopenedRisks,
  buildAddConfigFields,
  findReplaceableConfigs,
  parseSavedConfigs,
  type SavedDesignConfig,
} from '#optional/design/services/saved-config.ts';
import { designReviewPath, formatReviewName } from '#study/progress/writing/design-review-fields.ts';
import { addReviewOptions, type ReviewConfig } from '#optional/design/services/review-options.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';

interface AddToReviewProps {
  readonly design: LoadedDesign;
  readonly setUp: DesignConfig;
  readonly report: DesignReport;
}

/** A button and a dialog for adding the configuration and its search results to a design review. */
export function AddToReview({ design, setUp, report }: AddToReviewProps) {
  const [isOpen, setOpen] = useState(false);
  const savedConfig = isOpen ? buildSavedDesignConfig(design, setUp, report) : null;
  return (
    <>
      <Button onClick={() => setOpen(true)}>Add to a design review</Button>
      <Dialog title="Add to a design review" isOpen={isOpen} onClose={() => setOpen(false)}>
        {savedConfig ? (
          <ReviewPicker savedConfig={savedConfig} />
        ) : (
          <p>{report.hasFailed ? 'The search failed, so there’s nothing to add.' : 'The search is still running…'}</p>
        )}
      </Dialog>
    </>
  );
}

function ReviewPicker({ savedConfig }: { readonly savedConfig: SavedDesignConfig }) {
  const services = useServices();
  const [reviews, setReviews] = useState<readonly WritingRow[] | null>(null);
  const [error, setError] = useState<StorageError | null>(null);
  // The review that the configuration is being added to, or `null` until the learner has picked one.
  const [chosenReview, setChosenReview] = useState<{ readonly key: string; readonly isSaved: boolean } | null>(null);
  // The review that the learner picked, while they decide whether this replaces one of its configurations.
  const [reviewInQuestion, setReviewInQuestion] = useState<WritingRow | null>(null);
  const queue = useMemo(() => createWriteQueue(services, setError), []);
  // Focus the message once the reviews have loaded, and again when the configuration has been saved. The key goes from
  // `false`, which focuses nothing, to the strings 'false' and then 'true'.
  const messageRef = useFocus<HTMLParagraphElement>(reviews !== null && `${chosenReview?.isSaved === true}`);
  useEffect(() => {
    void queue.add(async () => {
      const rows = await services.progress.rows('designReview');
      if (rows.ok) setReviews(rows.value.filter(hasWritingContent).sort((a, b) => b.changedAt - a.changedAt));
      return rows;
    });
  }, []);
  /** Adds the configuration to `review`, or to a new review if it's omitted. */
  const addToReview = async (review?: WritingRow, replacedConfig?: ReviewConfig): Promise<void> => {
    if (chosenReview) return;
    const key = review?.key ?? createVersionId(services);
    setChosenReview({ key, isSaved: false });
    const edit = buildWritingEdit(key, review, {
      ...(replacedConfig && { [replacedConfig.field]: '' }),
      ...buildAddConfigFields(savedConfig, review),
    });
    setChosenReview({
      key,
      isSaved: await queue.write(buildTextsWrittenEvents('designReview', [edit], createVersionId(services))),
    });
  };
  const retry = async (): Promise<void> => {
    await queue.flush();
    // Edits stay in the journal until they're written, so an empty journal means that the configuration was saved.
    setChosenReview((previous) => previous && { ...previous, isSaved: services.journal.entries().length === 0 });
  };
  const findOldConfigs = (review: WritingRow): readonly ReviewConfig[] =>
    findReplaceableConfigs(savedConfig, addReviewOptions(parseSavedConfigs(review)));
  const pickReview = (review: WritingRow): void =>
    findOldConfigs(review).length > 0 ? setReviewInQuestion(review) : void addToReview(review);
  if (reviewInQuestion && !chosenReview?.isSaved && error === null) {
    return (
      <ReplaceConfigChoice
        newConfig={savedConfig}
        oldConfigs={findOldConfigs(reviewInQuestion)}
        onChoose={(replacedConfig) => void addToReview(reviewInQuestion, replacedConfig)}
      />
    );
  }
  return (
    <>
      <StorageNotice error={error} onRetry={() => void retry()} />
      <p ref={messageRef}>
        {chosenReview?.isSaved
          ? 'The configuration is in the design review, along with its risks and options.'
          : 'A design review lists these risks and your options, so you can decide which risks to accept and export the result for a design document.'}
      </p>
      {chosenReview?.isSaved ? (
        <Button variant="go" href={href(designReviewPath(chosenReview.key))}>
          Open the design review
        </Button>
      ) : (
        reviews && (
          <div class="stack">
            {reviews.map((review) => (
              <ReviewButton
                key={review.key}
                review={review}
                savedConfig={savedConfig}
                onClick={() => pickReview(review)}
              />
            ))}
            {reviews.some((review) => countReopenedRisks(savedConfig, review) > 0) && (
              <p class="quiet">This replaces the earlier findings, so you’ll need to accept any changed risks again.</p>
            )}
            <Button variant="go" onClick={() => void addToReview()}>
              A new design review
            </Button>
          </div>
        )
      )}
    </>
  );
}

interface ReviewButtonProps {
  readonly review: WritingRow;
  readonly savedConfig: SavedDesignConfig;
  readonly onClick: () => void;
}

function ReviewButton({ review, savedConfig, onClick }: ReviewButtonProps): VNode {
  const { clock } = useServices();
  const isUnnamed = getFieldText(review, 'system').trim() === '';
  const reopenedCount = countReopenedRisks(savedConfig, review);
  return (
    <Button onClick={onClick}>
      <span>
        <bdi>{formatReviewName(review)}</bdi>
        {isUnnamed && `, edited ${formatDateTime(review.changedAt, clock.now())}`}
        {reopenedCount > 0 && ` (reopens ${formatCount(reopenedCount, 'accepted risk')})`}
      </span>
    </Button>
  );
}

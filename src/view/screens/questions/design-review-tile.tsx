import { formatCount } from '#base/plural.ts';
import type { QuestionPages } from '#content/compiled.ts';
import { hasWritingContent, getFieldText, type WritingRow } from '#study/progress/writing/writing.ts';
import { formatReviewName } from '#study/progress/writing/design-review-fields.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import type { Services } from '#device/services/services.ts';
import { ProgressRing } from '#view/ui/drawing/progress-ring.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import { loadAndWatch, createModelState, useScreenModel } from '#view/features/page/screen-model.ts';

/** Loads the learner's design reviews, most recently changed first. */
function createReviewsModel({ progress }: Services) {
  const { state, set } = createModelState<{ readonly reviews: readonly WritingRow[] }>({ reviews: [] });
  const load = async () => {
    const rows = await progress.rows('designReview');
    if (rows.ok) set({ reviews: rows.value.filter(hasWritingContent).sort((a, b) => b.changedAt - a.changedAt) });
  };
  return { state, watch: () => loadAndWatch(progress, load, ['designReview']) };
}

/**
 * Links to the learner's design reviews. Its ring has a node for each question, which is lit if the latest review
 * answers it. Renders nothing if the course doesn't offer reviews and the learner has none.
 */
export function DesignReviewTile({ pages: { questions, offersReviews } }: { readonly pages: QuestionPages }) {
  const { reviews } = useScreenModel(createReviewsModel).state.value;
  const [latestReview] = reviews;
  if (!offersReviews && !latestReview) return null;
  const nodes = questions.map(({ id }) => ({
    isLit: latestReview !== undefined && getFieldText(latestReview, id).trim() !== '',
  }));
  const answeredCount = nodes.filter(({ isLit }) => isLit).length;
  return (
    <Tile
      href={href('/questions/review/')}
      picture={<ProgressRing nodes={nodes} />}
      kicker={latestReview && formatCount(reviews.length, 'design review')}
      title="Review your own system"
      note={
        latestReview
          ? `${formatReviewName(latestReview)}: ${answeredCount}\u00a0of\u00a0${nodes.length} answered`
          : 'Answer the questions, and see which risks are open.'
      }
    />
  );
}

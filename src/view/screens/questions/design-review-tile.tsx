import { formatCount } from '#base/plural.ts';
import type { QuestionPages } from '#content/compiled.ts';
import { hasWritingContent, getFieldText } from '#study/progress/writing/writing.ts';
import { formatReviewName } from '#study/progress/writing/design-review-fields.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { ProgressRing } from '#view/ui/drawing/progress-ring.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import { useProgress } from '#view/features/page/use-progress.ts';

/**
 * Links to the learner's design reviews. Its ring has a node for each question, which is lit if the latest review
 * answers it. Renders nothing if the course doesn't offer reviews and the learner has none.
 */
export function DesignReviewTile({ pages: { questions, offersReviews } }: { readonly pages: QuestionPages }) {
  const { value: rows = [] } = useProgress(({ progress }) => progress.rows('designReview'), {
    kinds: ['designReview'],
  });
  const reviews = rows.filter(hasWritingContent).sort((a, b) => b.changedAt - a.changedAt);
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
      title="A design review of your system"
      note={
        latestReview
          ? `${formatReviewName(latestReview)}: ${answeredCount}\u00a0of\u00a0${nodes.length} answered`
          : 'Answer the questions, and see which risks are open.'
      }
    />
  );
}

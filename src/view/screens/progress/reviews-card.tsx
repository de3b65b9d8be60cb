import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Collection } from '#study/planner/collection.ts';
import { DAYS_PER_WEEK } from '#study/planner/rhythm.ts';
import { listActiveDays } from '#study/planner/recent-days.ts';
import { findUpcomingReview } from '#study/planner/return-days.ts';
import { buildReviewHistory } from '#study/progress/memory/review-history.ts';
import { describeUpcomingReview } from '#view/features/day/upcoming-review-text.ts';
import { Panel } from './panel.tsx';
import { ReviewChart } from './review-chart.tsx';

/** Shows how recent reviews went, and when the next one is. */
export function ReviewsCard({ collection }: { readonly collection: Collection }): VNode | null {
  const { studyRows, today } = collection;
  const nextReview = useMemo(() => findUpcomingReview(collection), [collection]);
  const history = useMemo(() => buildReviewHistory(studyRows.cardRows, today), [collection]);
  // The chart covers at least a week. Beyond that, days before the first day of study would look like missed days.
  const firstDay = Math.min(today - DAYS_PER_WEEK + 1, ...listActiveDays(studyRows.days, today).map(({ day }) => day));
  const days = history.filter(({ day }) => day >= firstDay);
  const hasAnswers = days.some(({ recalled, missed }) => recalled + missed > 0);
  if (!nextReview && !hasAnswers) return null;
  return (
    <Panel title="Your reviews">
      {hasAnswers && <ReviewChart days={days} today={today} isWholeHistory={firstDay >= (history[0]?.day ?? today)} />}
      {nextReview && <p class="quiet">{describeUpcomingReview(collection, nextReview)}</p>}
    </Panel>
  );
}

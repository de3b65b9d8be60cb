import { useMemo } from 'preact/hooks';
import { counted } from '#base/counted.ts';
import type { Tombstone } from '#content/ledger.ts';
import { plainText } from '#content/text/markup.ts';
import type { Collection } from '#planner/collection.ts';
import { reviewHistory } from '#progress/memory/review-history.ts';
import type { CardRow } from '#progress/projections/rows.ts';
import { describeDue } from '#scheduling/study-day.ts';
import { askedCards } from '#planner/plan.ts';
import { upcomingReview } from '#planner/returns.ts';
import { upcomingWords } from '#features/day/upcoming-words.ts';
import { FoldRow } from '#features/page/fold-row.tsx';
import { ReviewChart } from './review-chart.tsx';

type RetiredCard = Tombstone & Pick<CardRow, 'reworded'>;

/** How the recent reviews went, when the next one is, and which cards an update has taken out of the reviews. */
export function ReviewsRow({ collection }: { readonly collection: Collection }) {
  const next = useMemo(() => upcomingReview(collection), [collection]);
  const retired = retiredCards(collection);
  const days = useMemo(() => reviewHistory(collection.studyRows.cardRows, collection.today), [collection]);
  const hasAnswers = days.some(({ recalled, missed }) => recalled + missed > 0);
  if (!next && !hasAnswers && retired.length === 0) return null;
  return (
    <FoldRow
      title="Your reviews"
      end={next && `${askedCards(next).length} ${describeDue(next.today, collection.today)}`}
    >
      {hasAnswers && <ReviewChart days={days} today={collection.today} />}
      {next && <p>{upcomingWords(collection, next)}</p>}
      {retired.length > 0 && <h3>An update has removed {counted(retired.length, 'card')} from your reviews</h3>}
      {retired.map(({ id, prompt, reason, reworded }) => (
        <div key={id} class="stack tight">
          <strong>{prompt === undefined ? id.replaceAll('-', ' ') : plainText(prompt)}</strong>
          <p class="quiet">{reason}</p>
          {reworded && (
            <p>
              Your version: <q>{reworded.prompt}</q> {reworded.answer && <q>{reworded.answer}</q>}
            </p>
          )}
        </div>
      ))}
    </FoldRow>
  );
}

/** The cards that the learner has studied or edited, and that an update has removed from the course. */
function retiredCards({ deck, rows }: Collection): readonly RetiredCard[] {
  return (deck.tombstones ?? []).flatMap((tombstone) => {
    const row = rows.get(tombstone.id);
    return row && (row.reps > 0 || row.reworded) ? [{ ...tombstone, reworded: row.reworded }] : [];
  });
}
